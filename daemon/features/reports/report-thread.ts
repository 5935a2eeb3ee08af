// Worker thread that renders report files for `daemon/features/reports/files.ts`.

import { workerData } from "node:worker_threads";
import { reportProgress, requestBatch, sendFile } from "#runtime/file-threads/worker.ts";
import { formatCsvHeader, formatCsvRows } from "./csv.ts";
import type { ReportFileRequest, StatementsFileRequest } from "./files.ts";
import type { ReportTableRow } from "./table.ts";
import { XlsxFile } from "./xlsx.ts";

/** Yields the table's rows in batches. Each batch after the first is requested from the main thread. */
async function* readRowBatches({ table }: ReportFileRequest): AsyncGenerator<readonly ReportTableRow[]> {
  for (let rows: readonly ReportTableRow[] | undefined = table.rows; rows;) {
    yield rows;
    rows = await requestBatch<readonly ReportTableRow[]>();
  }
}

async function* renderChunks(request: ReportFileRequest | StatementsFileRequest): AsyncGenerator<Uint8Array> {
  const letterhead = { ...request.letterhead, name: request.site };
  if ("statements" in request) {
    yield* (await import("./pdf.ts")).renderStatementsPdf(request, letterhead);
    return;
  }
  const { table, as, language } = request;
  const count = table.rows.length + (table.left ?? 0);
  let done = 0;
  const countRows = (rows: readonly ReportTableRow[]): void =>
    reportProgress(Math.min(1, (done += rows.length) / Math.max(1, count)));
  if (as === "csv") {
    yield formatCsvHeader(table, language);
    for await (const rows of readRowBatches(request)) {
      yield formatCsvRows(table, rows, language);
      countRows(rows);
    }
    yield formatCsvRows(table, [table.total], language);
  } else if (as === "xlsx") {
    const file = new XlsxFile(table);
    for await (const rows of readRowBatches(request)) {
      yield file.add(rows);
      countRows(rows);
    }
    yield file.end();
  } else {
    const all: ReportTableRow[] = [];
    for await (const rows of readRowBatches(request)) all.push(...rows);
    yield* (await import("./pdf.ts")).renderReportPdf({ ...table, rows: all }, language, letterhead);
  }
}

await sendFile(renderChunks(workerData));
