// One connection to a printer that may or may not answer: bytes out as fast as it takes them, its answers in the order they came.
import { connect, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { defined } from "../../../domain/defined.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { unreachable } from "../../../runtime/faults.ts";
import type { Guard } from "../../../runtime/outgoing/guard.ts";
import { type PjlAnswer, PjlReader } from "./pjl-answers.ts";

export interface Address {
  readonly host: string;
  readonly port: number;
  readonly guard?: Guard;
  /** Some print servers listen only to ports below 1024 (RFC 1179 §3.1). */
  readonly localPort?: number;
}

/** A printer waking from sleep takes some seconds. */
export const connectMs = 10_000;
/** A job of 20 000 pages is told in 1 MB. A printer that says more is no longer listened to. */
const mostHeardBytes = 16 * 1024 * 1024;

const usualLingerMs = 5_000;

/** Connects to a printer by TCP, within a time limit and the guard's rules. Throws Fault printer-failed. */
export async function openSocket(
  { host, port, guard, localPort }: Address,
  clock: Clock,
  signal: AbortSignal,
): Promise<Socket> {
  const socket = connect({
    host,
    port,
    noDelay: true,
    allowHalfOpen: true,
    blockList: guard?.at(port),
    ...defined({ localPort }),
  });
  const late = clock.timeout(connectMs);
  const either = AbortSignal.any([signal, late]);
  try {
    await new Promise<void>((resolve, reject) => {
      socket.once("connect", resolve).once("error", reject);
      either.addEventListener("abort", () => reject(either.reason), { once: true });
      if (either.aborted) reject(either.reason);
    });
    return socket;
  } catch (error) {
    socket.on("error", () => undefined).destroy();
    throw unreachable(`no connection to port ${port}`, error);
  }
}

/** A TCP socket, or what behaves as one. */
export type Connection = Duplex & { resetAndDestroy(): unknown };

/** An open connection to a printer, with the PJL answers that it sent and the times of its last activity. */
export class RawConnection {
  readonly #socket: Connection;
  readonly #clock: Clock;
  readonly #reader = new PjlReader();
  #heard: PjlAnswer[] = [];
  #heardBytes = 0;
  #wake: () => void = () => undefined;
  readonly openedAt: number;
  /** Time at which the network last took a byte, and at which the printer last sent one (monotonic ms). */
  takenAt: number;
  heardAt: number | undefined;
  /** `ended`: the printer has closed its side, or all of it; `broken`: without a word. */
  state: "open" | "ended" | "broken" = "open";

  constructor(socket: Connection, clock: Clock) {
    this.#socket = socket;
    this.#clock = clock;
    this.openedAt = clock.monotonic();
    this.takenAt = this.openedAt;
    socket.on("data", (bytes: Buffer) => this.#hear(bytes));
    socket.on("end", () => this.#over("ended"));
    socket.on("error", () => this.#over("broken"));
    socket.on("close", () => this.#over("ended"));
  }

  #hear(bytes: Buffer): void {
    this.heardAt = this.#clock.monotonic();
    this.#heardBytes += bytes.length;
    if (this.#heardBytes > mostHeardBytes) {
      this.#socket.pause();
      this.#over("broken");
    }
    this.#heard.push(...this.#reader.read(bytes));
    this.#wake();
  }

  #over(state: "ended" | "broken"): void {
    if (this.state === "open") this.state = state;
    this.#wake();
  }

  /** Resolves once the network has taken it; rejects when the connection is over. */
  async send(bytes: Uint8Array | string): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#socket.write(typeof bytes === "string" ? Buffer.from(bytes, "latin1") : bytes, (error) =>
        error ? reject(error) : resolve(),
      );
    });
    this.takenAt = this.#clock.monotonic();
  }

  /** Answers since the last call. */
  takeMessages(): readonly PjlAnswer[] {
    const heard = this.#heard;
    this.#heard = [];
    return heard;
  }

  /** Until something is heard, the connection is over, `ms` have passed or the signal aborts. */
  async waitForMessage(ms: number, signal: AbortSignal): Promise<void> {
    if (this.#heard.length > 0) return;
    const woken = new AbortController();
    this.#wake = () => woken.abort();
    await this.#clock.sleep(ms, AbortSignal.any([signal, woken.signal])).catch(() => undefined);
    this.#wake = () => undefined;
  }

  /** Nothing more will be said; what is on its way arrives. Some printers never close their side. */
  finish(lingerMs = usualLingerMs): void {
    this.#socket.end();
    this.#clock.after(lingerMs, () => this.#socket.destroy());
  }

  /** Drops what the network has not delivered yet: closed the usual way, a canceled document would go on arriving. */
  drop(): void {
    this.#socket.resetAndDestroy();
  }
}
