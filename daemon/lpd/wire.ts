// Reads a client's connection: by lines, by counted bytes, or to its end. One that falls silent is given up.
import type { Socket } from "node:net";
import { decodeClientText } from "../domain/client-text.ts";
import type { Clock } from "../runtime/clock.ts";

/** The client is gone, silent, or sends nonsense. */
export class ClientGone extends Error {
  override readonly name = "ClientGone";
}

/** Names of queues and documents, and whom is asked about; a browser that came to the wrong door says more. */
const longestLine = 1024;

/** Time for which a refused client may go on sending before the line is cut. */
const drainMs = 30_000;

/** A document in the middle of a connection. A reader that stops early leaves the rest to `drain`. */
export interface IncomingFile extends AsyncIterable<Uint8Array> {
  /** Reads and forgets the rest: a client listens only once it has said everything. */
  drain(): Promise<void>;
}

/** An LPD client's socket, with a limit on silence. */
export class LpdConnection {
  readonly address: string;
  readonly #socket: Socket;
  readonly #clock: Clock;
  readonly #idleMs: number;
  readonly #chunks: AsyncIterator<Buffer>;
  #rest: Buffer = Buffer.alloc(0);

  constructor(socket: Socket, clock: Clock, idleMs: number) {
    this.address = (socket.remoteAddress ?? "").replace(/^::ffff:(?=\d+\.)/, "");
    this.#socket = socket;
    this.#clock = clock;
    this.#idleMs = idleMs;
    // The client's end is not ours: it still waits for an answer.
    this.#chunks = socket.iterator({ destroyOnReturn: false }) as AsyncIterator<Buffer>;
  }

  /** Without its end; undefined where the client has no more to say. Throws ClientGone. */
  async readLine(): Promise<string | undefined> {
    let line: Buffer = Buffer.alloc(0);
    for (;;) {
      const chunk = await this.#next();
      if (chunk === undefined && line.length === 0) return undefined;
      if (chunk === undefined) throw new ClientGone("it ended amid a line");
      line = Buffer.concat([line, chunk]);
      const end = line.indexOf("\n");
      if (end > longestLine || (end < 0 && line.length > longestLine))
        throw new ClientGone("that is no command");
      if (end < 0) continue;
      this.#rest = line.subarray(end + 1);
      return decodeClientText(line.subarray(0, end));
    }
  }

  /** So many bytes and the zero behind them, without which they are not whole (RFC 1179 §6); undefined: all that comes. Reading throws ClientGone. */
  readFile(bytes: number | undefined): IncomingFile {
    let left = bytes ?? Number.POSITIVE_INFINITY;
    let over = false;
    const next = async (): Promise<IteratorResult<Uint8Array>> => {
      if (over) return { done: true, value: undefined };
      const chunk = await this.#next();
      if (left > 0 && chunk !== undefined) {
        const value = chunk.subarray(0, left);
        this.#rest = chunk.subarray(value.length);
        left -= value.length;
        return { done: false, value };
      }
      over = true;
      if (chunk !== undefined) this.#rest = chunk.subarray(1);
      if (bytes !== undefined && chunk?.[0] !== 0) throw new ClientGone("the file is not whole");
      return { done: true, value: undefined };
    };
    return {
      [Symbol.asyncIterator]: () => ({ next }),
      drain: async () => {
        const until = this.#clock.monotonic() + drainMs;
        while (!(await next()).done)
          if (this.#clock.monotonic() > until) throw new ClientGone("it sends without end");
      },
    };
  }

  /** A byte, or a page at most: the kernel takes it. */
  reply(text: string): void {
    this.#socket.write(text);
  }

  /** Never empty. */
  async #next(): Promise<Buffer | undefined> {
    if (this.#rest.length > 0) {
      const rest = this.#rest;
      this.#rest = Buffer.alloc(0);
      return rest;
    }
    const giveUp = this.#clock.after(this.#idleMs, () => this.#socket.destroy());
    try {
      const { value, done } = await this.#chunks.next();
      return done ? undefined : (value as Buffer);
    } catch (error) {
      throw new ClientGone("the connection broke", { cause: error });
    } finally {
      giveUp();
    }
  }
}
