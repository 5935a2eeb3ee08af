// Wraps a USB printer's character device as a stream. It is opened non-blocking and polled, because Node
// cannot watch character devices, and a blocking write that waits for paper would tie up one of the few
// threads shared by all file I/O.
import { constants, type FileHandle, open } from "node:fs/promises";
import { Duplex } from "node:stream";
import type { Clock } from "#runtime/clock.ts";
import { createUnreachableFault, Fault, printerFault } from "#runtime/faults.ts";
import { printerConnectTimeoutMs } from "../raw/raw-connection.ts";

/** The interval between reads, and the longest pause between attempts to write. */
const pauseMs = 50;
/**
 * The first pause before retrying a write that the USB device was not ready for. Linux's usblp driver takes 8
 * kB at a time, and a printer reads that much in less time than this pause.
 */
const minPauseMs = 1;
const maxReadBytes = 8 * 1024;

const codeOf = (error: unknown): string | undefined => (error as NodeJS.ErrnoException).code;

/** Opens a character device for reading and writing, within a time limit. Throws Fault printer-failed. */
export async function openDevice(file: string, clock: Clock, signal: AbortSignal): Promise<DeviceStream> {
  const combinedSignal = AbortSignal.any([signal, clock.timeout(printerConnectTimeoutMs)]);
  for (;;) {
    try {
      const handle = await open(file, constants.O_RDWR | constants.O_NONBLOCK | constants.O_NOCTTY);
      if ((await handle.stat()).isCharacterDevice()) return new DeviceStream(handle, clock);
      await handle.close();
      throw createUnreachableFault(`${file} is no device`);
    } catch (error) {
      // Only one process can have the device open, so on EBUSY wait for the previous one to close it.
      if (codeOf(error) !== "EBUSY")
        throw error instanceof Fault ? error : createUnreachableFault(`${file} cannot be opened`, error);
      if (combinedSignal.aborted) throw printerFault(`another program has ${file}`, "later", "printer-busy");
    }
    await clock.sleep(pauseMs, combinedSignal).catch(() => undefined);
  }
}

/** A duplex stream over a character device, which it polls. */
export class DeviceStream extends Duplex {
  readonly #handle: FileHandle;
  readonly #clock: Clock;

  constructor(handle: FileHandle, clock: Clock) {
    super();
    this.#handle = handle;
    this.#clock = clock;
  }

  override _read(): void {
    this.#readNext().then(
      (bytes) => bytes && this.push(bytes),
      (error: Error) => this.destroy(error),
    );
  }

  /** Polls until the printer sends something. Returns undefined if it never will. */
  async #readNext(): Promise<Uint8Array | undefined> {
    while (!this.destroyed) {
      try {
        const { bytesRead, buffer } = await this.#handle.read(
          Buffer.allocUnsafe(maxReadBytes),
          0,
          maxReadBytes,
          null,
        );
        if (bytesRead > 0) return buffer.subarray(0, bytesRead);
        // A read of zero bytes means either an empty USB packet or a disconnect. Writing zero bytes tells
        // them apart, because that write fails only after a disconnect.
        await this.#tryWrite(buffer, 0, 0);
      } catch (error) {
        if (codeOf(error) === "EINVAL") return undefined; // the cable or printer is one-way
        if (codeOf(error) !== "EAGAIN") throw error;
      }
      await this.#clock.sleep(pauseMs);
    }
    return undefined;
  }

  override _write(bytes: Buffer, _: BufferEncoding, done: (error?: Error) => void): void {
    this.#writeAll(bytes).then(() => done(), done);
  }

  /**
   * Writes the bytes and waits until the printer has them, because closing the device discards anything still
   * buffered.
   */
  async #writeAll(bytes: Uint8Array): Promise<void> {
    let at = 0;
    let pause = minPauseMs;
    for (;;) {
      if (this.destroyed) throw createUnreachableFault("closed before everything was taken");
      const written = await this.#tryWrite(bytes, at, bytes.length - at);
      // An empty write succeeds only once all earlier bytes have been delivered.
      if (written === 0 && at === bytes.length) return;
      if (written) {
        at = at + written;
        pause = minPauseMs;
      } else {
        await this.#clock.sleep(pause);
        pause = Math.min(2 * pause, pauseMs);
      }
    }
  }

  /** Tries one non-blocking write. Returns the bytes written, or undefined if the device is not ready. */
  async #tryWrite(bytes: Uint8Array, at: number, length: number): Promise<number | undefined> {
    try {
      return (await this.#handle.write(bytes, at, length, null)).bytesWritten;
    } catch (error) {
      if (codeOf(error) !== "EAGAIN") throw error;
      return undefined;
    }
  }

  /** Close at once, because a USB printer never closes its side. */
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
