// Parses an uploaded spreadsheet in a worker thread, which limits its memory use and keeps the box
// responsive.
import { on } from "node:events";
import { Worker } from "node:worker_threads";
import { badInput, type Refusal } from "#domain/refusal.ts";
import type { Clock } from "../clock.ts";
import { yieldToEventLoop } from "../event-loop.ts";
import { holdHeapGrowth } from "../memory.ts";
import { memoryQueue } from "../memory-queue.ts";
import {
  collectRows,
  isWorkbook,
  type ListFile,
  type SheetChoice,
  type SheetNames,
  type SheetRow,
} from "./sheet.ts";
import { maxUploadBytes, type SheetProblem, SheetRefused } from "./sheet-limits.ts";
import type { SheetMessage } from "./sheet-thread.ts";

type Upload = AsyncIterable<Uint8Array> | readonly Uint8Array[];

const timeoutMs = 60_000;
/** The thread holds one slice of the file and its rows at a time. */
const resourceLimits = { maxOldGenerationSizeMb: 48, maxYoungGenerationSizeMb: 6 };

/** Ends when the last worker has ended. Files are read one after the other, so their memory never adds up. */
let lastWorker: Promise<unknown> = Promise.resolve();

/** Collects an upload into memory of its own, up to the size limit. */
export async function readUploadBytes(file: Upload): Promise<Uint8Array<ArrayBuffer> | "too-large"> {
  // Pages that are never written take no memory, and each chunk can be freed as soon as it is copied.
  const bytes = Buffer.alloc(maxUploadBytes);
  let length = 0;
  for await (const chunk of file) {
    if (length + chunk.length > maxUploadBytes) return "too-large";
    bytes.set(chunk, length);
    length += chunk.length;
  }
  return bytes.subarray(0, length);
}

/** Reads the first sheet with content of an uploaded list, or refuses the file. */
export async function openList(file: Upload, clock: Clock): Promise<ListFile | Refusal> {
  const found = await findSheet(file, clock);
  return typeof found === "string" ? badInput("file", `list-${found}`) : found;
}

interface SheetSearch {
  /** The operator's choice, from 1. */
  readonly sheet?: number | undefined;
  /** Says how likely the rows are to be the list, since a workbook may begin with a cover sheet. */
  readonly rate?: (rows: readonly SheetRow[]) => number;
}

/** The rating that ends the search. */
export const certainSheet = Number.POSITIVE_INFINITY;
const maxSearchedSheets = 5;

/** Reads the chosen sheet, or else the one that is rated best. */
export async function findSheet(
  file: Upload,
  clock: Clock,
  { sheet: chosen, rate = () => certainSheet }: SheetSearch = {},
): Promise<ListFile | SheetProblem> {
  const bytes = await readUploadBytes(file);
  if (bytes === "too-large") return bytes;
  let names: SheetNames = { sheets: [], hiddenSheets: [] };
  const read = (sheet: number): Promise<readonly SheetRow[] | SheetProblem> =>
    readSheetInWorker([bytes], clock, { place: sheet - 1, onSheets: (found) => (names = found) });
  let sheet = chosen ?? 1;
  let rows = await read(sheet);
  const last = chosen === undefined ? Math.min(names.sheets.length, maxSearchedSheets) : 0;
  let best = rows === "empty" ? 0 : last > 1 && typeof rows !== "string" ? rate(rows) : certainSheet;
  for (let next = 2; next <= last && best < certainSheet; next++) {
    const other = await read(next);
    const rating = typeof other === "string" ? 0 : rate(other);
    if (rating > best) [rows, sheet, best] = [other, next, rating];
  }
  return typeof rows === "string" ? rows : { ...names, sheet, rows };
}

/** Parses a file into rows in a worker thread, or returns why it is not read. */
export async function readSheetInWorker(
  file: Upload,
  clock: Clock,
  choice: SheetChoice = {},
): Promise<readonly SheetRow[] | SheetProblem> {
  const bytes = await readUploadBytes(file);
  if (bytes === "too-large") return bytes;
  const rows = lastWorker.then(() => collectRows(receiveBatches(bytes, clock, choice), isWorkbook(bytes)));
  lastWorker = rows.then(
    () => undefined,
    () => undefined,
  );
  return rows;
}

/** Hands the file over to a new thread, and yields the rows that it sends. */
async function* receiveBatches(
  bytes: Uint8Array<ArrayBuffer>,
  clock: Clock,
  { place = 0, onSheets }: SheetChoice,
): AsyncGenerator<readonly SheetRow[]> {
  const endTurn = await memoryQueue.takeForThread();
  const worker = new Worker(new URL("./sheet-thread.ts", import.meta.url), {
    workerData: { bytes, place },
    transferList: [bytes.buffer],
    resourceLimits,
  });
  worker.once("exit", endTurn);
  // A thread that exceeds its memory limit reports an error and exits.
  worker.on("error", () => undefined);
  const stop = clock.after(timeoutMs, () => void worker.terminate());
  const release = holdHeapGrowth();
  const messages = on(worker, "message", { close: ["exit"] }) as AsyncIterator<[SheetMessage], undefined>;
  try {
    for (;;) {
      const next = await messages.next().catch(() => undefined);
      const message = next?.value?.[0] ?? "too-much";
      if (message === "end") return;
      if (typeof message === "string") throw new SheetRefused(message);
      if ("sheets" in message) {
        onSheets?.(message);
        continue;
      }
      worker.postMessage("next");
      yield message;
      await yieldToEventLoop();
    }
  } finally {
    stop();
    release();
    await worker.terminate();
  }
}
