// A visit: a person without an account sends documents, pays, and prints them with a code. It ends after an hour, with all of its
// documents.
import { codeDigits } from "./user.ts";
import { minuteMs } from "./time-units.ts";

/** The account is closed within a minute of its end, and its documents are destroyed within another: nothing is left after an hour. */
export const visitMs = 58 * minuteMs;
/** Visits at one time in all boxes. */
export const mostVisits = 1_000;
/** Documents of one visit that wait at one time. */
export const mostVisitDocuments = 10;

const leastDigits = 6;

/** Digits of a code while so many visits last: at any length one code in ten thousand opens something, as with codes of users. */
export const visitDigits = (visits: number): number => Math.max(leastDigits, codeDigits(visits));
