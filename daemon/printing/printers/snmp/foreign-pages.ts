// Detects pages from other senders: the life count then moves between the box's own jobs, and a difference of that count proves nothing
// about a job.
import { maxCounterLagMs } from "../../../domain/life-count.ts";
import type { LifeCount } from "../../../domain/printing.ts";
import type { Clock } from "../../../runtime/clock.ts";

/** Time for which such a page is remembered: users who copy there today will copy there tomorrow. */
const rememberedMs = 24 * 60 * 60_000;

export class ForeignPageDetector {
  readonly #clock: Clock;
  #known: LifeCount | undefined;
  /** Pages of ours that the count has not shown yet. */
  #ours = 0;
  #endedAt = Number.NEGATIVE_INFINITY;
  #seenAt = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Says whether this box has been the only sender for as long as it knows the printer. */
  get none(): boolean {
    return this.#known !== undefined && this.#clock.monotonic() - this.#seenAt > rememberedMs;
  }

  /** Count between two jobs of ours. Answers how many pages came from other senders. */
  recordCount(count: LifeCount): number {
    const before = this.#known;
    this.#known = count;
    if (before?.unit !== count.unit || count.count < before.count) return 0;
    const now = this.#clock.monotonic();
    if (now - this.#endedAt > maxCounterLagMs) this.#ours = 0;
    const moved = count.count - before.count;
    const strange = Math.max(0, moved - this.#ours);
    this.#ours = Math.max(0, this.#ours - moved);
    if (strange > 0) this.#seenAt = now;
    return strange;
  }

  /** A job of ours is over, of which the count may show so many pages. */
  printed(most: number): void {
    this.#ours += most;
    this.#endedAt = this.#clock.monotonic();
  }
}
