// Reads a file of users in a worker thread: its unpacked size is limited there, and the box goes on answering.
import { Worker } from "node:worker_threads";
import type { Clock } from "../clock.ts";
import type { SheetProblem, SheetRow } from "./sheet.ts";

export type FileProblem = SheetProblem | "too-large";

/** A hundred thousand people are some 10 MB. */
const mostBytes = 20 * 1024 * 1024;
const mostRows = 100_000;
const limitMs = 30_000;
const resourceLimits = { maxOldGenerationSizeMb: 512 };

/** Bytes of a list. */
export async function listBytes(file: AsyncIterable<Uint8Array>): Promise<Uint8Array | "too-large"> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of file) {
    bytes += chunk.length;
    if (bytes > mostBytes) return "too-large";
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** Reads a file into rows in a worker thread. `too-large`: it has too many bytes or rows. */
export async function readSheetApart(
  file: AsyncIterable<Uint8Array>,
  clock: Clock,
): Promise<readonly SheetRow[] | FileProblem> {
  const bytes = await listBytes(file);
  if (bytes === "too-large") return bytes;
  const rows = await inThread(bytes, clock);
  return typeof rows !== "string" && rows.length > mostRows ? "too-large" : rows;
}

function inThread(bytes: Uint8Array, clock: Clock): Promise<readonly SheetRow[] | FileProblem> {
  const worker = new Worker(new URL("./sheet-thread.ts", import.meta.url), {
    workerData: bytes,
    resourceLimits,
  });
  return new Promise((resolve) => {
    const stop = clock.after(limitMs, () => void worker.terminate());
    const end = (rows: readonly SheetRow[] | FileProblem): void => {
      stop();
      resolve(rows);
    };
    worker.once("message", end);
    worker.once("error", () => end("too-large")); // out of the memory it may have
    worker.once("exit", () => end("too-large"));
  });
}
