// The worker thread of `daemon/features/reports/files.ts`.
import { reportProgress, requestBatch, sendFile } from "../../runtime/file-threads/worker.ts";
import { workerData } from "node:worker_threads";
import { csvHead, csvRows } from "./csv.ts";
import type { ReportFileOrder } from "./files.ts";
import type { ReportTableRow } from "./table.ts";
import { XlsxFile } from "./xlsx.ts";

/** Rows of the table, in pages: those after the first are asked for. */
async function* pagesOf({ table }: ReportFileOrder): AsyncGenerator<readonly ReportTableRow[]> {
  for (let rows: readonly ReportTableRow[] | undefined = table.rows; rows; ) {
    yield rows;
    rows = await requestBatch<readonly ReportTableRow[]>();
  }
}

async function* partsOf(order: ReportFileOrder): AsyncGenerator<Uint8Array> {
  const { table, as, language, site } = order;
  const count = table.rows.length + (table.left ?? 0);
  let done = 0;
  const told = (rows: readonly ReportTableRow[]): void =>
    reportProgress(Math.min(1, (done += rows.length) / Math.max(1, count)));
  if (as === "csv") {
    yield csvHead(table, language);
    for await (const rows of pagesOf(order)) {
      yield csvRows(table, rows, language);
      told(rows);
    }
    yield csvRows(table, [table.total], language);
  } else if (as === "xlsx") {
    const file = new XlsxFile(table);
    for await (const rows of pagesOf(order)) {
      yield file.add(rows);
      told(rows);
    }
    yield file.end();
  } else {
    const all: ReportTableRow[] = [];
    for await (const rows of pagesOf(order)) all.push(...rows);
    yield await (await import("./pdf.ts")).pdfOf({ ...table, rows: all }, language, site);
  }
}

await sendFile(partsOf(workerData));
