// The public interface of the translation module: the languages and the functions that look up texts.

export { isExternalHost } from "#domain/access/external-host.ts";
export { firstPartOf } from "#domain/jobs/job-parts.ts";
export { includesGroup } from "#domain/people/group-nesting.ts";
export type { AnyFacts } from "#domain/refusal.ts";
export { containsAllWords, containsText, foldForSearch, foldTyping } from "#domain/search-text.ts";
export { suggestUnusedName, toUrlName } from "#domain/unused-name.ts";
export type { Key } from "./en.ts";
export {
  allLanguages,
  type FullLanguage,
  type Language,
  languageOf,
  languages,
  toFullLanguage,
} from "./languages.ts";
export { fill, isKey, say, sayAt, type Values } from "./say.ts";
