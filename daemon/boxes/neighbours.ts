// Health of the other boxes, as they last reported: asked every few seconds, and shown at once.
import { type StoreSize, RequestRejected } from "../../cluster/index.ts";
import type { Halt } from "../domain/cut-off.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";

/** Health report of a box. */
export interface Health {
  /** The newest revision it has applied. */
  readonly revision: number;
  readonly version: string;
  /** Entries of its journal that the ledger does not hold yet. */
  readonly undrained: number;
  /** Commands are decided there now. */
  readonly executor: boolean;
  /** Reason why it prints nothing. */
  readonly halt?: Halt | undefined;
  /** Time by that box's clock, ms since 1970; absent: an older version. */
  readonly at?: number;
  /** Able and allowed to replace a lost voter. */
  readonly mayStandIn?: boolean;
  /** Lives of the ledger that are over (state/keys, Meta). */
  readonly former?: readonly string[];
  /** Store of a voter. */
  readonly store?: StoreSize;
  /** Oldest past revision that is being read at a voter now. */
  readonly reads?: number;
}

export interface NeighbourStatus {
  readonly health?: Health;
  /** Revisions that this box had and that one lacked when it answered last. */
  readonly behind?: number;
  /** Time of its last answer, ms since 1970. */
  readonly at?: number;
  /** Its clock before this box's, ms. */
  readonly aheadMs?: number;
  /** No answer when it was last asked. */
  readonly silent: boolean;
  /** Answered that it does not know this box. */
  readonly disowns?: true;
}

export interface NeighboursParts {
  readonly boxes: () => readonly string[];
  /** Revision of this box itself. */
  readonly revision: () => number;
  readonly fetchHealth: (box: string) => Promise<Health>;
  readonly clock: Pick<Clock, "now" | "after">;
  readonly log: Pick<Log, "warn">;
}

const askEveryMs = 3_000;
/** More than any answer takes. */
const mostClockOffMs = 5 * 60_000;

/** Says whether another box's clock differs from this one's by more than is tolerated. */
export const isClockOff = ({ aheadMs = 0 }: Pick<NeighbourStatus, "aheadMs">): boolean =>
  Math.abs(aheadMs) > mostClockOffMs;

/** Polls the other boxes for their health, from its construction until it is closed. */
export class Neighbours {
  readonly #parts: NeighboursParts;
  readonly #seen = new Map<string, NeighbourStatus>();
  readonly #followers = new Set<() => void>();
  #cancel: () => void = () => undefined;
  #closed = false;

  constructor(parts: NeighboursParts) {
    this.#parts = parts;
    void this.#round();
  }

  /** There are others. */
  any(): boolean {
    return this.#parts.boxes().length > 0;
  }

  of(box: string): NeighbourStatus | undefined {
    return this.#seen.get(box);
  }

  all(): readonly NeighbourStatus[] {
    return [...this.#seen.values()];
  }

  /** Calls when one falls silent, or answers again. The answer ends it. */
  follow(tell: () => void): () => void {
    this.#followers.add(tell);
    return () => this.#followers.delete(tell);
  }

  /** Says whether the others went on without those that still are in this life of the state. */
  hasLeft(incarnation: string): boolean {
    return [...this.#seen.values()].some(
      ({ health, silent }) => !silent && health?.former?.includes(incarnation) === true,
    );
  }

  close(): void {
    this.#closed = true;
    this.#cancel();
  }

  async #round(): Promise<void> {
    const boxes = this.#parts.boxes();
    for (const box of this.#seen.keys()) if (!boxes.includes(box)) this.#seen.delete(box);
    await Promise.all(boxes.map((box) => this.#ask(box)));
    if (!this.#closed) this.#cancel = this.#parts.clock.after(askEveryMs, () => void this.#round());
  }

  async #ask(box: string): Promise<void> {
    const wasSilent = this.#seen.get(box)?.silent ?? false;
    await this.#hear(box);
    if (this.#seen.get(box)?.silent !== wasSilent) for (const tell of this.#followers) tell();
  }

  async #hear(box: string): Promise<void> {
    try {
      const health = await this.#parts.fetchHealth(box);
      // Compared at once: a second later this box has seen more, and so may that one have.
      const behind = Math.max(0, this.#parts.revision() - health.revision);
      const at = this.#parts.clock.now();
      const seen: NeighbourStatus = { health, behind, at, aheadMs: (health.at ?? at) - at, silent: false };
      if (isClockOff(seen) && !isClockOff(this.#seen.get(box) ?? {}))
        this.#parts.log.warn("the clocks of two boxes differ: one of them is wrong", {
          box,
          aheadMs: seen.aheadMs,
        });
      this.#seen.set(box, seen);
    } catch (error) {
      const { disowns: _before, ...seen } = this.#seen.get(box) ?? {};
      this.#seen.set(box, { ...seen, silent: true, ...(isDisowned(error) ? { disowns: true } : {}) });
    }
  }
}

const isDisowned = (error: unknown): boolean =>
  error instanceof RequestRejected && error.code === "no-member";
