// A character device as a connection: Linux shows a USB printer as a file that is read and written. It is opened without waiting, and asked
// again: Node watches no character devices, and a call that waits for paper would hold one of the few threads that all files share.
import { constants, type FileHandle, open } from "node:fs/promises";
import { Duplex } from "node:stream";
import type { Clock } from "../../../runtime/clock.ts";
import { Fault, unreachable } from "../../../runtime/faults.ts";
import { connectMs } from "./raw-wire.ts";

/** Interval at which a printer is read, and the longest time for which one that takes nothing is left alone. */
const pauseMs = 50;
/** The driver hands over 8 kB at a time (usblp), which takes a printer a fraction of this. */
const shortestPauseMs = 1;
const mostReadBytes = 8 * 1024;

const codeOf = (error: unknown): string | undefined => (error as NodeJS.ErrnoException).code;

/** Opens a character device for reading and writing, within a time limit. Throws Fault printer-failed. */
export async function openDevice(file: string, clock: Clock, signal: AbortSignal): Promise<DeviceLine> {
  const either = AbortSignal.any([signal, clock.timeout(connectMs)]);
  for (;;) {
    try {
      const handle = await open(file, constants.O_RDWR | constants.O_NONBLOCK | constants.O_NOCTTY);
      if ((await handle.stat()).isCharacterDevice()) return new DeviceLine(handle, clock);
      await handle.close();
      throw unreachable(`${file} is no device`);
    } catch (error) {
      // One process opens it at a time; the former one is about to close it.
      if (codeOf(error) !== "EBUSY")
        throw error instanceof Fault ? error : unreachable(`${file} cannot be opened`, error);
      if (either.aborted)
        throw new Fault("printer-failed", `another program has ${file}`, {
          retry: "later",
          trouble: "printer-busy",
        });
    }
    await clock.sleep(pauseMs, either).catch(() => undefined);
  }
}

/** A duplex stream over a character device, which it polls. */
export class DeviceLine extends Duplex {
  readonly #handle: FileHandle;
  readonly #clock: Clock;

  constructor(handle: FileHandle, clock: Clock) {
    super();
    this.#handle = handle;
    this.#clock = clock;
  }

  override _read(): void {
    this.#hear().then(
      (bytes) => bytes && this.push(bytes),
      (error: Error) => this.destroy(error),
    );
  }

  /** undefined: nothing more will be heard. */
  async #hear(): Promise<Uint8Array | undefined> {
    while (!this.destroyed) {
      try {
        const { bytesRead, buffer } = await this.#handle.read(
          Buffer.allocUnsafe(mostReadBytes),
          0,
          mostReadBytes,
          null,
        );
        if (bytesRead > 0) return buffer.subarray(0, bytesRead);
        // An empty packet, or a line that hung up: that one takes nothing either.
        await this.#offer(buffer, 0, 0);
      } catch (error) {
        if (codeOf(error) === "EINVAL") return undefined; // a cable or printer of one direction
        if (codeOf(error) !== "EAGAIN") throw error;
      }
      await this.#clock.sleep(pauseMs);
    }
    return undefined;
  }

  override _write(bytes: Buffer, _: BufferEncoding, done: (error?: Error) => void): void {
    this.#say(bytes).then(() => done(), done);
  }

  /** Until the printer has it: closing the device throws away what is still on its way. */
  async #say(bytes: Uint8Array): Promise<void> {
    let at = 0;
    let pause = shortestPauseMs;
    for (;;) {
      if (this.destroyed) throw unreachable("closed before everything was taken");
      const taken = await this.#offer(bytes, at, bytes.length - at);
      // Nothing at all is taken only once everything before it was.
      if (taken === 0 && at === bytes.length) return;
      if (taken) {
        at = at + taken;
        pause = shortestPauseMs;
      } else {
        await this.#clock.sleep(pause);
        pause = Math.min(2 * pause, pauseMs);
      }
    }
  }

  /** undefined: not now. */
  async #offer(bytes: Uint8Array, at: number, length: number): Promise<number | undefined> {
    try {
      return (await this.#handle.write(bytes, at, length, null)).bytesWritten;
    } catch (error) {
      if (codeOf(error) !== "EAGAIN") throw error;
      return undefined;
    }
  }

  /** A printer never closes its side of a cable. */
  override _final(done: () => void): void {
    done();
    this.destroy();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#handle.close().then(
      () => done(error),
      () => done(error),
    );
  }

  resetAndDestroy(): void {
    this.destroy();
  }
}
