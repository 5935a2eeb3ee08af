// Worker thread that parses a spreadsheet for `daemon/runtime/sheets/sheet-reader.ts`.
import { parentPort, workerData } from "node:worker_threads";
import { readSheetRows } from "./sheet.ts";

parentPort?.postMessage(await readSheetRows(workerData as Uint8Array));
