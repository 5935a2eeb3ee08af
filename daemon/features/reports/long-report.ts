// Reads a report for a file, in pages, so that a long one does not hold up the box.
import { assert } from "#domain/bug.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { ReportName } from "#domain/reports/report.ts";
import { zoneOfReport } from "#http/report-period.ts";
import { toFileName } from "#words/file-name.ts";
import type { Language } from "#words/index.ts";
import { say } from "#words/say.ts";
import { buildReportTable, isPaged, type ReportQuery } from "./build-report.ts";
import { type MoreRows, maxPdfRows, type ReportFileRequest } from "./files.ts";
import type { ReportSources } from "./report-sources.ts";
import { getReportSiteName } from "./site-name.ts";
import type { ReportTable, ReportTableRow } from "./table.ts";

/** Number of rows held in memory at a time while a file is generated. */
const rowsPerBatch = 1_000;

/**
 * A report to be written to a file. `more` yields the remaining rows in batches, because loading 50,000 at
 * once would block other requests.
 */
interface LongReport {
  readonly table: ReportTable;
  readonly more?: MoreRows;
}

/** Counts all rows of a report, including those left out of the table. */
export const countReportRows = ({ rows, left = 0 }: ReportTable): number => rows.length + left;

/**
 * Builds a report for writing to a file: a table with the first report rows, and the remaining rows in
 * batches. Every batch covers the ledger up to the same point, so the batches are consistent.
 */
export async function buildLongReport(
  context: ReportSources,
  name: ReportName,
  query: ReportQuery,
  language: Language,
  after?: number,
): Promise<LongReport | Refusal> {
  if (context.books.isDamaged) return refuse("ledger-damaged");
  const isCut = isPaged(name) && query.limit === undefined;
  const built = await buildReportTable(
    context,
    name,
    isCut ? { ...query, limit: rowsPerBatch } : query,
    language,
    after,
  );
  if (isRefusal(built)) return built;
  const zoneNote = say(language, "report.zone", { zone: zoneOfReport(context, built) });
  const table = { ...built, notes: [...built.notes, zoneNote] };
  const { left } = table;
  if (!isCut || left === undefined) return { table };
  const page = { ...query, limit: rowsPerBatch, upTo: table.upTo };
  // The table holds the first batch of report rows, then one row that sums up all the others, then some extra
  // rows that belong to no group. The file lists every report row in full, so drop the summary row and keep
  // the extra rows.
  const last = table.rows.slice(rowsPerBatch + 1);
  async function* readRemainingRows(): AsyncGenerator<readonly ReportTableRow[]> {
    for (let skip = rowsPerBatch; skip < rowsPerBatch + (left ?? 0); skip += rowsPerBatch) {
      const next = await buildReportTable(context, name, { ...page, skip }, language);
      assert(!isRefusal(next), "a report that was answered is refused");
      yield next.rows.slice(0, Math.min(rowsPerBatch, rowsPerBatch + (left ?? 0) - skip));
    }
    if (last.length > 0) yield last;
  }
  return { table: { ...table, rows: table.rows.slice(0, rowsPerBatch) }, more: readRemainingRows() };
}

export const nameReportFile = (
  report: ReportName,
  { from, to }: ReportTable,
  { as, language }: Pick<ReportFileRequest, "as" | "language">,
): string => `${toFileName(say(language, `report.${report}`))}-${from}-${to}.${as}`;

/** A report that is ready to be written as a file. */
export interface PreparedReportFile {
  readonly name: string;
  readonly order: ReportFileRequest;
  readonly more: MoreRows | undefined;
}

/** Reads a report for a download. Refuses a PDF that would have too many rows. */
export async function prepareReportFile(
  context: ReportSources,
  report: ReportName,
  query: ReportQuery,
  { as, language }: Pick<ReportFileRequest, "as" | "language">,
): Promise<PreparedReportFile | Refusal> {
  const found = await buildLongReport(context, report, query, language);
  if (isRefusal(found)) return found;
  const { table, more } = found;
  if (as === "pdf" && countReportRows(table) > maxPdfRows)
    return badInput("file", "report-too-long", { n: maxPdfRows });
  const order = {
    table,
    as,
    language,
    site: await getReportSiteName(context),
    letterhead: context.accounting.query({ name: "letterhead" }),
  };
  return { name: nameReportFile(report, table, { as, language }), order, more };
}
