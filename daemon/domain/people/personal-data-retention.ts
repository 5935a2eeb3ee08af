// Retention of each kind of personal data, in days.
import { dayMs } from "../time-units.ts";

export interface Retention {
  /** Titles of printed documents. */
  readonly titles: number;
  /** Names in the history of jobs. */
  readonly history: number;
  /** Names and free text in the audit log and the log files. */
  readonly log: number;
  /** Names in payments and charges. The amounts are kept forever. */
  readonly money: number;
  /** Backups, and data that a restore replaced. */
  readonly backups: number;
}

export const retentionKinds = ["titles", "history", "log", "money", "backups"] as const;

/**
 * Default retention periods, in days. Money records are kept for ten years, as French law requires for
 * accounts. Document titles are kept only briefly, because a title is useful only while its owner remembers
 * the document.
 */
export const defaultRetention: Retention = { titles: 30, history: 365, log: 365, money: 3653, backups: 90 };

/** Maximum retention in days: a century, so that typos and "forever" values are refused. */
export const maxRetentionDays = 36_525;

/**
 * Minimum days to keep a user's record after closing and after the last transaction, in case of a correction,
 * refund or chargeback.
 */
export const minClosedUserRetentionDays = 90;

/**
 * Days to keep the record of a closed user who has no money. It is kept for as long as the job history keeps
 * names.
 */
export const closedUserRetentionDays = ({ history }: Pick<Retention, "history">): number =>
  Math.max(history, minClosedUserRetentionDays);

/** Returns the time `days` × 24 hours before `now`, in ms since 1970. */
export const daysAgo = (now: number, days: number): number => now - days * dayMs;
/** Returns the time `days` × 24 hours after `at`, in ms since 1970. */
export const daysAfter = (at: number, days: number): number => at + days * dayMs;

/** The export of a person's data holds this many ledger rows, the newest. It says so if there may be more. */
export const maxExportedRows = 50_000;
