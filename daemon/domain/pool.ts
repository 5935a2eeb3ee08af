// Pools: queues that print without a card and have several printers. Decides which printers work, and in which order they are tried.
import type { PrinterName } from "./ids.ts";
import type { Money } from "./money.ts";
import type { Queue } from "./printing.ts";

/** Says whether the box chooses among several printers for the jobs of a queue. */
export const isPool = ({ mode, printers }: Pick<Queue, "mode" | "printers">): boolean =>
  mode !== "pull" && printers.length > 1;

/** Reasons that keep a printer from printing even without the suffix `-error`. With `-warning` or `-report` they concern one tray. */
const haltingReasons =
  /-error$|^(?:media-(?:empty|needed|jam)|(?:door|cover)-open|(?:toner|marker-supply)-empty|paused|shutdown)$/;

/** Says whether a printer would print nothing now. Many call themselves idle without paper, until a job needs some. */
export const standsStill = ({
  state,
  reasons,
}: {
  readonly state: string;
  readonly reasons: readonly string[];
}): boolean =>
  state === "stopped" || state === "unreachable" || reasons.some((reason) => haltingReasons.test(reason));

/** A printer of a pool that may print a job. */
export interface PoolCandidate {
  readonly printer: PrinterName;
  /** Jobs that print or wait there. */
  readonly load: number;
  readonly price: Money;
  /** The printer has printed the document before this one, of the same client's job. */
  readonly hasEarlierDocument: boolean;
}

/** Orders candidates: where the job's other documents lie, then the least busy, then the cheapest, then as the queue lists them. */
export const rankCandidates = (candidates: readonly PoolCandidate[]): readonly PoolCandidate[] =>
  candidates.toSorted(
    (a, b) =>
      Number(b.hasEarlierDocument) - Number(a.hasEarlierDocument) || a.load - b.load || a.price - b.price,
  );
