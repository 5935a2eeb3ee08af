// Tells whether a label that the manual quotes in bold is a text of the product.
import { catalogues } from "../../daemon/words/catalogues.ts";
import { fill, isKey, type Language } from "../../daemon/words/index.ts";

/** Removes the differences of typography between a catalogue and a chapter. */
const simplify = (text: string): string => text.replaceAll("’", "'").replaceAll(/\s+/g, " ");

/** Returns the labels that no text of the product matches. An ellipsis stands for a placeholder. */
export function findUnknownLabels(language: Language, labels: readonly string[]): readonly string[] {
  const known = new Set(
    Object.keys(catalogues[language])
      .filter(isKey)
      .map((key) => simplify(fill(language, key, { n: "…" }).replaceAll(/\{\w+\}/g, "…"))),
  );
  return labels.filter((label) => !known.has(simplify(label)));
}
