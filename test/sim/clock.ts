// Simulated time, which advances only when all code is waiting. Timers of a crashed box never fire.
import type { Clock } from "#runtime/clock.ts";

interface Timer {
  readonly at: number;
  readonly serial: number;
  readonly ring: () => void;
}

export class SimTime {
  now = 0;
  #timers: Timer[] = [];
  #serial = 0;

  at(ms: number, ring: () => void): () => void {
    const timer = { at: this.now + Math.max(0, ms), serial: this.#serial++, ring };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  }

  #next(): Timer | undefined {
    let next = this.#timers[0];
    for (const timer of this.#timers)
      if (next && (timer.at < next.at || (timer.at === next.at && timer.serial < next.serial))) next = timer;
    return next;
  }

  /** Runs all pending callbacks, then fires the timers in order until `ms` have passed. */
  async pass(ms: number): Promise<void> {
    const end = this.now + ms;
    for (;;) {
      await flushPromises();
      const next = this.#next();
      if (!next || next.at > end) break;
      this.#timers = this.#timers.filter((timer) => timer !== next);
      this.now = Math.max(this.now, next.at);
      next.ring();
    }
    this.now = end;
  }

  /**
   * Jumps ahead by days or months, as if every machine had been suspended. Each overdue timer fires once, at
   * the next `pass`.
   */
  skip(ms: number): void {
    this.now += ms;
  }
}

/** Resolves after all pending promise callbacks have run. Simulated code then waits only for timers. */
const flushPromises = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** One run of a box, from its start to its crash; `alive` tells whether it is still running. */
export interface BoxLifetime {
  alive: boolean;
}

/** Wall-clock time at which every simulation begins, in ms since 1970. */
export const wallStart = Date.UTC(2026, 0, 5, 7);

export const clockOf = (time: SimTime, life: BoxLifetime): Clock => ({
  now: () => wallStart + time.now,
  monotonic: () => time.now,
  sleep: (ms, signal) =>
    new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason);
      const cancel = time.at(ms, () => life.alive && resolve());
      signal?.addEventListener(
        "abort",
        () => {
          cancel();
          if (life.alive) reject(signal.reason);
        },
        { once: true },
      );
    }),
  after: (ms, act) => time.at(ms, () => life.alive && act()),
  timeout: (ms) => {
    const controller = new AbortController();
    time.at(ms, () => life.alive && controller.abort(new DOMException("timeout", "TimeoutError")));
    return controller.signal;
  },
});
