// What `daemon/offline/` needs from the rest of the box: the local replica of the state, the route to the
// executor, and the decision function.
import type { BoxId } from "../domain/ids.ts";
import type { Command, Outcome } from "../state/commands.ts";
import type { DecisionOnKeys } from "../state/decide/on-keys.ts";
import { type Epoch, keys } from "../state/keys.ts";
import type { Stamp } from "../state/view.ts";

export interface Text {
  readonly value: string;
  readonly revision: number;
}

export interface KeyText extends Text {
  readonly key: string;
}

/** A changed key. `value` is undefined if the key was deleted. */
export interface KeyChange {
  readonly key: string;
  readonly value: string | undefined;
}

export interface Changes {
  readonly revision: number;
  readonly changes: readonly KeyChange[];
}

/** The box's local replica of the state, and its changes in order. Reads never block. */
export interface Copy {
  get(key: string): Text | undefined;
  /** Lists the keys under a prefix, in byte order. */
  scan(prefix: string, options?: { readonly after?: string; readonly limit?: number }): Iterable<KeyText>;
  readonly revision: number;
  /**
   * Calls `listener` with each new revision once it is readable; it must not throw or block. Returns a
   * function that unsubscribes.
   */
  follow(listener: (changes: Changes) => void): () => void;
  close(): Promise<void>;
}

export interface ProposalAnswer {
  readonly outcome: Outcome;
  /** The revision at which the outcome was decided. */
  readonly revision: number;
}

/**
 * Sends a command to the cluster, with the browser's session token if any. Throws the Fault store-unavailable
 * if nothing was written, and store-ambiguous if that is unknown.
 */
export type Online = (command: Command, sessionToken?: string) => Promise<ProposalAnswer>;

export type ReadText = (key: string) => Text | undefined;

/** Decision function on keys (`daemon/state/decide/`), with this box's ledger. */
export type Decide = (command: Command, read: ReadText, stamp: Stamp) => DecisionOnKeys;

export interface OfflineContext {
  readonly box: BoxId;
  readonly copy: Copy;
  readonly decide: Decide;
}

/** Returns a box's epoch and how much of its journal is booked, according to the replica. */
export function readEpoch(copy: Pick<Copy, "get">, box: BoxId): Required<Omit<Epoch, "held">> {
  const {
    epoch = 1,
    drained = 0,
    head = "",
    safe = 0,
  } = JSON.parse(copy.get(keys.epoch(box))?.value ?? "{}") as Partial<Epoch>;
  return { epoch, drained, head, safe };
}
