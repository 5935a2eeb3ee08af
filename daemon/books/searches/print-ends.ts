// Reads how the latest prints at a printer ended, from the rows of ended jobs and of attempts that printed nothing.
import type { PrinterName } from "#domain/ids.ts";
import type { AttemptRow, JobRow } from "#domain/money/ledger.ts";
import type { BooksFile } from "../ledger-database.ts";
import { isUnprintedAttemptSql } from "../schema.ts";

/** How many rows of each kind are read. */
const maxRows = 10;

const atPrinterSql = "json_extract(json, '$.printer') = ?";

const jobsSql = `SELECT seq, json FROM row WHERE kind = 'job' AND ${atPrinterSql} AND at >= ?
  AND json_extract(json, '$.service') IS NULL
  ORDER BY at DESC LIMIT ${maxRows}`;

const attemptsSql = `SELECT seq, json FROM row WHERE ${isUnprintedAttemptSql} AND ${atPrinterSql} AND at >= ?
  ORDER BY at DESC LIMIT ${maxRows}`;

/** Returns the latest prints at a printer from `since` on (ms since 1970), newest first. */
export function readPrintEnds(
  books: BooksFile,
  printer: PrinterName,
  since: number,
): (JobRow | AttemptRow)[] {
  return [jobsSql, attemptsSql]
    .flatMap((sql) => books.guard(() => books.prepareOnce(sql).all(printer, since)))
    .sort((a, b) => Number(b["seq"]) - Number(a["seq"]))
    .slice(0, maxRows)
    .map(({ json }) => books.row(json) as JobRow | AttemptRow);
}
