// Finds untranslated text on a page by searching it for the other language's catalogue entries.
import { en } from "#words/en.ts";
import { fr } from "#words/fr.ts";

type Language = "fr" | "en";

/** Shorter texts are skipped, because they may be names or words of both languages. */
const minLetters = 9;

const listPlainTexts = (catalogue: Readonly<Record<string, unknown>>): string[] =>
  Object.values(catalogue).filter(
    (text): text is string => typeof text === "string" && !text.includes("{") && text.length >= minLetters,
  );

const normalizeSpaces = (text: string): string => text.replaceAll(/[\s\u00a0\u202f]+/g, " ");

/** Catalogue texts that exist in only one of the two languages. */
const exclusiveTexts: Readonly<Record<Language, readonly string[]>> = (() => {
  const french = listPlainTexts(fr).map(normalizeSpaces);
  const english = listPlainTexts(en).map(normalizeSpaces);
  const without = (these: readonly string[], those: readonly string[]): string[] => {
    const all = those.join("\n");
    return these.filter((text) => !all.includes(text));
  };
  return { fr: without(french, english), en: without(english, french) };
})();

export function findForeignTexts(text: string, language: Language): string[] {
  const shown = normalizeSpaces(text);
  return exclusiveTexts[language === "fr" ? "en" : "fr"].filter((sentence) => shown.includes(sentence));
}
