// One connection to an LPD print server (RFC 1179). The server acknowledges each message with one byte, where
// 0 means success.
import type { Socket } from "node:net";
import { watchLine } from "#printing/printers/print-watcher.ts";
import type { Clock } from "#runtime/clock.ts";
import { createUnreachableFault, isFault, printerFault } from "#runtime/faults.ts";
import { openSocket, type PrinterAddress } from "../raw/raw-connection.ts";

/** Traditional LPD servers accept connections only from source ports 721 to 731 (RFC 1179 §3.1). */
const reservedSourcePorts = Array.from({ length: 11 }, (_, i) => 721 + i);
/** Size limit of the server's queue status text. */
const maxTextLength = 64 * 1024;

export class LpdClient {
  readonly #socket: Socket;
  readonly #clock: Clock;
  readonly #chunks: AsyncIterator<Buffer>;
  readonly #note = watchLine();
  #rest: Buffer = Buffer.alloc(0);
  /** When the network last accepted a byte (monotonic ms). */
  takenAt: number;

  constructor(socket: Socket, clock: Clock, signal: AbortSignal) {
    this.#socket = socket;
    this.#clock = clock;
    this.takenAt = clock.monotonic();
    // Reset the connection, so that buffered bytes of a canceled document are not delivered.
    signal.addEventListener("abort", () => socket.resetAndDestroy(), { once: true });
    socket.on("error", () => undefined);
    this.#chunks = socket[Symbol.asyncIterator]();
  }

  /**
   * Connects from one of the reserved source ports, or from any port if the system does not allow that.
   * Throws Fault printer-failed.
   */
  static async open(address: PrinterAddress, clock: Clock, signal: AbortSignal): Promise<LpdClient> {
    for (const localPort of reservedSourcePorts) {
      try {
        return new LpdClient(await openSocket({ ...address, localPort }, clock, signal), clock, signal);
      } catch (error) {
        const code = isFault(error) ? (error.cause as NodeJS.ErrnoException | undefined)?.code : undefined;
        if (code === "EACCES") break;
        if (code !== "EADDRINUSE" && code !== "EADDRNOTAVAIL") throw error;
      }
    }
    return new LpdClient(await openSocket(address, clock, signal), clock, signal);
  }

  /** Sends bytes. Resolves once the network has accepted them, and rejects if the connection has closed. */
  async send(bytes: Uint8Array | string): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#socket.write(bytes, (error) =>
        error ? reject(createUnreachableFault("the print server hung up", error)) : resolve(),
      );
    });
    this.takenAt = this.#clock.monotonic();
    if (typeof bytes !== "string") this.#note({ sent: bytes.length });
  }

  /**
   * Waits for a positive acknowledgement. Throws Fault printer-failed on a negative one, or if the connection
   * closes first.
   */
  async expectAck(): Promise<void> {
    const ack = this.#rest[0] ?? (await this.#next())?.[0];
    this.#rest = this.#rest.subarray(1);
    this.#note(ack === undefined ? { event: "ended" } : { received: ack });
    if (ack === undefined)
      throw createUnreachableFault("the print server closed the connection without an answer");
    if (ack !== 0) throw printerFault(`the print server refused (${ack})`, "later", "printer-refuses");
  }

  /** Reads text until the server closes the connection. */
  async text(): Promise<string> {
    let text = "";
    for (let part = await this.#next(); part && text.length < maxTextLength; part = await this.#next())
      text += part.toString("latin1");
    return text;
  }

  async #next(): Promise<Buffer | undefined> {
    try {
      const { value, done } = await this.#chunks.next();
      this.#rest = done ? Buffer.alloc(0) : (value as Buffer);
      return done ? undefined : (value as Buffer);
    } catch (error) {
      this.#note({ event: "broken" });
      throw createUnreachableFault("the connection to the print server broke", error);
    }
  }

  end(): void {
    this.#socket.end();
    this.#socket.destroySoon();
  }
}
