// Translates the API's keywords for display. With `--json` the keywords are printed unchanged.
import { fill, isKey, type Language } from "#words/say.ts";

/** Translates a keyword, or returns it unchanged if it has no translation. */
export const translateKeyword = (language: Language, key: string, keyword: string): string =>
  isKey(key) ? fill(language, key, {}) : keyword;
