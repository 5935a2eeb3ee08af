// The serial connection to a Qibixx MDB adapter: sends commands, and waits for the reply lines.
import type { Ports, SerialLine, Timers } from "#devices/driver-interface.ts";
import { DeviceFault } from "#devices/faults.ts";
import { emptyLineBuffer, splitAdapterLines } from "./codec.ts";

/** The adapter is on USB, where the baud rate does not matter. */
const lineSettings = { baudRate: 115_200, dataBits: 8, parity: "none", stopBits: 1 } as const;

/** Timeout for replies from the adapter itself, which normally come at once. */
export const adapterReplyMs = 2_000;

export class MdbAdapter<Line> {
  /** Called with each line that the adapter sends, before the line is passed to any pending `next` call. */
  onLine: (line: Line) => void = () => undefined;
  isClosed = false;
  readonly #timers: Timers;
  /** Pending `next` calls. Each is called with undefined when the connection closes. */
  readonly #waiters = new Set<(line: Line | undefined) => void>();
  #serial: SerialLine | undefined;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  async open(port: Ports["serial"], parse: (text: string) => Line | undefined): Promise<void> {
    let buffer = emptyLineBuffer;
    this.#serial = await port.open(lineSettings, (bytes) => {
      const split = splitAdapterLines(buffer, bytes);
      buffer = split.line;
      for (const line of split.lines.map(parse)) {
        if (line === undefined || this.isClosed) continue;
        this.onLine(line);
        for (const waiter of [...this.#waiters]) waiter(line);
      }
    });
  }

  async send(command: string): Promise<void> {
    if (!this.#serial || this.isClosed) throw new DeviceFault("gone", "closed");
    await this.#serial.write(Uint8Array.from(Buffer.from(`${command}\r\n`)));
  }

  /** Resolves to the next line that matches, or to undefined on timeout, abort or close. */
  next(matches: (line: Line) => boolean, ms: number, signal?: AbortSignal): Promise<Line | undefined> {
    if (signal?.aborted || this.isClosed) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      const waiter = (line?: Line): void => {
        if (line !== undefined && !matches(line)) return;
        cancel();
        signal?.removeEventListener("abort", giveUp);
        this.#waiters.delete(waiter);
        resolve(line);
      };
      const giveUp = (): void => waiter();
      const cancel = this.#timers.after(ms, giveUp);
      signal?.addEventListener("abort", giveUp);
      this.#waiters.add(waiter);
    });
  }

  /** Sends a command, and resolves to the first line after it that matches. */
  async request(
    command: string,
    matches: (line: Line) => boolean,
    ms = adapterReplyMs,
  ): Promise<Line | undefined> {
    const reply = this.next(matches, ms);
    await this.send(command);
    return reply;
  }

  async close(): Promise<void> {
    this.isClosed = true;
    for (const waiter of [...this.#waiters]) waiter(undefined);
    await this.#serial?.close();
  }
}
