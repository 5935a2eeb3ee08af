// Drops a sender that pauses too long or sends next to nothing, whichever protocol it speaks.
import type { Clock } from "../clock.ts";

export interface PaceLimits {
  /** Longest pause between two chunks. A laptop that is closed during an upload never resumes it. */
  readonly idleMs: number;
  /** The minimum speed, counting only the time spent waiting for the sender's data. */
  readonly minBytesPerSecond: number;
  /** How far a sender may fall behind that speed. A fast start earns no more time than this. */
  readonly maxLagMs: number;
}

export class SenderPace {
  readonly #clock: Clock;
  readonly #limits: PaceLimits;
  readonly #drop: () => void;
  #lagMs = 0;
  #waiting: { readonly since: number; readonly cancel: () => void } | undefined;

  constructor(clock: Clock, limits: PaceLimits, drop: () => void) {
    this.#clock = clock;
    this.#limits = limits;
    this.#drop = drop;
  }

  /** Lets the sender's time run. */
  wait(withinMs: number = this.#limits.idleMs): void {
    this.stop();
    const { idleMs, maxLagMs } = this.#limits;
    const leftMs = Math.max(0, Math.min(withinMs, idleMs, maxLagMs - this.#lagMs));
    this.#waiting = { since: this.#clock.monotonic(), cancel: this.#clock.after(leftMs, this.#drop) };
  }

  /** Stops the sender's time, and credits it with the bytes that have arrived. */
  stop(bytes = 0): void {
    const waitedMs = this.#waiting ? this.#clock.monotonic() - this.#waiting.since : 0;
    this.#waiting?.cancel();
    this.#waiting = undefined;
    this.#lagMs = Math.max(0, this.#lagMs + waitedMs - (bytes * 1000) / this.#limits.minBytesPerSecond);
  }

  /** Passes chunks on. The time that their reader takes is not held against the sender. */
  async *follow(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    try {
      this.wait();
      for await (const chunk of chunks) {
        this.stop(chunk.length);
        yield chunk;
        this.wait();
      }
    } finally {
      this.stop();
    }
  }
}
