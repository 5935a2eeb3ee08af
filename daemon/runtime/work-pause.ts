// Makes long work wait for a moment while something urgent is on its way.
import type { Clock } from "./clock.ts";

/** A release that has not reached its printer by then waits for something other than the main thread. */
export const maxPauseMs = 100;
/** By how much the pauses may outlast the time between them, so that a row of releases can each have one. */
export const maxOwedMs = 1_000;
const checkEveryMs = 2;

/** Long work is owed as much time as it was paused, so in the long run it gets at least half of the time. */
export class WorkPause {
  readonly #clock: Clock;
  #pause = { start: 0, end: 0 };
  /** What was owed when the last pause began. */
  #owedMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Begins a pause, unless one is in force or too much is owed. Returns a function that ends it early. */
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
