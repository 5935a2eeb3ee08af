// The only place that reads the clock and sets timers. Tests pass a clock of their own.

export interface Clock {
  /** ms since 1970, as the wall clock says. */
  now(): number;
  /** ms since some start, never going back. */
  monotonic(): number;
  /** Resolves after `ms`, or rejects with the signal's reason. Does not keep the process alive. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
  /** Calls `act` once after `ms`; the answer cancels it. */
  after(ms: number, act: () => void): () => void;
  /** A signal that aborts after `ms`. */
  timeout(ms: number): AbortSignal;
}

export const systemClock: Clock = {
  now: () => Date.now(),
  monotonic: () => performance.now(),
  sleep: (ms, signal) =>
    new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason);
      const stop = (): void => {
        clearTimeout(timer);
        reject(signal?.reason);
      };
      const timer = setTimeout(() => {
        signal?.removeEventListener("abort", stop);
        resolve();
      }, ms);
      signal?.addEventListener("abort", stop, { once: true });
    }),
  after: (ms, act) => {
    const timer = setTimeout(act, ms);
    timer.unref();
    return () => clearTimeout(timer);
  },
  timeout: (ms) => AbortSignal.timeout(ms),
};

/** Converts a time for libraries that need a Date. */
export const dateOf = (ms: number): Date => new Date(ms);

/** Hour and weekday of a moment in a time zone, or in the machine's own. `weekday`: 0 is Sunday. */
export function localTime(
  at: number,
  timeZone?: string,
): { readonly hour: number; readonly weekday: number } {
  const clock = new Intl.DateTimeFormat("en", {
    weekday: "short",
    hour: "numeric",
    hourCycle: "h23",
    ...(timeZone ? { timeZone } : {}),
  });
  const part = (type: string): string =>
    clock.formatToParts(at).find((each) => each.type === type)?.value ?? "";
  return {
    hour: Number(part("hour")),
    weekday: ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"].indexOf(part("weekday")),
  };
}

/** Parses a moment in ISO 8601 to ms since 1970; NaN where it is none. */
export const momentOf = (text: string): number => Date.parse(text);
