// The clocks of unit tests, which show the same times on every day and under every load.
import { type Clock, systemClock } from "#runtime/clock.ts";

interface Timer {
  readonly at: number;
  readonly act: () => void;
}

/** The moment at which the clocks of tests start. */
export const testStart: number = Date.UTC(2026, 10, 22, 9);

/** Returns the machine's date, only for a peer that judges dates by it: TLS, CUPS, a sign-in library. */
export const readDateOfPeers = (): number => Date.now();

/** Returns the processor time that this thread has used, which other programs do not lengthen. */
export function readProcessorMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

/** A clock that stands still until a test moves it. */
export class ManualClock implements Clock {
  #now: number;
  readonly #start: number;
  readonly #timers = new Set<Timer>();

  constructor(start = testStart) {
    this.#now = start;
    this.#start = start;
  }

  now(): number {
    return this.#now;
  }

  monotonic(): number {
    return this.#now - this.#start;
  }

  after(ms: number, act: () => void): () => void {
    const timer = { at: this.#now + ms, act };
    this.#timers.add(timer);
    return () => this.#timers.delete(timer);
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason);
      const cancel = this.after(ms, resolve);
      signal?.addEventListener(
        "abort",
        () => {
          cancel();
          reject(signal.reason);
        },
        { once: true },
      );
    });
  }

  timeout(ms: number): AbortSignal {
    const controller = new AbortController();
    this.after(ms, () => controller.abort(new DOMException("timed out", "TimeoutError")));
    return controller.signal;
  }

  /** Number of pending timers. */
  get waiting(): number {
    return this.#timers.size;
  }

  /** Jumps ahead as a machine that sleeps does: each timer that fell due fires once, at the new time. */
  leap(ms: number): void {
    this.#now += ms;
    this.advance(0);
  }

  /** Advances the time, firing the timers that fall due in order. */
  advance(ms: number): void {
    const until = this.#now + ms;
    for (;;) {
      const next = [...this.#timers].filter((timer) => timer.at <= until).sort((a, b) => a.at - b.at)[0];
      if (!next) break;
      this.#timers.delete(next);
      this.#now = Math.max(this.#now, next.at);
      next.act();
    }
    this.#now = until;
  }
}

/** A clock whose date moves one millisecond at each reading. Its timers are real, as deadlines for real I/O. */
export function createSteppingClock(): Clock {
  let now = testStart;
  return { ...systemClock, now: () => now++ };
}

const tickMs = 5;
let ticking: ManualClock | undefined;

/**
 * A clock for code that talks to real sockets, about `times` as fast as real time. It moves by one tick at a
 * turn of the event loop, so no time-out passes while a busy machine keeps the process waiting.
 */
export function createFastClock(times: number): Clock {
  if (ticking === undefined) setInterval(() => ticking?.advance(tickMs), tickMs).unref();
  const clock = (ticking ??= new ManualClock());
  return {
    now: () => clock.now(),
    monotonic: () => clock.monotonic() * times,
    sleep: (ms, signal) => clock.sleep(ms / times, signal),
    after: (ms, act) => clock.after(ms / times, act),
    timeout: (ms) => clock.timeout(ms / times),
  };
}
