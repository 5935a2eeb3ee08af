// Normalises text for searching: capitals and accents do not matter.

const foldText = (text: string): string =>
  text
    .normalize("NFD")
    .replaceAll(/\p{Diacritic}/gu, "")
    .toLowerCase();

/**
 * Cache of texts normalised for comparison. Most are group names: each time a job is released for printing,
 * the user's groups are compared with the groups named in prices, access rights and print rules.
 */
const cache = new Map<string, string>();
const maxCachedLookups = 10_000;
const maxCachedLength = 100;

/** Removes accents and capitals, so that "amelie" matches "Amélie". */
export function foldForSearch(text: string): string {
  if (text.length > maxCachedLength) return foldText(text);
  const cached = cache.get(text);
  if (cached !== undefined) return cached;
  if (cache.size >= maxCachedLookups) cache.clear();
  const folded = foldText(text);
  cache.set(text, folded);
  return folded;
}

/** Splits a search text into normalised words. A match must contain all of them. */
export const splitSearchWords = (search: string): readonly string[] =>
  foldForSearch(search)
    .split(/\s+/)
    .filter((word) => word !== "");

const apostrophe = /['‘’]/;

/** Not part of `foldForSearch`, whose results are also stored as keys. */
export const straightenApostrophes = (text: string): string => text.replaceAll(/[‘’]/g, "'");

/**
 * Returns a text that is the same however a name is typed: `5A`, `5 a` and `5-A`, or `2401` and a spreadsheet's
 * `2401.0`. A gap between two digits counts, since `1-11` is not `11-1`.
 */
export const foldTyping = (text: string): string =>
  foldForSearch(straightenApostrophes(text.replaceAll(/[´`ʼ]/g, "'")).normalize("NFKC"))
    .replaceAll(/\p{Cf}/gu, "")
    .trim()
    .replace(/^(\d+)\.0+$/, "$1")
    .replaceAll(/[\s\p{Pd}]+/gu, " ")
    .replaceAll(/(?<=\D) (?=.)|(?<=.) (?=\D)/g, "");

/** Whether a normalised text contains a normalised word or phrase. Curly and straight apostrophes match. */
export const containsText = (text: string, wanted: string): boolean =>
  apostrophe.test(wanted)
    ? straightenApostrophes(text).includes(straightenApostrophes(wanted))
    : text.includes(wanted);

export type TextTest = (text: string) => boolean;

/** Like {@link containsText}, for testing many texts. */
export const createTextTest = (wanted: string): TextTest =>
  apostrophe.test(wanted) ? (text) => containsText(text, wanted) : (text) => text.includes(wanted);

export const containsAllWords = (text: string, words: readonly string[]): boolean =>
  words.every((word) => containsText(text, word));
