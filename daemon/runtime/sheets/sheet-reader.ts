// Parses an uploaded spreadsheet in a worker thread, which limits its memory use and keeps the box
// responsive.
import { Worker } from "node:worker_threads";
import type { Clock } from "../clock.ts";
import type { SheetProblem, SheetRow } from "./sheet.ts";

export type FileProblem = SheetProblem | "too-large";

/** The upload limit. A list of 100,000 users is about 10 MB. */
const maxBytes = 20 * 1024 * 1024;
const maxRows = 100_000;
const timeoutMs = 30_000;
const resourceLimits = { maxOldGenerationSizeMb: 512 };

/** Collects an upload into memory, up to the size limit. */
export async function readUploadBytes(file: AsyncIterable<Uint8Array>): Promise<Uint8Array | "too-large"> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of file) {
    bytes += chunk.length;
    if (bytes > maxBytes) return "too-large";
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** Parses a file into rows in a worker thread. Returns "too-large" if it has too many bytes or rows. */
export async function readSheetInWorker(
  file: AsyncIterable<Uint8Array>,
  clock: Clock,
): Promise<readonly SheetRow[] | FileProblem> {
  const bytes = await readUploadBytes(file);
  if (bytes === "too-large") return bytes;
  const rows = await parseInWorker(bytes, clock);
  return typeof rows !== "string" && rows.length > maxRows ? "too-large" : rows;
}

function parseInWorker(bytes: Uint8Array, clock: Clock): Promise<readonly SheetRow[] | FileProblem> {
  const worker = new Worker(new URL("./sheet-thread.ts", import.meta.url), {
    workerData: bytes,
    resourceLimits,
  });
  return new Promise((resolve) => {
    const stop = clock.after(timeoutMs, () => void worker.terminate());
    const end = (rows: readonly SheetRow[] | FileProblem): void => {
      stop();
      resolve(rows);
    };
    worker.once("message", end);
    worker.once("error", () => end("too-large")); // the worker exceeded its memory limit
    worker.once("exit", () => end("too-large"));
  });
}
