// Reads the body of one HTTP request and drops clients that are too slow or have vanished. If the reader
// stops early, the connection stays open for the response.
import type { IncomingMessage } from "node:http";
import type { Clock } from "#runtime/clock.ts";
import { freeBuffer } from "#runtime/memory.ts";
import { type PaceLimits, SenderPace } from "#runtime/network/sender-pace.ts";

export interface DrainLimits {
  readonly withinMs: number;
  /** When the unread rest of a request's body is being discarded, stop after this long without a byte. */
  readonly quietMs: number;
}

const timedOut = Symbol("late");

/**
 * The chunks of a request's body are remembered, so that `free()` can release their memory, only while the
 * body is at most this large.
 */
const maxTrackedBytes = 256 * 1024;

/** Thrown when the client has disconnected or is too slow to wait for. */
export class ClientGone extends Error {
  override readonly name = "ClientGone";
}

/** Iterates over the chunks of a request's body, enforcing an idle timeout and a minimum speed. */
export class Body implements AsyncIterable<Uint8Array> {
  readonly #request: IncomingMessage;
  readonly #clock: Clock;
  readonly #pace: SenderPace;
  readonly #pushedBack: Uint8Array[] = [];
  /** All chunks received so far, kept for `free()`. Emptied once the body exceeds `maxTrackedBytes`. */
  #received: Uint8Array[] = [];
  /** Wakes the waiting reader when the request has more data, ends or fails. */
  #wake = (): void => {};
  #bytes = 0;
  #ended = false;
  gone = false;

  constructor(request: IncomingMessage, clock: Clock, limits: PaceLimits) {
    this.#request = request;
    this.#clock = clock;
    this.#pace = new SenderPace(clock, limits, () => request.destroy());
    for (const event of ["readable", "end", "error", "close"]) request.on(event, () => this.#wake());
  }

  get ended(): boolean {
    return this.#ended;
  }

  /** The next chunk, or undefined at the end. Throws ClientGone. */
  async next(withinMs?: number): Promise<Uint8Array | undefined> {
    const pushedBack = this.#pushedBack.shift();
    if (pushedBack !== undefined) return pushedBack;
    if (this.#ended) return undefined;
    try {
      const chunk = await this.#read(withinMs);
      if (chunk === undefined) this.#ended = true;
      else this.#count(chunk);
      return chunk;
    } catch (error) {
      this.#ended = true;
      this.gone = true;
      throw new ClientGone("the client went away", { cause: error });
    } finally {
      this.#pace.stop();
    }
  }

  /** Pushes a chunk back, so that the next read returns it. */
  giveBack(chunk: Uint8Array): void {
    if (chunk.length > 0) this.#pushedBack.unshift(chunk);
  }

  /**
   * Frees the memory of the received chunks. Do not call this after refusing a request halfway, while the
   * chunks may still be in use.
   */
  free(): void {
    for (const chunk of this.#received) freeBuffer(chunk);
    this.#received = [];
  }

  /**
   * Reads and discards the rest of the body until it ends, pauses or takes too long. Returns false if the
   * client may still be sending.
   */
  async drain({ withinMs, quietMs }: DrainLimits): Promise<boolean> {
    const deadline = this.#clock.monotonic() + withinMs;
    this.#pushedBack.length = 0;
    while (!this.#ended && this.#clock.monotonic() < deadline) {
      const rest = await this.#raceWithTimeout(quietMs, this.next());
      if (rest === timedOut) break;
    }
    return this.#ended;
  }

  /** Waits at most `ms` for a chunk. Unlike the timeout in `next`, this leaves the connection open. */
  async #raceWithTimeout(
    ms: number,
    chunk: Promise<Uint8Array | undefined>,
  ): Promise<Uint8Array | undefined | typeof timedOut> {
    let cancel = (): void => {};
    const timeout = new Promise<typeof timedOut>((resolve) => {
      cancel = this.#clock.after(ms, () => resolve(timedOut));
    });
    try {
      return await Promise.race([chunk, timeout]);
    } finally {
      cancel();
      chunk.catch(() => undefined);
    }
  }

  /**
   * The iterator has no `return` method, so a reader that stops early leaves the rest of the body for
   * `drain`.
   */
  [Symbol.asyncIterator](): AsyncIterator<Uint8Array> {
    return {
      next: async () => {
        const value = await this.next();
        return value === undefined ? { done: true, value } : { done: false, value };
      },
    };
  }

  /**
   * Reads the next chunk directly, because the stream's own iterator adds and removes a dozen listeners per
   * request.
   */
  async #read(withinMs: number | undefined): Promise<Uint8Array | undefined> {
    for (let isFirstWait = true; ; isFirstWait = false) {
      const request = this.#request;
      const chunk = request.read() as Uint8Array | null;
      if (chunk !== null) return chunk;
      // Do not wait for the "end" event, so that the disk can work while Node closes the stream.
      if (request.complete && (request.readableEnded || !request.destroyed)) return undefined;
      if (request.readableEnded || request.destroyed) throw new Error("cut short");
      if (isFirstWait) this.#pace.wait(withinMs);
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }

  #count(chunk: Uint8Array): void {
    this.#bytes += chunk.length;
    if (this.#bytes > maxTrackedBytes) this.#received = [];
    else this.#received.push(chunk);
    this.#pace.stop(chunk.length);
  }
}
