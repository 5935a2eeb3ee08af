// Remembers at which past revisions a store is being read in several parts, so that its history is kept until the read ends.
import type { Revision } from "./store.ts";

/** Between two parts: a slow line takes some seconds for one. */
const pauseMs = 2 * 60_000;

export class ReadMarks {
  readonly #at = new Map<Revision, number>();
  readonly #clock: { monotonic(): number };

  constructor(clock: { monotonic(): number }) {
    this.#clock = clock;
  }

  /** A part of the store was asked for as of that revision. */
  mark(revision: Revision): void {
    this.#at.set(revision, this.#clock.monotonic());
  }

  /** Oldest revision that is being read; undefined: none. */
  oldest(): Revision | undefined {
    for (const [revision, at] of this.#at)
      if (this.#clock.monotonic() - at > pauseMs) this.#at.delete(revision);
    return this.#at.size === 0 ? undefined : Math.min(...this.#at.keys());
  }
}
