// Translates the keywords of changes and security events.
import { fill, isKey, type Language } from "#words/say.ts";

/** Returns the text of the first key that the catalogue has. */
export function findText(language: Language, ...keys: readonly string[]): string | undefined {
  const key = keys.find(isKey);
  return key && fill(language, key, {});
}

/** Translates a keyword, such as a role, a key's scope or a span. One without a translation stays as it is. */
export const translateKeyword = (word: string, language: Language): string =>
  findText(
    language,
    ...["audit.value", "roles", "key.scope", "quota.span", "scan.to", "hook.topic", "calendar.holidays"].map(
      (prefix) => `${prefix}.${word}`,
    ),
  ) ?? word;
