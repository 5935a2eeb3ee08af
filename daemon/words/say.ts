// Looks up a text in a translation catalogue, picks its plural form and fills in its {placeholders}. All
// user-facing texts come from the catalogues.
import { catalogues } from "./catalogues.ts";
import type { Key, Words } from "./en.ts";
import type { Placeholders } from "./shape.ts";

/** The supported languages. The first is the default. */
export const languages = ["fr", "en"] as const;
export type Language = (typeof languages)[number];

/** The value of a {placeholder}. Numbers are formatted for the language. */
export type PlaceholderValue = string | number;

/**
 * The locale used for numbers, money and dates. British English writes dates day first, like the rest of
 * Europe.
 */
export const locales: Readonly<Record<Language, string>> = { fr: "fr-FR", en: "en-GB" };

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

/**
 * Returns a translated text whose key is known only at run time, such as a refusal's message, and fills in
 * its placeholders. A placeholder without a value stays as it is.
 */
export function fill(
  language: Language,
  key: Key,
  values: Readonly<Record<string, PlaceholderValue>>,
): string {
  const text = catalogues[language][key];
  const sentence = typeof text === "string" ? text : text[pluralFormOf(language, values["n"])];
  return typeset(language, sentence).replace(/\{(\w+)\}/g, (placeholder, name: string) => {
    const value = Object.hasOwn(values, name) ? values[name] : undefined;
    return value === undefined
      ? placeholder
      : typeof value === "number"
        ? value.toLocaleString(locales[language])
        : value;
  });
}

/**
 * Applies French typography: non-breaking spaces inside « » and before : ; ! ?. The catalogues use plain
 * spaces for readability.
 */
export const typeset = (language: Language, sentence: string): string =>
  language === "fr" ? sentence.replace(/ (?=[:;!?»])|(?<=«) /g, "\u00a0") : sentence;

/** Says whether any loaded catalogue has this key. */
export const isKey = (key: string): key is Key =>
  Object.values(catalogues).some((catalogue) => Object.hasOwn(catalogue, key));

const rules = { fr: new Intl.PluralRules("fr"), en: new Intl.PluralRules("en") };
const pluralFormOf = (language: Language, n: PlaceholderValue | undefined): "one" | "other" =>
  rules[language].select(Number(n ?? 0)) === "one" ? "one" : "other";

/** Picks the supported language for an Accept-Language header or IPP natural language. Defaults to French. */
export function languageOf(requested: string | undefined): Language {
  for (const part of (requested ?? "").toLowerCase().split(",")) {
    const found = languages.find((language) => part.trim().split(/[-_;]/)[0] === language);
    if (found) return found;
  }
  return languages[0];
}
