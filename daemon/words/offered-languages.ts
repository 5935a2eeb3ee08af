// The languages that a place offers, and the one in which it writes to a person.
import type { PlaceDescription } from "#domain/boxes/establishment.ts";
import { allLanguages, type Language, languageOf, toFullLanguage } from "./languages.ts";

export interface Place {
  readonly config: { readonly language: Language };
  readonly accounting: { query(query: { name: "establishment" }): PlaceDescription | undefined };
}

/** Lists the languages on offer, the default first. Undefined if the place has not chosen any. */
export function listOfferedLanguages({ config, accounting }: Place): Language[] | undefined {
  const stored = accounting.query({ name: "establishment" })?.languages;
  // Another box may have a language whose file this one lacks.
  const chosen = stored?.filter((each) => allLanguages.includes(each));
  if (!chosen) return undefined;
  // The setting holds only French or English, and decides between these two.
  const [first = config.language] = chosen;
  return [...new Set([first === toFullLanguage(first) ? config.language : first, ...chosen])];
}

/**
 * Chooses the language of a mail, a paper or a display: the reader's if the place offers it, else the place's
 * first. `fallback` stands for that at a place that has not chosen its languages.
 */
export function chooseLanguage(
  place: Place,
  reader?: { readonly language?: string },
  fallback: Language = place.config.language,
): Language {
  const offered = listOfferedLanguages(place);
  return (offered ?? allLanguages).find((each) => each === reader?.language) ?? offered?.[0] ?? fallback;
}

/** Chooses the language of the answer to a request with this Accept-Language header. */
export function chooseRequestLanguage(place: Place, header: string | undefined): Language {
  // The console and the command line ask for exactly this, and have it at every place.
  if (header === "fr" || header === "en") return header;
  const offered = listOfferedLanguages(place);
  return languageOf(header, offered?.[0] ?? place.config.language, offered ?? allLanguages);
}
