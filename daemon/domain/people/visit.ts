// A visit: a person without an account sends documents, pays, and prints them with a code. It ends after an
// hour, with all of its documents.

import { requiredCodeDigits } from "../access/sign-in-code-length.ts";
import { minuteMs } from "../time-units.ts";

/**
 * How long a visit lasts. It is two minutes short of an hour, since closing the visitor's account and
 * deleting the documents take up to a minute each.
 */
export const visitMs = 58 * minuteMs;
/** Maximum number of people who can be printing without an account (on a visit) at once, across all boxes. */
export const maxVisits = 1_000;
/** Maximum number of held documents for one person who prints without an account. */
export const maxVisitDocuments = 10;

const minDigits = 6;

/**
 * Returns how many digits a visitor's print code needs when this many visits are active. The length is chosen
 * so that at most one guess in 10,000 hits a valid code, as with users' codes.
 */
export const visitDigits = (visits: number): number => Math.max(minDigits, requiredCodeDigits(visits));
