// Worker thread that parses a spreadsheet for `daemon/runtime/sheets/sheet-reader.ts`. It sends a batch of
// rows and waits until the main thread has taken it in, so that the rows are never in memory twice.
import { once } from "node:events";
import { type MessagePort, parentPort, workerData } from "node:worker_threads";
import type { SheetNames, SheetRow } from "./sheet.ts";
import { problemOf, type SheetProblem } from "./sheet-limits.ts";
import { readRowBatches } from "./sheet-parser.ts";

export type SheetMessage = readonly SheetRow[] | SheetProblem | "end" | SheetNames;

const port = parentPort as MessagePort;
const send = (message: SheetMessage): void => port.postMessage(message);

const { bytes, place } = workerData as { readonly bytes: Uint8Array; readonly place: number };

try {
  for await (const batch of readRowBatches(bytes, { place, onSheets: send })) {
    send(batch);
    await once(port, "message");
  }
  send("end");
} catch (error) {
  send(problemOf(error));
}
