// Tracks the past revisions at which a paged read of the store is in progress, so that their history is not
// compacted until the read ends.
import type { Revision } from "../store.ts";

/**
 * A read counts as finished after this long without a request. One page takes some seconds on a slow link.
 */
const readExpiryMs = 2 * 60_000;

export class ReadMarks {
  readonly #lastReadAt = new Map<Revision, number>();
  readonly #clock: { monotonic(): number };

  constructor(clock: { monotonic(): number }) {
    this.#clock = clock;
  }

  /** Records that a paged read of the store has just requested a page of keys at this revision. */
  mark(revision: Revision): void {
    this.#lastReadAt.set(revision, this.#clock.monotonic());
  }

  /** The oldest revision that is being read, or undefined if there is none. */
  oldest(): Revision | undefined {
    for (const [revision, at] of this.#lastReadAt)
      if (this.#clock.monotonic() - at > readExpiryMs) this.#lastReadAt.delete(revision);
    return this.#lastReadAt.size === 0 ? undefined : Math.min(...this.#lastReadAt.keys());
  }
}
