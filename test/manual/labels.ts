// Tells whether a label that the manual quotes in bold is a text of the product.
import { catalogues } from "#words/catalogues.ts";
import { settings as en } from "#words/en/settings.ts";
import { settings as fr } from "#words/fr/settings.ts";
import { fill, isKey, type Language, toFullLanguage } from "#words/index.ts";

/** Removes the differences of typography between a catalogue and a chapter. */
const simplify = (text: string): string => text.replaceAll("’", "'").replaceAll(/\s+/g, " ");

/** Returns the labels that no text of the product matches. An ellipsis stands for a placeholder. */
export function findUnknownLabels(language: Language, labels: readonly string[]): readonly string[] {
  const texts = Object.keys(catalogues[toFullLanguage(language)])
    .filter(isKey)
    .flatMap((key) => ["…", 1].map((n) => fill(language, key, { n }).replaceAll(/\{\w+\}/g, "…")));
  const settingLabels = Object.values({ en, fr }[toFullLanguage(language)]).map(({ label }) => label);
  const known = new Set([...texts, ...settingLabels].map(simplify));
  return labels.filter((label) => !known.has(simplify(label)));
}
