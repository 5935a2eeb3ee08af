// The public interface of the translation module: the languages and the functions that look up texts.

export { firstPartOf } from "../domain/job-parts.ts";
export { foldForSearch } from "../domain/search-text.ts";
export { watermarkNumberPattern } from "../domain/watermark.ts";
export type { Key } from "./en.ts";
export { fill, isKey, type Language, languageOf, languages, say, type Values } from "./say.ts";
