// Interfaces of `daemon/offline/` to the rest of the box: its copy of the state, the way to the executor, and the decision function.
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

/** undefined: deleted. */
export interface KeyChange {
  readonly key: string;
  readonly value: string | undefined;
}

export interface Changes {
  readonly revision: number;
  readonly changes: readonly KeyChange[];
}

/** The box's own copy of the keys, and every change to it in order. Reads never wait. */
export interface Copy {
  get(key: string): Text | undefined;
  /** Lists the keys under a prefix, in byte order. */
  scan(prefix: string, options?: { readonly after?: string; readonly limit?: number }): Iterable<KeyText>;
  readonly revision: number;
  /** Calls with each revision once it can be read, from now on. `tell` must not throw or wait. The answer stops the calls. */
  follow(tell: (changes: Changes) => void): () => void;
  close(): Promise<void>;
}

export interface ProposalAnswer {
  readonly outcome: Outcome;
  /** The revision at which it was true. */
  readonly revision: number;
}

/**
 * `shown`: the browser's token with the request. Throws Fault store-unavailable where surely nothing was written, store-ambiguous where the
 * outcome is unknown.
 */
export type Online = (command: Command, shown?: string) => Promise<ProposalAnswer>;

export type ReadText = (key: string) => Text | undefined;

/** Decision function on keys (`daemon/state/decide/`), with this box's ledger. */
export type Decide = (command: Command, read: ReadText, stamp: Stamp) => DecisionOnKeys;

export interface OfflineContext {
  readonly box: BoxId;
  readonly copy: Copy;
  readonly decide: Decide;
}

/** Progress of booking this box's journal, as its copy of the state shows. */
export function epochIn(copy: Pick<Copy, "get">, box: BoxId): Required<Omit<Epoch, "held">> {
  const {
    epoch = 1,
    drained = 0,
    head = "",
    safe = 0,
  } = JSON.parse(copy.get(keys.epoch(box))?.value ?? "{}") as Partial<Epoch>;
  return { epoch, drained, head, safe };
}
