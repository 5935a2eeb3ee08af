// Documents that another server or a computer printed, as its print log tells of them: counted here, and never charged.
import type { JobId, UserId } from "./ids.ts";

export interface CountedPrint {
  /** Made of its place in that log, so that a log that is read twice counts once. */
  readonly job: JobId;
  /** Number of the job where it was printed. */
  readonly number: number;
  /** ms since 1970. */
  readonly at: number;
  /** Name in the log; evidence of nothing. */
  readonly named: string;
  /** The user of that name. */
  readonly user?: UserId;
  readonly title: string;
  readonly impressions: number;
  readonly twoSided?: true;
  /** Ids that a shorter log gave the same job: `impressions` includes what was counted under them. */
  readonly earlier?: readonly JobId[];
}

/** Limit of `earlier`. */
export const maxEarlierLines = 100;

/** Reasons why a line of a log is not counted; each has its sentence. */
export const skipReasons = [
  "not-understood",
  "no-pages",
  "too-old",
  "in-the-future",
  "through-box",
  "other-event",
] as const;
export type SkipReason = (typeof skipReasons)[number];

/** Prints in one command: each leaves a row. */
export const mostCountedAtOnce = 50;

/** Prints older than this are not counted: they would change reports that were handed out long ago. */
export const oldestCountedMs = 400 * 86_400_000;

/** The sender's clock, or its time zone, may be ahead by this much: such a print is booked for now. */
export const maxAheadMs = 86_400_000;
