// Reads HTTP requests from a socket. Node's own server would correct the manners that this printer lacks.
import type { Socket } from "node:net";

export interface Head {
  readonly method: string;
  readonly path: string;
  /** By their names in lower case. */
  readonly headers: Readonly<Record<string, string | undefined>>;
}

/** Thrown when the connection ends before what was expected. */
export class LineClosed extends Error {}

export class HttpReader {
  readonly #socket: Socket;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** Returns the next byte, and leaves it to be read. */
  async peek(): Promise<number> {
    const bytes = await this.#readSome(1);
    this.#socket.unshift(bytes);
    return bytes.readUInt8();
  }

  async readHead(): Promise<Head> {
    const [method = "", path = ""] = (await this.#readLine()).split(" ");
    const headers: Record<string, string> = {};
    for (let line = await this.#readLine(); line !== ""; line = await this.#readLine()) {
      const colon = line.indexOf(":");
      headers[line.slice(0, colon).toLowerCase()] = line.slice(colon + 1).trim();
    }
    return { method, path, headers };
  }

  async *readBody({ headers }: Head): AsyncGenerator<Buffer> {
    if (headers["transfer-encoding"] === undefined)
      return yield* this.#read(Number(headers["content-length"] ?? 0));
    for (let size = 1; size > 0; await this.#readLine()) {
      size = Number.parseInt(await this.#readLine(), 16);
      yield* this.#read(size);
    }
  }

  async *#read(length: number): AsyncGenerator<Buffer> {
    for (let left = length; left > 0; ) {
      const bytes = await this.#readSome(left);
      left -= bytes.length;
      yield bytes;
    }
  }

  async #readLine(): Promise<string> {
    let line = "";
    while (!line.endsWith("\n")) line += (await this.#readSome(1)).toString("latin1");
    return line.trimEnd();
  }

  async #readSome(atMost: number): Promise<Buffer> {
    const socket = this.#socket;
    for (;;) {
      if (socket.destroyed || socket.readableEnded) throw new LineClosed();
      const bytes: Buffer | null = socket.read(Math.min(atMost, socket.readableLength) || 1);
      if (bytes !== null) return bytes;
      await new Promise<void>((resolve) => {
        const wake = (): void => {
          socket.off("readable", wake).off("end", wake).off("close", wake);
          resolve();
        };
        socket.on("readable", wake).on("end", wake).on("close", wake);
      });
    }
  }
}
