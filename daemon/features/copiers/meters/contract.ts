// Meter of a copier: how its counters are read, and how it is opened where that is possible.
import type { CopierFunction } from "../../../domain/copier.ts";
import type { Counts } from "../counts.ts";

export interface CopierMeter {
  /** Counters now. Rejects with a Fault where the copier does not answer. */
  read(signal: AbortSignal): Promise<Counts>;
  /** Opens these functions and closes the others; none: all are closed. Absent: it cannot be locked. */
  open?(functions: ReadonlySet<CopierFunction>, signal: AbortSignal): Promise<void>;
  /** Interval of looks while a user copies. */
  readonly lookMs: number;
  /** Time by which its counters may lag behind the paper. */
  readonly lateMs: number;
  /** The counters know no functions: what is printed there moves them, too. */
  readonly countsPrints?: boolean;
}
