// A pool is a print queue that has several printers and prints without a card tap. This module decides which
// of a pool's printers are working, and in which order they are tried.
import type { PrinterName } from "../ids.ts";
import type { Money } from "../money/money.ts";
import type { Queue } from "./printing.ts";

/** Says whether the box chooses among several printers for the jobs of a queue. */
export const isPool = ({ mode, printers }: Pick<Queue, "mode" | "printers">): boolean =>
  mode !== "pull" && printers.length > 1;

/**
 * Matches the printer state reasons that mean the printer cannot print: any reason ending in `-error`, and
 * the listed keywords when they have no suffix. With the suffix `-warning` or `-report`, the same keywords
 * affect only one tray.
 */
const haltingReasons =
  /-error$|^(?:media-(?:empty|needed|jam)|(?:door|cover)-open|(?:toner|marker-supply)-empty|paused|shutdown)$/;

/**
 * Whether a printer cannot print now. The reasons are checked too, because many printers report idle when out
 * of paper.
 */
export const isPrinterStalled = ({
  state,
  reasons,
}: {
  readonly state: string;
  readonly reasons: readonly string[];
}): boolean =>
  state === "stopped" || state === "unreachable" || reasons.some((reason) => haltingReasons.test(reason));

/** A printer that could print a job, among the several printers of its queue (a pool). */
export interface PoolCandidate {
  readonly printer: PrinterName;
  /** Number of jobs printing or queued at this printer. */
  readonly load: number;
  readonly price: Money;
  /** Whether this printer printed the previous document of the same multi-document job. */
  readonly hasEarlierDocument: boolean;
}

/**
 * Ranks printers: the one with the job's earlier documents first, then the least busy, then the cheapest,
 * then in the queue's order.
 */
export const rankCandidates = (candidates: readonly PoolCandidate[]): readonly PoolCandidate[] =>
  candidates.toSorted(
    (a, b) =>
      Number(b.hasEarlierDocument) - Number(a.hasEarlierDocument) || a.load - b.load || a.price - b.price,
  );
