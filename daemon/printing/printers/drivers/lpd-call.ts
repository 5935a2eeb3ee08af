// One connection to a print server that speaks LPD (RFC 1179): everything sent is answered with one byte, 0 for yes.
import type { Socket } from "node:net";
import type { Clock } from "../../../runtime/clock.ts";
import { Fault, isFault, unreachable } from "../../../runtime/faults.ts";
import { type Address, openSocket } from "./raw-wire.ts";

/** Servers of the old school listen only to these (§3.1: 721 to 731). */
const trustedPorts = Array.from({ length: 11 }, (_, i) => 721 + i);
/** A queue in words; more is no answer to a short question. */
const longestText = 64 * 1024;

export class LpdCall {
  readonly #socket: Socket;
  readonly #clock: Clock;
  readonly #answers: AsyncIterator<Buffer>;
  #rest: Buffer = Buffer.alloc(0);
  /** Time at which the network last took a byte (monotonic ms). */
  takenAt: number;

  constructor(socket: Socket, clock: Clock, signal: AbortSignal) {
    this.#socket = socket;
    this.#clock = clock;
    this.takenAt = clock.monotonic();
    // A canceled document must not go on arriving.
    signal.addEventListener("abort", () => socket.resetAndDestroy(), { once: true });
    socket.on("error", () => undefined);
    this.#answers = socket[Symbol.asyncIterator]();
  }

  /** Connects, from a trusted port where the system lets us have one. Throws Fault printer-failed. */
  static async open(address: Address, clock: Clock, signal: AbortSignal): Promise<LpdCall> {
    for (const localPort of trustedPorts) {
      try {
        return new LpdCall(await openSocket({ ...address, localPort }, clock, signal), clock, signal);
      } catch (error) {
        const code = isFault(error) ? (error.cause as NodeJS.ErrnoException | undefined)?.code : undefined;
        if (code === "EACCES") break;
        if (code !== "EADDRINUSE" && code !== "EADDRNOTAVAIL") throw error;
      }
    }
    return new LpdCall(await openSocket(address, clock, signal), clock, signal);
  }

  /** Resolves once the network has taken it; rejects when the connection is over. */
  async send(bytes: Uint8Array | string): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#socket.write(bytes, (error) =>
        error ? reject(unreachable("the print server hung up", error)) : resolve(),
      );
    });
    this.takenAt = this.#clock.monotonic();
  }

  /** Throws Fault printer-failed for a no, and for silence that ends with the connection. */
  async expectAck(): Promise<void> {
    const answer = this.#rest[0] ?? (await this.#next())?.[0];
    this.#rest = this.#rest.subarray(1);
    if (answer === undefined) throw unreachable("the print server closed the connection without an answer");
    if (answer !== 0)
      throw new Fault("printer-failed", `the print server refused (${answer})`, {
        retry: "later",
        trouble: "printer-refuses",
      });
  }

  /** Everything until the server closes. */
  async text(): Promise<string> {
    let text = "";
    for (let part = await this.#next(); part && text.length < longestText; part = await this.#next())
      text += part.toString("latin1");
    return text;
  }

  async #next(): Promise<Buffer | undefined> {
    try {
      const { value, done } = await this.#answers.next();
      this.#rest = done ? Buffer.alloc(0) : (value as Buffer);
      return done ? undefined : (value as Buffer);
    } catch (error) {
      throw unreachable("the connection to the print server broke", error);
    }
  }

  end(): void {
    this.#socket.end();
    this.#socket.destroySoon();
  }
}
