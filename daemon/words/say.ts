// Looks up a text in a translation catalogue, picks its plural form and fills in its {placeholders}. All
// user-facing texts come from the catalogues.

import type { PlaceKind } from "#domain/boxes/place-kind.ts";
import { catalogueOf, catalogues } from "./catalogues.ts";
import type { Key, Words } from "./en.ts";
import { type Language, localeOf, locales } from "./languages.ts";
import { fitToPlace } from "./place-wording.ts";
import type { Placeholders } from "./shape.ts";

export { type Language, languageOf, languages } from "./languages.ts";

/** The value of a {placeholder}. Numbers are formatted for the language. */
export type PlaceholderValue = string | number;

/** The arguments for a text: exactly the placeholders that it contains. */
export type Values<K extends Key> = [Placeholders<Words[K]>] extends [never]
  ? []
  : [Readonly<Record<Placeholders<Words[K]>, PlaceholderValue>>];

/**
 * Returns the text for a translation key in a language. The compiler checks that a value is given for each
 * placeholder.
 */
export function say<K extends Key>(language: Language, key: K, ...values: Values<K>): string {
  return fill(language, key, (values[0] ?? {}) as Readonly<Record<string, PlaceholderValue>>);
}

/** Like `say`, but prefers the kind's own wording, which the catalogues hold under `KEY@KIND`. */
export function sayAt<K extends Key>(
  kind: PlaceKind,
  language: Language,
  key: K,
  ...values: Values<K>
): string {
  const variant = `${key}@${kind}`;
  // The common wording in the reader's language is better than the kind's own in English.
  const hasVariant = isKey(variant) && variant in catalogueOf(findTextLanguage(language, key));
  return fill(language, hasVariant ? variant : key, values[0] ?? {});
}

/**
 * Returns a translated text whose key is known only at run time, such as a refusal's message, and fills in
 * its placeholders. A placeholder without a value stays as it is. In a command that the text quotes, values are
 * written for the shell: numbers without separators, and names in quotes where they need them.
 */
export function fill(
  language: Language,
  key: Key,
  values: Readonly<Record<string, PlaceholderValue>>,
): string {
  const sentence = findSentence(language, key, Number(values["n"] ?? 0));
  const typesetSentence = typeset(language, language === "fr" ? elide(sentence, values) : sentence);
  return typesetSentence.replace(/\{(\w+)\}/g, (placeholder, name: string, at: number) => {
    const value = Object.hasOwn(values, name) ? values[name] : undefined;
    if (value === undefined) return placeholder;
    const before = typesetSentence.slice(0, at);
    if (endsInCommand(before)) return quoteForShell(String(value), before.endsWith('"'));
    return typeof value === "number" ? value.toLocaleString(localeOf(language)) : value;
  });
}

/**
 * Turns the French "de" into "d'" before a name that begins with a vowel, as in "d'Amélie". Logins, abbreviations
 * and names in H keep "de", because their spelling does not say how they are spoken.
 */
const elide = (sentence: string, values: Readonly<Record<string, PlaceholderValue>>): string =>
  sentence.replace(/ de (?=\{(\w+))/g, (de, name: string) =>
    /^[AEIOUÉ][a-zé]/.test(`${values[name]}`) ? " d'" : de,
  );

/** Says whether a text breaks off inside a command that it quotes, such as `quoin sources run `. */
function endsInCommand(text: string): boolean {
  const start = text.lastIndexOf("quoin ");
  return start >= 0 && !/[.,:;?]\s/.test(text.slice(start));
}

/** Writes a value so that a shell passes it on as one argument, unchanged. */
function quoteForShell(value: string, isInDoubleQuotes: boolean): string {
  if (isInDoubleQuotes) return value.replaceAll(/["$`\\]/g, "\\$&");
  return /^[\p{L}\p{N}_@%+=:,./-]+$/u.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`;
}

/**
 * Applies French typography: non-breaking spaces inside « » and before : ; ! ?. The catalogues use plain
 * spaces for readability.
 */
export const typeset = (language: Language, sentence: string): string =>
  language === "fr" ? sentence.replace(/ (?=[:;!?»])|(«) /g, "$1\u00a0") : sentence;

/** Says whether any loaded catalogue has this key. */
export const isKey = (key: string): key is Key =>
  Object.values(catalogues).some((catalogue) => Object.hasOwn(catalogue, key));

/** What a language lacks comes in English. */
const findTextLanguage = (language: Language, key: Key): Language =>
  key in catalogueOf(language) ? language : "en";

const pluralRules = new Map<Language, Intl.PluralRules>();

function findSentence(wanted: Language, key: Key, count: number): string {
  const language = findTextLanguage(wanted, key);
  const text = catalogueOf(language)[key];
  if (text === undefined) throw new Error(`there is no text for ${key}`);
  if (typeof text === "string") return fitToPlace(language, key, text);
  const rules = pluralRules.get(language) ?? new Intl.PluralRules(locales[language]);
  pluralRules.set(language, rules);
  return fitToPlace(language, key, text[rules.select(count)] ?? text.other);
}
