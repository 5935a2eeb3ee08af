// Calculates up to which revision the history of the keys may be forgotten (pure): behind every copy that still follows it and every read
// in progress.
import type { Revision } from "./store.ts";

export interface HistoryNeeds {
  /** ms of a clock that is never set. */
  readonly now: number;
  /** Revision of this box's own copy. */
  readonly head: Revision;
  /** Revisions of the other boxes' copies, as last reported. */
  readonly copies: readonly Revision[];
  /** Revisions that are being read: by a backup, or a box that reads everything anew. */
  readonly reads: readonly Revision[];
  /** The store's file has little room left. */
  readonly tight: boolean;
}

/** A copy that is further behind reads everything anew once it follows again: some megabytes on its line, and no harm. */
const patienceMs = 60 * 60_000;
const patienceWhenTightMs = 60_000;

/** Remembers the head revision at each look, and answers up to which revision the history may be compacted. */
export class HistoryHorizon {
  /** The newest revision at each look, the oldest first: one of them is older than the patience, where there is any. */
  #marks: { readonly at: number; readonly head: Revision }[] = [];

  /** 0: nothing yet. Never the newest revision, which an answer in several parts may be of. */
  next({ now, head, copies, reads, tight }: HistoryNeeds): Revision {
    const before = this.#marks.at(-1)?.head ?? 0;
    const overtaken =
      this.#marks.findLast(({ at }) => now - at >= (tight ? patienceWhenTightMs : patienceMs))?.head ?? 0;
    this.#marks.push({ at: now, head });
    while (this.#marks[1] !== undefined && now - this.#marks[1].at >= patienceMs) this.#marks.shift();
    return Math.min(before, Math.max(Math.min(...copies, head), overtaken), ...reads);
  }
}
