// Overruns: jobs sent as a printer driver's original file, for which the printer counted more pages than the
// box had counted and reserved beforehand.

import type { JobId, PrinterName, UserId } from "#domain/ids.ts";
import type { ExpectedPages } from "./page-count-evidence.ts";

export interface Overrun {
  readonly job: JobId;
  /**
   * The job's sender, if known. While this record exists, that user's files are converted and never sent to a
   * printer unchanged.
   */
  readonly user?: UserId;
  readonly printer: PrinterName;
  /** Sides that the printer counted; `reserved` is how many were reserved. */
  readonly counted: number;
  readonly reserved: number;
  /** ms since 1970. */
  readonly at: number;
}

/** Names an overrun in its table. There is one for each user, and one for each printer's jobs of nobody. */
export const nameOverrun = ({ user, printer }: Pick<Overrun, "user" | "printer">): string =>
  user ?? `printer ${printer}`;

/**
 * Job-state reason for a job that the box stopped because the printer counted more pages than had been
 * reserved.
 */
export const overrunReason = "quoin-more-than-reserved";

/**
 * The highest count that a job can legitimately produce on any printer: a blank back for each copy, and large
 * sides counted twice.
 */
export function maxExplainedCount({ impressions, copies, duplex, large = 0 }: ExpectedPages): number {
  const backs = duplex && (impressions / copies) % 2 === 1 ? copies : 0;
  return impressions + backs + (large > 0 ? large + backs : 0);
}
