// Translates the keywords of changes and security events.
import { fill, isKey, type Language } from "./say.ts";

/** Returns the text of the first key that the catalogue has. */
export function findText(language: Language, ...keys: readonly string[]): string | undefined {
  const key = keys.find(isKey);
  return key && fill(language, key, {});
}

const usualPrefixes = [
  "audit.value",
  "roles",
  "key.scope",
  "quota.span",
  "scan.to",
  "hook.topic",
  "calendar.holidays",
];

/**
 * Translates a keyword, such as a role, a key's scope or a span. Its text is looked for under `ownPrefix` first,
 * where `startTls` may be spelled `start-tls`. A keyword without a translation stays as it is.
 */
export function translateKeyword(word: string, language: Language, ownPrefix?: string): string {
  const hyphenated = word.replaceAll(/[A-Z]/g, (capital) => `-${capital.toLowerCase()}`);
  const own = ownPrefix === undefined ? [] : [`${ownPrefix}.${word}`, `${ownPrefix}.${hyphenated}`];
  return findText(language, ...own, ...usualPrefixes.map((prefix) => `${prefix}.${word}`)) ?? word;
}
