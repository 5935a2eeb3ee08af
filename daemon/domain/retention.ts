// Retention of each kind of personal data, in days.
import { dayMs } from "./time-units.ts";

export interface Retention {
  /** Titles of printed documents. */
  readonly titles: number;
  /** Names in the history of jobs. */
  readonly history: number;
  /** Names and words in the record of acts and in the log files. */
  readonly log: number;
  /** Names in payments and charges: the amounts stay for ever. */
  readonly money: number;
  /** Backups, and data that a restore replaced. */
  readonly backups: number;
}

export const retentionKinds = ["titles", "history", "log", "money", "backups"] as const;

/** Accounts are kept ten years in France; a title is of use while its owner remembers the document. */
export const defaultRetention: Retention = { titles: 30, history: 365, log: 365, money: 3653, backups: 90 };

/** A century: a slip of the keyboard is refused, and so is "for ever". */
export const longestRetention = 36_525;

/** Days after closing, and after the last movement of money: until then a mistake, a refund or a payment that is taken back needs the record. */
export const shortestStay = 90;

/** Days for which the record of a closed person without money stays: as long as the history of jobs names them. */
export const daysOfLeavers = ({ history }: Pick<Retention, "history">): number =>
  Math.max(history, shortestStay);

/** Time so many days of 24 hours before `now`, ms since 1970. */
export const daysAgo = (now: number, days: number): number => now - days * dayMs;
/** Time so many days of 24 hours after `at`, ms since 1970. */
export const daysAfter = (at: number, days: number): number => at + days * dayMs;
