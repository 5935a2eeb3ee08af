// Chooses the language of an IPP response (RFC 8011 §4.1.4.1).
import { allLanguages, type Language, languages, stripRegion } from "#words/languages.ts";
import { listOfferedLanguages, type Place } from "#words/offered-languages.ts";

/** The languages that a box writes. The first is the place's own, `natural-language-configured`. */
export type IppLanguages = readonly [Language, ...Language[]];

/** Every place has French and English besides the languages that it offers. */
export function listIppLanguages(place: Place): IppLanguages {
  const offered = listOfferedLanguages(place);
  const own = offered?.[0] ?? place.config.language;
  return [own, ...new Set([...(offered ?? allLanguages), ...languages].filter((each) => each !== own))];
}

/** A client gets the language that it asks for if the box writes it, and else the place's own. */
export const chooseIppLanguage = (supported: IppLanguages, asked = ""): Language =>
  supported.find((each) => each === stripRegion(asked)) ?? supported[0];
