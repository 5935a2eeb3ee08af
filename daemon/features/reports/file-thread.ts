// The worker thread of `daemon/features/reports/files.ts`.
import { once } from "node:events";
import { type MessagePort, parentPort, workerData } from "node:worker_threads";
import { csvHead, csvRows } from "./csv.ts";
import type { FileNews, ReportFileOrder } from "./files.ts";
import type { ReportTableRow } from "./table.ts";
import type { PaperOrder } from "../privacy/papers/paper-pdf.ts";
import type { VoucherSheetOrder } from "../vouchers/vouchers-pdf.ts";
import { XlsxFile } from "./xlsx.ts";

const port = parentPort as MessagePort;
const tell = (news: FileNews): void => port.postMessage(news);

/** Rows of the table, in pages: those after the first are asked for. */
async function* pagesOf({ table }: ReportFileOrder): AsyncGenerator<readonly ReportTableRow[]> {
  for (let rows: readonly ReportTableRow[] | undefined = table.rows; rows; ) {
    yield rows;
    tell("rows");
    [rows] = (await once(port, "message")) as [readonly ReportTableRow[] | undefined];
  }
}

async function* partsOf(order: ReportFileOrder | VoucherSheetOrder | PaperOrder): AsyncGenerator<Uint8Array> {
  if ("codes" in order) {
    yield await (await import("../vouchers/vouchers-pdf.ts")).vouchersPdf(order);
    return;
  }
  if ("paper" in order) {
    yield await (await import("../privacy/papers/paper-pdf.ts")).paperPdf(order);
    return;
  }
  const { table, as, language, site } = order;
  const count = table.rows.length + (table.left ?? 0);
  let done = 0;
  const told = (rows: readonly ReportTableRow[]): void =>
    tell({ part: Math.min(1, (done += rows.length) / Math.max(1, count)) });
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

for await (const piece of partsOf(workerData)) {
  if (piece.length === 0) continue;
  tell({ piece });
  await once(port, "message");
}
tell("end");
