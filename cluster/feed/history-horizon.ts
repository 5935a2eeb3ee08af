// Calculates up to which revision the store's history may be compacted. Revisions that a lagging box or a
// read in progress still needs are kept. Pure.
import type { Revision } from "../store.ts";

export interface HistoryNeeds {
  /** Monotonic time, in ms. */
  readonly now: number;
  /** The revision that this box's local copy of the store has reached. */
  readonly head: Revision;
  /** The revisions that the other boxes' copies of the store have reached, as last reported. */
  readonly copies: readonly Revision[];
  /** Revisions that are being read, by a backup or by a box that is loading a snapshot. */
  readonly reads: readonly Revision[];
  /** The store's file has little room left. */
  readonly tight: boolean;
}

/**
 * How long compaction waits for a box whose copy of the store lags behind. A box that lags longer loads a new
 * snapshot, which only costs some MB of traffic.
 */
const maxLagMs = 60 * 60_000;
const maxLagWhenTightMs = 60_000;

/**
 * Records the head revision at each call of `next`, and returns up to which revision the history may be
 * compacted.
 */
export class HistoryHorizon {
  /**
   * The store's newest revision at each call of `next`, oldest first. Of the entries older than `maxLagMs`,
   * only the most recent is kept.
   */
  #marks: { readonly at: number; readonly head: Revision }[] = [];

  /**
   * Returns the revision to compact up to, or 0 for none. Never the newest revision, which a paged read may
   * still be using.
   */
  next({ now, head, copies, reads, tight }: HistoryNeeds): Revision {
    const previousHead = this.#marks.at(-1)?.head ?? 0;
    const lagLimit =
      this.#marks.findLast(({ at }) => now - at >= (tight ? maxLagWhenTightMs : maxLagMs))?.head ?? 0;
    this.#marks.push({ at: now, head });
    while (this.#marks[1] !== undefined && now - this.#marks[1].at >= maxLagMs) this.#marks.shift();
    return Math.min(previousHead, Math.max(Math.min(...copies, head), lagLimit), ...reads);
  }
}
