// Detects pages that did not come from this box: the printer's lifetime page counter moves between the box's
// own jobs. At a printer with such pages, the counter proves nothing about a job.
import { maxCounterLagMs } from "#domain/printers/lifetime-counter.ts";
import type { LifeCount } from "#domain/printers/printing.ts";
import type { Clock } from "#runtime/clock.ts";

/**
 * How long to remember that a printer printed a page that did not come from this box. People who make copies
 * there today will do so tomorrow.
 */
const rememberedMs = 24 * 60 * 60_000;

export class ForeignPageDetector {
  readonly #clock: Clock;
  #lastCount: LifeCount | undefined;
  /** The box's own pages that the counter has not shown yet. */
  #pendingOwnPages = 0;
  #endedAt = Number.NEGATIVE_INFINITY;
  #foreignSeenAt = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * True if the printer's page counter has been read, and in the last day has shown no pages other than this
   * box's.
   */
  get none(): boolean {
    return this.#lastCount !== undefined && this.#clock.monotonic() - this.#foreignSeenAt > rememberedMs;
  }

  /**
   * Records a counter value read between the box's jobs, and returns how many of the new pages came from
   * other senders.
   */
  recordCount(count: LifeCount): number {
    const before = this.#lastCount;
    this.#lastCount = count;
    if (before?.unit !== count.unit || count.count < before.count) return 0;
    const now = this.#clock.monotonic();
    if (now - this.#endedAt > maxCounterLagMs) this.#pendingOwnPages = 0;
    const moved = count.count - before.count;
    const foreignPages = Math.max(0, moved - this.#pendingOwnPages);
    this.#pendingOwnPages = Math.max(0, this.#pendingOwnPages - moved);
    if (foreignPages > 0) this.#foreignSeenAt = now;
    return foreignPages;
  }

  /** Notes that one of the box's jobs has ended and may add up to `maxPages` to the counter. */
  printed(maxPages: number): void {
    this.#pendingOwnPages += maxPages;
    this.#endedAt = this.#clock.monotonic();
  }
}
