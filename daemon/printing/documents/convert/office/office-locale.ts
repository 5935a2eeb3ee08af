// Chooses the regional settings that the computers of the place most likely have.
import { spellsAmerican } from "#domain/boxes/region.ts";
import { type FullLanguage, localeOf } from "#words/languages.ts";
import { placeUsage } from "#words/place-usage.ts";

/** LibreOffice takes an English that it does not know for American, and would put the month first. */
const englishRegions = ["AU", "BZ", "CA", "IE", "IN", "NZ", "PH", "ZA"];
/** It puts the month first for these languages too. */
const unknownLanguages = ["gn", "si", "sq", "sw", "wo"];

/** Returns the box's language in the place's region if it is written there, and else the region's own. */
export function officeLocale(language: FullLanguage): string {
  const { region, paper } = placeUsage();
  const usual = (paper === "letter" ? { fr: "fr-CA", en: "en-US" } : { fr: "fr-FR", en: "en-GB" })[language];
  if (region === undefined) return usual;
  const isWritten = localeOf(language) === `${language}-${region}`;
  const written = isWritten ? language : new Intl.Locale("und", { region }).maximize().language;
  if (unknownLanguages.includes(written)) return usual;
  if (written !== "en" || englishRegions.includes(region)) return `${written}-${region}`;
  return spellsAmerican(region) ? "en-US" : "en-GB";
}
