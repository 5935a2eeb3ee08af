// Status of a box that is cut off from the voters or halted, for web pages, terminals and clients to show.
import type { Actor } from "../money/ledger.ts";
import type { Refusal } from "../refusal.ts";

/**
 * Why a box has halted. `copy`: its data is an outdated copy or also runs on another box. `damaged`: its
 * offline journal is damaged.
 */
export type Halt = "copy" | "damaged";

/**
 * Why the cluster does not let a box back in.
 * - `expired`: its certificate has expired, and no voter has renewed it yet.
 * - `removed`: it was removed or replaced.
 * - `dead`: it was declared dead, and its certificate has expired since.
 * - `unlisted`: the cluster does not list its key, as after a restore.
 * - `outdated`: its certificate has expired, and its software is too old for the cluster.
 * - `clock`: its clock and the voters' differ so much that they reject each other's certificates.
 */
export const shutOutReasons = ["expired", "removed", "dead", "unlisted", "outdated", "clock"] as const;
export type ShutOutReason = (typeof shutOutReasons)[number];

export interface CutOff {
  /** Since when the box has been cut off, in ms since 1970; undefined if it is connected or standalone. */
  since(): number | undefined;
  /** Calls `listener` when the box is cut off or reconnects. Returns a function that unsubscribes. */
  follow(listener: () => void): () => void;
  /**
   * Why this box accepts and prints nothing until an administrator resumes it; undefined if it has not
   * halted.
   */
  halt(): Halt | undefined;
  /** Why the cluster does not let this box back in. Such a box takes no money. */
  shutOut(): ShutOutReason | undefined;
  /**
   * Lets a halted box work again. Entries in the box's offline journal that the cluster does not have are set
   * aside. Throws a store-* Fault if no voting box of the cluster answers.
   */
  resume(by: Actor, reason: string): Promise<Refusal | undefined>;
}

export const neverCutOff: CutOff = {
  since: () => undefined,
  follow: () => () => undefined,
  halt: () => undefined,
  shutOut: () => undefined,
  resume: async () => undefined,
};
