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
}

/** Prints in one command: each leaves a row. */
export const mostCountedAtOnce = 50;

/** Prints older than this are not counted: they would change reports that were handed out long ago. */
export const oldestCountedMs = 400 * 86_400_000;
