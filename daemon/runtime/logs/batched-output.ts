// Reads the output of a program that writes many small pieces. Ghostscript writes each line of a raster by itself,
// and waking the daemon for each would cost half as much as rendering it.
import { execFile } from "node:child_process";
import { closeSync, constants, openSync, rmSync } from "node:fs";
import { Socket } from "node:net";
import type { Readable } from "node:stream";
import { promisify } from "node:util";
import { systemClock } from "../clock.ts";
import { systemRandom } from "../random.ts";
import { scratchFolder } from "../sandbox.ts";

/** After a larger piece the program writes so fast that it would fill the pipe's 64 KiB during a pause. */
const batchBytes = 16 * 1024;
/** The pause between two reads. It is short, because the program stops once the pipe is full. */
const gatherMs = 1;

export interface Pipe {
  /** The file descriptor to pass as the program's stdout. Close it after the start, or `output` never ends. */
  readonly writeEnd: number;
  /** What the program writes. The stream does not read ahead, so small pieces can gather in the pipe. */
  readonly output: Readable;
}

/**
 * Makes a real pipe, with `mkfifo` because Node has no call for one. The "pipe" of `spawn` is a socket, which
 * fills sooner and slows Ghostscript by a tenth.
 */
export async function openPipe(directory = scratchFolder): Promise<Pipe> {
  const path = `${directory}/quoin-pipe-${Buffer.from(systemRandom.bytes(8)).toString("hex")}`;
  await promisify(execFile)("mkfifo", ["-m", "600", path], { env: { PATH: "/usr/bin:/bin" } });
  let readEnd: number | undefined;
  try {
    readEnd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    const options = { fd: readEnd, writable: false, readableHighWaterMark: 0 };
    return { writeEnd: openSync(path, constants.O_WRONLY), output: new Socket(options) };
  } catch (error) {
    if (readEnd !== undefined) closeSync(readEnd);
    throw error;
  } finally {
    rmSync(path, { force: true });
  }
}

/** Yields the output of such a program, and after a small piece lets more gather in the kernel. */
export async function* readInBatches(output: Readable): AsyncGenerator<Uint8Array> {
  for await (const chunk of output) {
    const gathered = chunk.length < batchBytes && systemClock.sleep(gatherMs);
    yield chunk;
    await gathered;
  }
}
