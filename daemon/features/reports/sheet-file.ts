// Writes a CSV or XLSX file while its rows are read, so that it has no size limit.
import { Readable } from "node:stream";
import type { FileAnswer } from "#http/handler.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { Language } from "#words/say.ts";
import { formatCsvHeader, formatCsvRows } from "./csv.ts";
import { reportMediaTypes } from "./files.ts";
import type { Sheet, SheetRow } from "./table.ts";
import { XlsxFile } from "./xlsx.ts";

export interface SheetChoice {
  readonly as: "csv" | "xlsx";
  readonly language: Language;
}

type Rows = AsyncIterable<SheetRow> | Iterable<SheetRow>;

/** Rows that are written before yielding to other requests. */
const rowsPerBatch = 100;

async function* renderChunks(
  sheet: Sheet,
  rows: Rows,
  { as, language }: SheetChoice,
): AsyncGenerator<Uint8Array> {
  const xlsx = as === "xlsx" ? new XlsxFile(sheet) : undefined;
  const render = (some: readonly SheetRow[]) =>
    xlsx ? xlsx.add(some) : formatCsvRows(sheet, some, language);
  if (!xlsx) yield formatCsvHeader(sheet, language);
  const batch: SheetRow[] = [];
  for await (const row of rows) {
    if (batch.push(row) < rowsPerBatch) continue;
    yield render(batch.splice(0));
    await yieldToEventLoop();
  }
  yield render(batch);
  if (xlsx) yield xlsx.end();
}

/** `name` has no extension. */
export const streamSheet = (name: string, sheet: Sheet, rows: Rows, choice: SheetChoice): FileAnswer => ({
  name: `${name}.${choice.as}`,
  type: reportMediaTypes[choice.as],
  body: Readable.from(renderChunks(sheet, rows, choice), { objectMode: false }),
});
