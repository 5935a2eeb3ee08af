// The languages of the product, and the choice among them for a reader.
import { languageFileTags } from "./language-files.ts";
import { placeUsage } from "./place-usage.ts";

/** The languages that have every text, the console and the manual. The first is that of a new box. */
export const languages = ["fr", "en"] as const;
export type FullLanguage = (typeof languages)[number];

/** One of `allLanguages`: a code without a region, such as `pt`. */
export type Language = string;

export const stripRegion = (tag: string): Language => tag.trim().toLowerCase().split(/[-_.]/)[0] ?? "";

/**
 * The locale used for plurals, numbers, money and dates. British English writes dates day first, like the rest
 * of Europe.
 */
export const locales: Readonly<Record<Language, string>> = Object.fromEntries(
  ["fr-FR", "en-GB", ...languageFileTags].map((tag) => [stripRegion(tag), tag]),
);

export const allLanguages: readonly Language[] = Object.keys(locales);

/** Returns the language in which a reader gets what exists only in French and English. */
export const toFullLanguage = (language: Language): FullLanguage => (language === "fr" ? "fr" : "en");

/** Lists the languages of an Accept-Language header, the preferred first, without those of weight 0. */
const listRequestedLanguages = (header = ""): Language[] =>
  header
    .split(",")
    .map((part) => {
      const [tag = "", weight = "1"] = part.split(/;\s*q=/i);
      return { language: stripRegion(tag), weight: Number(weight) };
    })
    .filter(({ language, weight }) => /^[a-z]{2,3}$/.test(language) && weight > 0)
    .sort((a, b) => b.weight - a.weight)
    .map(({ language }) => language);

/**
 * Picks the language for an Accept-Language header or a POSIX locale: the first that
 * is offered, else English. Only a reader who asks for none gets `own`.
 */
export function languageOf(
  header: string | undefined,
  own: Language = languages[0],
  offered: readonly Language[] = languages,
): Language {
  const requested = listRequestedLanguages(header);
  return requested.length === 0 ? own : (requested.find((each) => offered.includes(each)) ?? "en");
}

const regionalLocales = new Map<string, string | undefined>();

/** Returns the locale of numbers and dates: that of the place's region, if the language is written there. */
export function localeOf(language: Language): string | undefined {
  const { region } = placeUsage();
  if (region === undefined) return locales[language];
  const tag = `${language}-${region}`;
  if (!regionalLocales.has(tag)) {
    const isKnown = new Intl.DateTimeFormat(tag).resolvedOptions().locale === tag;
    // Somebody who reads English abroad still expects a decimal point.
    const isAbroad = language === "en" && (0.5).toLocaleString(tag).includes(",");
    regionalLocales.set(tag, isKnown && !isAbroad ? tag : locales[language]);
  }
  return regionalLocales.get(tag);
}
