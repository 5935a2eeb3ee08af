// Display names for the affiliations (such as student or staff) that a SUPANN directory gives to people.
import type { Source } from "#domain/people/user-source.ts";
import { type Language, say } from "#words/index.ts";

export const isSupann = ({ kind, options }: Source): boolean =>
  kind === "directory" && options["preset"] === "supann";

/** The values of eduPersonAffiliation, plus those added by SUPANN. */
const affiliations = [
  "student",
  "faculty",
  "staff",
  "employee",
  "member",
  "affiliate",
  "alum",
  "library-walk-in",
  "researcher",
  "retired",
  "emeritus",
  "teacher",
  "registered-reader",
] as const;

export function affiliationTitle(language: Language, code: string): string | undefined {
  const known = affiliations.find((each) => each === code);
  return known && say(language, `affiliation.${known}`);
}
