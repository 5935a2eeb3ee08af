// Results of reading a print log: documents that came out, and lines that are not counted.
import type { SkipReason } from "../../domain/counted-print.ts";

/** Place in a log, for the person who sent it. */
export interface LogLine {
  /** Number of the line, or of the event, from 1. */
  readonly line: number;
  readonly text: string;
}

/** Document that came out, as the log tells of it. */
export interface LoggedPrint {
  /** Computer or server that wrote the log; CUPS does not name itself. */
  readonly computer?: string;
  readonly printer: string;
  readonly user: string;
  readonly title: string;
  /** ms since 1970. */
  readonly at: number;
  readonly number: number;
  readonly impressions: number;
  readonly twoSided?: true;
  /** Times of the job's earlier lines: a shorter log that ended with one of them may have been counted. */
  readonly earlierAt?: readonly number[];
  /** The job's last line. */
  readonly source: LogLine;
}

export interface SkippedLine extends LogLine {
  readonly reason: SkipReason;
}

export interface PrintLog {
  readonly prints: readonly LoggedPrint[];
  readonly skipped: readonly SkippedLine[];
}

/** Says whether a number can be the pages of one document. */
export const isPageCount = (pages: number): boolean =>
  Number.isSafeInteger(pages) && pages >= 0 && pages <= 100_000;
