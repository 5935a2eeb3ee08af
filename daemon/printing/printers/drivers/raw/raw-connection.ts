// One raw connection to a printer that may or may not answer. It sends bytes as fast as the printer accepts
// them, and collects its PJL messages in order.
import { connect, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { defined } from "#domain/defined.ts";
import { findWatchedPrint, watchLine } from "#printing/printers/print-watcher.ts";
import type { Clock } from "#runtime/clock.ts";
import { createUnreachableFault, type Fault, printerFault } from "#runtime/faults.ts";
import type { Guard } from "#runtime/outgoing/address-guard.ts";
import { type PjlMessage, PjlReader } from "../pjl/pjl-messages.ts";

export interface PrinterAddress {
  readonly host: string;
  readonly port: number;
  readonly guard?: Guard;
  /** The source port, because some print servers accept only ports below 1024 (RFC 1179 §3.1). */
  readonly localPort?: number;
}

/** A printer waking from sleep takes some seconds. */
export const printerConnectTimeoutMs = 10_000;
/**
 * Limit on the bytes read from a printer; the connection then counts as broken. Reports for 20 000 pages take
 * 1 MB.
 */
const maxReceivedBytes = 16 * 1024 * 1024;

const defaultLingerMs = 5_000;
/** A printer that turns a connection away does so at once, so this only allows for the network. */
const turnAwayMs = 100;

/** Connects to a printer by TCP, within a time limit and the guard's rules. Throws Fault printer-failed. */
export async function openSocket(
  { host, port, guard, localPort }: PrinterAddress,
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
  const timeout = clock.timeout(printerConnectTimeoutMs);
  const combinedSignal = AbortSignal.any([signal, timeout]);
  try {
    await new Promise<void>((resolve, reject) => {
      socket.once("connect", resolve).once("error", reject);
      combinedSignal.addEventListener("abort", () => reject(combinedSignal.reason), { once: true });
      if (combinedSignal.aborted) reject(combinedSignal.reason);
    });
    return socket;
  } catch (error) {
    socket.on("error", () => undefined).destroy();
    findWatchedPrint()?.note({ event: "unreachable" });
    throw createUnreachableFault(`no connection to port ${port}`, error);
  }
}

/** Creates the Fault for a printer that accepts a connection and hangs up before it has got any document. */
export const createTurnedAwayFault = (cause: unknown): Fault =>
  printerFault("the printer hung up at once", "later", "printer-busy", cause);

/** A TCP socket, or a stream that behaves like one. */
export type PrinterStream = Duplex & { resetAndDestroy(): unknown };

/** An open connection to a printer, with the PJL messages received and the times of its last activity. */
export class RawConnection {
  readonly #socket: PrinterStream;
  readonly #clock: Clock;
  readonly #reader = new PjlReader();
  readonly #note = watchLine();
  #messages: PjlMessage[] = [];
  #receivedBytes = 0;
  #wake: () => void = () => undefined;
  readonly openedAt: number;
  /**
   * `takenAt` is when the network last accepted a byte, `receivedAt` when the printer last sent one (monotonic
   * ms).
   */
  takenAt: number;
  receivedAt: number | undefined;
  /** `ended`: the printer closed the connection, or its side of it. `broken`: the connection failed. */
  state: "open" | "ended" | "broken" = "open";
  /** The state in which the connection was when our side was closed; undefined while we can still send. */
  stateAtHalfClose: RawConnection["state"] | undefined;

  constructor(socket: PrinterStream, clock: Clock) {
    this.#socket = socket;
    this.#clock = clock;
    this.openedAt = clock.monotonic();
    this.takenAt = this.openedAt;
    socket.on("data", (bytes: Buffer) => this.#onData(bytes));
    socket.on("end", () => this.#onClosed("ended"));
    socket.on("error", () => this.#onClosed("broken"));
    socket.on("close", () => this.#onClosed("ended"));
  }

  #onData(bytes: Buffer): void {
    this.receivedAt = this.#clock.monotonic();
    this.#receivedBytes += bytes.length;
    if (this.#receivedBytes > maxReceivedBytes) {
      this.#socket.pause();
      this.#onClosed("broken");
    }
    const messages = this.#reader.read(bytes);
    this.#messages.push(...messages);
    for (const received of messages) this.#note({ received });
    if (messages.length === 0) this.#note({ event: "noise" });
    this.#wake();
  }

  #onClosed(state: "ended" | "broken"): void {
    if (this.state === "open") {
      this.state = state;
      this.#note({ event: state });
    }
    this.#wake();
  }

  /** Sends bytes. Resolves once the network has accepted them, and rejects if the connection has closed. */
  async send(bytes: Uint8Array | string): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#socket.write(typeof bytes === "string" ? Buffer.from(bytes, "latin1") : bytes, (error) =>
        error ? reject(error) : resolve(),
      );
    });
    this.takenAt = this.#clock.monotonic();
    this.#note({ sent: typeof bytes === "string" ? bytes : bytes.length });
  }

  /**
   * Throws Fault printer-failed if the printer has hung up, as some do on a second sender. A printer that has
   * only closed its own side still reads. The two differ in that the first resets the line at the next byte.
   */
  async checkNotTurnedAway(): Promise<void> {
    const since = this.state === "open" ? this.openedAt : this.#clock.monotonic();
    const leftMs = since + turnAwayMs - this.#clock.monotonic();
    if (leftMs > 0) await this.#clock.sleep(leftMs);
    await this.send("").catch((error: unknown) => {
      throw createTurnedAwayFault(error);
    });
  }

  /** Returns the messages received since the last call. */
  takeMessages(): readonly PjlMessage[] {
    const messages = this.#messages;
    this.#messages = [];
    return messages;
  }

  /** Waits until a message arrives, the connection closes, `ms` have passed or the signal aborts. */
  async waitForMessage(ms: number, signal: AbortSignal): Promise<void> {
    if (this.#messages.length > 0) return;
    const woken = new AbortController();
    this.#wake = () => woken.abort();
    await this.#clock.sleep(ms, AbortSignal.any([signal, woken.signal])).catch(() => undefined);
    this.#wake = () => undefined;
  }

  /** Tells the printer that nothing more will come, and goes on listening. */
  halfClose(): void {
    this.stateAtHalfClose ??= this.state;
    this.#note({ event: "finished" });
    this.#socket.end();
  }

  /**
   * Closes our side, letting buffered bytes arrive. The socket is destroyed after `lingerMs`, because some
   * printers never close theirs.
   */
  finish(lingerMs = defaultLingerMs): void {
    this.halfClose();
    this.#clock.after(lingerMs, () => this.#socket.destroy());
  }

  /**
   * Resets the connection, discarding undelivered bytes. After a normal close, a canceled document would keep
   * arriving.
   */
  drop(): void {
    this.#note({ event: "dropped" });
    this.#socket.resetAndDestroy();
  }
}
