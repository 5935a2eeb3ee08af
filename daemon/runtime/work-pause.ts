// Makes long work wait for a moment while something urgent is on its way.
import type { Clock } from "./clock.ts";

/** A release that has not reached its printer by then waits for something other than the main thread. */
export const maxPauseMs = 100;
const checkEveryMs = 2;

/** Each pause is followed by as much time without one, so that long work gets at least half of the time. */
export class WorkPause {
  readonly #clock: Clock;
  #pause = { start: 0, end: 0 };

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Begins a pause, unless the last one is too recent. Returns a function that ends it early. */
  begin(): () => void {
    const now = this.#clock.monotonic();
    const { start, end } = this.#pause;
    if (now < end + (end - start)) return () => undefined;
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
