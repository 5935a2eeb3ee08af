// Makes long work wait for a moment while something urgent is on its way.
import type { Clock } from "./clock.ts";

/** A release that has not reached its printer by then waits for something other than the main thread. */
export const maxPauseMs = 100;
/** Long work is owed the time that it was paused, less the time that it ran since. Beyond this, no pause begins. */
export const maxOwedMs = 1_000;
const checkEveryMs = 2;

/** Limits the pauses, so that long work still gets half of the time when releases never stop. */
export class WorkPause {
  readonly #clock: Clock;
  #pause = { start: 0, end: 0 };
  /** The time owed to long work (see `maxOwedMs`) when the last pause began. */
  #owedMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Begins a pause, and returns a function that ends it early. Does nothing during another pause, or beyond
   * `maxOwedMs`.
   */
  begin(): () => void {
    const now = this.#clock.monotonic();
    const { start, end } = this.#pause;
    const owedMs = Math.max(0, this.#owedMs + (end - start) - (now - end));
    if (now < end || owedMs > maxOwedMs) return () => undefined;
    this.#owedMs = owedMs;
    const pause = { start: now, end: now + maxPauseMs };
    this.#pause = pause;
    return () => {
      pause.end = Math.min(pause.end, this.#clock.monotonic());
    };
  }

  /** Resolves when the current pause is over, even if the next has begun by then. */
  async wait(): Promise<void> {
    const pause = this.#pause;
    while (this.#clock.monotonic() < pause.end) await this.#clock.sleep(checkEveryMs);
  }
}
