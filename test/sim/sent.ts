// A job as its sender knows it, with a price that the auditor calculates independently of the product.
import type { QueueName, UserId } from "#domain/ids.ts";
import type { QueueMode } from "#domain/printers/printing.ts";

export const priceList = { mono: 500, color: 2000 };

/** One queue of each mode, named after the mode. */
export const queues = ["pull", "direct", "tracked"] as const satisfies readonly QueueMode[];
export const queueName = (mode: QueueMode): QueueName => mode as string as QueueName;

export interface SentDocument {
  /** Unique title, which identifies the job on paper and in the ledger. */
  readonly title: string;
  readonly user: UserId;
  readonly mode: QueueMode;
  readonly strength: "named" | "proven";
  /** One entry per page, true for colour. */
  readonly pages: readonly boolean[];
  /** Amount that the user had certainly paid in when the job was sent. */
  readonly paidBefore: number;
  /** "unknown": the box crashed before it responded. */
  outcome: "unknown" | "taken";
  /** Number of releases that users requested. */
  asked: number;
  /** "asked": a cancel was requested but got no response. */
  canceled: "no" | "asked" | "yes";
  /** The job may have been given to another user, who then pays. */
  given?: true;
}

export const costOf = (pages: readonly boolean[], sides = pages.length): number =>
  pages.slice(0, sides).reduce((sum, color) => sum + (color ? priceList.color : priceList.mono), 0);

/** Tells whether the job prints automatically, once, without a card. */
export const printsAutomatically = ({ mode, strength }: SentDocument): boolean =>
  mode === "tracked" || (mode === "direct" && strength === "proven");
