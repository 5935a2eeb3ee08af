// Decides which jobs wait for a printer, and which of them may go to another one without their owner.
import type { PrinterName } from "../ids.ts";
import type { Queue } from "../printers/printing.ts";
import type { Quote } from "./charges/price.ts";
import { isHeld, isLabelledConfidential, type Job, lockOf } from "./job.ts";
import { encodeSizeChanges } from "./paper/size-change.ts";

/** Why a job is not rerouted, although its owner might be allowed to print it at the other printer. */
export type ReroutingObstacle =
  /** It was released or deleted meanwhile. */
  | "gone"
  | "confidential"
  /** It is held, and is neither a rest nor a job that its direct queue failed to print. */
  | "not-asked"
  | "print-room"
  /** Its count or cancellation is not proven, or a finished set would begin again. */
  | "may-print-twice"
  /** It is moving, or stopping it would leave no rest. */
  | "still-printing"
  /** It would cost more than was reserved, less what is already charged. */
  | "dearer"
  /** It would lose its colour, its size or an option, a rule would change it, or another purse would pay. */
  | "different"
  /** A rule asks a question or wants an approval. */
  | "needs-answer"
  /** No queue leads to the other printer, or its own queue is tracked. */
  | "no-queue";

/**
 * Returns the printer that a job waits for: the one that it was released to, the only one of its queue, or the
 * one at which its first part stopped.
 */
export function findAwaitedPrinter(
  job: Job,
  queue: Pick<Queue, "printers"> | undefined,
): PrinterName | undefined {
  if (!isHeld(job)) return job.printer;
  return queue?.printers.length === 1 ? queue.printers[0] : job.rest?.printer;
}

/** Returns what keeps a job from every other printer. */
export function findJobObstacle(
  job: Job,
  queue: Pick<Queue, "confidential"> | undefined,
): ReroutingObstacle | undefined {
  const hasDriverPin = job.document?.facts?.driver?.options?.includes("locked-print");
  if (isLabelledConfidential(job) || lockOf(job) || hasDriverPin || queue?.confidential)
    return "confidential";
  if (job.order !== undefined) return "print-room";
  return job.rest && (job.rest.mayComeOut || !job.rest.certain) ? "may-print-twice" : undefined;
}

type Terms = Pick<Quote, "ruled" | "purse" | "lost" | "resized">;

/** Compares a print at the other printer with the one that the owner asked for, apart from its price. */
export function findChangedTerms(asked: Terms, other: Terms): ReroutingObstacle | undefined {
  const before = asked.ruled?.becomes ?? [];
  const after = other.ruled?.becomes ?? [];
  if ([...before, ...after].includes("confidential")) return "confidential";
  const isSame =
    asked.purse === other.purse &&
    asked.ruled?.activity === other.ruled?.activity &&
    before.includes("watermark") === after.includes("watermark") &&
    (!other.resized || encodeSizeChanges(other.resized) === encodeSizeChanges(asked.resized)) &&
    after.every((change) => before.includes(change)) &&
    (other.lost ?? []).every((option) => asked.lost?.includes(option));
  return isSame ? undefined : "different";
}
