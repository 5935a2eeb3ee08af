// Decides whose password is checked next. Each source (an address, a terminal, a user's known browsers) waits in
// a queue of its own, and the source with the fewest failed attempts goes first. A source with many failed
// attempts is slowed but never shut out, since a whole class may share it.
import { attemptsPerReader } from "#domain/access/sign-in-lockout.ts";
import type { Clock } from "#runtime/clock.ts";
import { Fault } from "#runtime/faults.ts";

/** Few enough that a PIN typed after a card, which skips these queues, finds the hasher's queue short. */
const maxRunning = 6;
const maxRunningPerSource = 4;
/** Beyond this many waiting checks, only a source that has none waiting may add one. */
const maxWaitingInAll = 1_024;
/** A slowed source has one check at a time, and waits this long after each failure. */
export const slowedPauseMs = 1_000;
/** The most sources whose failed attempts are remembered. The one that has been quiet longest is forgotten. */
const maxRememberedSources = 10_000;

export interface QueueSource {
  readonly name: string;
  /** How many of its checks may wait. */
  readonly maxWaiting: number;
}

interface Line {
  readonly waiting: (() => void)[];
  running: number;
}

export class PasswordQueue {
  readonly #clock: Clock;
  /** The sources with checks that wait or run, the one served longest ago first. */
  readonly #lines = new Map<string, Line>();
  /** The monotonic times of each source's last failed attempts. */
  readonly #failedAttempts = new Map<string, readonly number[]>();
  #running = 0;
  #waiting = 0;
  #cancelTimer: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Runs `check` when it reaches the head of the source's queue. Throws the Fault overloaded if that queue is
   * full.
   */
  async run<T>(source: QueueSource, check: () => Promise<T>, isWrong: (outcome: T) => boolean): Promise<T> {
    const { name, maxWaiting } = source;
    const line = this.#lines.get(name) ?? { waiting: [], running: 0 };
    if (line.waiting.length >= (this.#waiting < maxWaitingInAll ? maxWaiting : 1))
      throw new Fault("overloaded", "too many sign-ins at once", { retry: "later" });
    this.#lines.set(name, line);
    await new Promise<void>((start) => {
      line.waiting.push(start);
      this.#waiting += 1;
      this.#startNext();
    });
    try {
      const outcome = await check();
      if (isWrong(outcome)) this.#rememberFailedAttempt(name);
      return outcome;
    } finally {
      line.running -= 1;
      this.#running -= 1;
      if (line.running === 0 && line.waiting.length === 0) this.#lines.delete(name);
      this.#startNext();
    }
  }

  #startNext(): void {
    this.#cancelTimer?.();
    while (this.#running < maxRunning) {
      const next = this.#pickLine();
      if (!next) break;
      const [name, line] = next;
      this.#lines.delete(name);
      this.#lines.set(name, line);
      line.running += 1;
      this.#running += 1;
      this.#waiting -= 1;
      line.waiting.shift()?.();
    }
    // Nothing else announces the end of a pause.
    if (this.#waiting > 0) this.#cancelTimer = this.#clock.after(slowedPauseMs / 4, () => this.#startNext());
  }

  #pickLine(): readonly [string, Line] | undefined {
    const now = this.#clock.monotonic();
    let best: readonly [string, Line] | undefined;
    let lowestLoad = Number.POSITIVE_INFINITY;
    for (const [name, line] of this.#lines) {
      if (line.waiting.length === 0) continue;
      const wrong = (this.#failedAttempts.get(name) ?? []).filter(
        (at) => now - at < attemptsPerReader.withinMs,
      );
      const mayStart =
        wrong.length < attemptsPerReader.most
          ? line.running < maxRunningPerSource
          : line.running === 0 && now - (wrong.at(-1) ?? 0) >= slowedPauseMs;
      const load = wrong.length + line.running;
      if (!mayStart || load >= lowestLoad) continue;
      best = [name, line];
      lowestLoad = load;
    }
    return best;
  }

  #rememberFailedAttempt(name: string): void {
    const tries = [...(this.#failedAttempts.get(name) ?? []), this.#clock.monotonic()].slice(
      -attemptsPerReader.most,
    );
    this.#failedAttempts.delete(name);
    this.#failedAttempts.set(name, tries);
    const [quietest] = this.#failedAttempts.keys();
    if (this.#failedAttempts.size > maxRememberedSources && quietest !== undefined)
      this.#failedAttempts.delete(quietest);
  }
}
