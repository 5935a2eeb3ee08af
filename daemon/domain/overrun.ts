// Overruns: originals of which a printer counted more pages than the box had counted and reserved.
import type { ExpectedPages } from "./evidence.ts";
import type { JobId, PrinterName, UserId } from "./ids.ts";

export interface Overrun {
  readonly job: JobId;
  /** The files of this user are converted for as long as the record stands. Absent: the sender is not known. */
  readonly user?: UserId;
  readonly printer: PrinterName;
  /** Sides, by the printer and by the reservation. */
  readonly counted: number;
  readonly reserved: number;
  /** ms since 1970. */
  readonly at: number;
}

/** Limit of the list, which is one record. A user has one entry, so only a printer that counts wrongly for everybody fills it. */
export const maxOverruns = 200;

/** Among the reasons of a job that the box stopped for an overrun. */
export const overrunReason = "quoin-more-than-reserved";

/** The highest count that a job explains, however its printer counts: each copy with a blank back, and large sides twice. */
export function maxExplainedCount({ impressions, copies, duplex, large = 0 }: ExpectedPages): number {
  const backs = duplex && (impressions / copies) % 2 === 1 ? copies : 0;
  return impressions + backs + (large > 0 ? large + backs : 0);
}
