// Reads from an LPD client's socket: a line, a number of bytes, or everything up to the end. An idle or
// very slow client is disconnected.
import type { Socket } from "node:net";
import { decodeClientText } from "#domain/jobs/client-text.ts";
import type { Clock } from "#runtime/clock.ts";
import { type PaceLimits, SenderPace } from "#runtime/network/sender-pace.ts";

/** Thrown when the client disconnects, times out or violates the protocol. */
export class ClientGone extends Error {
  override readonly name = "ClientGone";
}

/** Enough for queue, document and user names. A browser that connects to this port by mistake sends more. */
const maxLineBytes = 1024;

/** How long a refused client may keep sending before it is disconnected. */
const drainMs = 30_000;

/** A file that is being read from the connection. If its reader stops early, `drain` consumes the rest. */
export interface IncomingFile extends AsyncIterable<Uint8Array> {
  /** Reads and discards the rest, because a client reads the reply only after it has sent everything. */
  drain(): Promise<void>;
}

/** An LPD client's socket, with an idle timeout. */
export class LpdConnection {
  readonly address: string;
  readonly #socket: Socket;
  readonly #clock: Clock;
  readonly #pace: SenderPace;
  readonly #chunks: AsyncIterator<Buffer>;
  #rest: Buffer = Buffer.alloc(0);

  constructor(socket: Socket, clock: Clock, limits: PaceLimits) {
    this.address = (socket.remoteAddress ?? "").replace(/^::ffff:(?=\d+\.)/, "");
    this.#socket = socket;
    this.#clock = clock;
    this.#pace = new SenderPace(clock, limits, () => socket.destroy());
    // Keep the socket open when the client finishes sending, because it still waits for a reply.
    this.#chunks = socket.iterator({ destroyOnReturn: false }) as AsyncIterator<Buffer>;
  }

  /** Reads one line, without the newline; undefined at the end of the input. Throws ClientGone. */
  async readLine(): Promise<string | undefined> {
    let line: Buffer = Buffer.alloc(0);
    for (;;) {
      const chunk = await this.#next();
      if (chunk === undefined && line.length === 0) return undefined;
      if (chunk === undefined) throw new ClientGone("it ended amid a line");
      line = Buffer.concat([line, chunk]);
      const end = line.indexOf("\n");
      if (end > maxLineBytes || (end < 0 && line.length > maxLineBytes))
        throw new ClientGone("that is no command");
      if (end < 0) continue;
      this.#rest = line.subarray(end + 1);
      return decodeClientText(line.subarray(0, end));
    }
  }

  /**
   * Reads a file of `bytes` bytes, which must be followed by a zero byte (RFC 1179 §6). If `bytes` is
   * undefined, reads to the end of the input. Reading throws ClientGone.
   */
  readFile(bytes: number | undefined): IncomingFile {
    let bytesLeft = bytes ?? Number.POSITIVE_INFINITY;
    let isDone = false;
    const next = async (): Promise<IteratorResult<Uint8Array>> => {
      if (isDone) return { done: true, value: undefined };
      const chunk = await this.#next();
      if (bytesLeft > 0 && chunk !== undefined) {
        const value = chunk.subarray(0, bytesLeft);
        this.#rest = chunk.subarray(value.length);
        bytesLeft -= value.length;
        return { done: false, value };
      }
      isDone = true;
      if (chunk !== undefined) this.#rest = chunk.subarray(1);
      if (bytes !== undefined && chunk?.[0] !== 0) throw new ClientGone("the file is not whole");
      return { done: true, value: undefined };
    };
    return {
      [Symbol.asyncIterator]: () => ({ next }),
      drain: async () => {
        const deadline = this.#clock.monotonic() + drainMs;
        while (!(await next()).done)
          if (this.#clock.monotonic() > deadline) throw new ClientGone("it sends without end");
      },
    };
  }

  /** Writes a reply. It is a page of text at most, which the kernel's buffer takes without backpressure. */
  reply(text: string): void {
    this.#socket.write(text);
  }

  /** Returns the next non-empty chunk, or undefined at the end of the input. */
  async #next(): Promise<Buffer | undefined> {
    if (this.#rest.length > 0) {
      const rest = this.#rest;
      this.#rest = Buffer.alloc(0);
      return rest;
    }
    this.#pace.wait();
    try {
      const { value, done } = await this.#chunks.next();
      if (done) return undefined;
      this.#pace.stop(value.length);
      return value;
    } catch (error) {
      throw new ClientGone("the connection broke", { cause: error });
    } finally {
      this.#pace.stop();
    }
  }
}
