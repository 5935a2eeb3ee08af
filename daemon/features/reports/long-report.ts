// Reads a report for a file, in pages, so that a long one does not hold up the box.
import { assert } from "../../domain/bug.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { ReportName } from "../../domain/report.ts";
import type { MoreRows, ReportFileOrder } from "./files.ts";
import type { ReportTable, ReportTableRow } from "./table.ts";
import type { Language } from "../../words/index.ts";
import { siteName } from "./site-name.ts";
import type { ReportSources } from "./report-sources.ts";
import { isPaged, type ReportQuery, reportTable } from "./build-report.ts";

/** Most lines of a PDF: more take minutes to lay out, and are not read on paper. */
export const mostPdfRows = 2_000;

/** Lines that the box has in hand at once while it makes a file. */
const rowsAtOnce = 1_000;

/** A report for a file. `more`: rows after those of the table, since fifty thousand at once would hold up everybody else. */
interface LongReport {
  readonly table: ReportTable;
  readonly more?: MoreRows;
}

/** Number of lines of a whole report: those in the table, and those that were left out. */
export const rowsOf = ({ rows, left = 0 }: ReportTable): number => rows.length + left;

/** Makes a report for a file: its first rows, and the others in parts that all end at the same row of the ledger. */
export async function longReport(
  deps: ReportSources,
  name: ReportName,
  query: ReportQuery,
  language: Language,
  after?: number,
): Promise<LongReport | Refusal> {
  const isCut = isPaged(name) && query.limit === undefined;
  const table = await reportTable(
    deps,
    name,
    isCut ? { ...query, limit: rowsAtOnce } : query,
    language,
    after,
  );
  if (isRefusal(table)) return table;
  const { left } = table;
  if (!isCut || left === undefined) return { table };
  const page = { ...query, limit: rowsAtOnce, upTo: table.upTo };
  // After the lines come the sum of the others, which a file lists, and what belongs to no line.
  const last = table.rows.slice(rowsAtOnce + 1);
  async function* more(): AsyncGenerator<readonly ReportTableRow[]> {
    for (let skip = rowsAtOnce; skip < rowsAtOnce + (left ?? 0); skip += rowsAtOnce) {
      const next = await reportTable(deps, name, { ...page, skip }, language);
      assert(!isRefusal(next), "a report that was answered is refused");
      yield next.rows.slice(0, Math.min(rowsAtOnce, rowsAtOnce + (left ?? 0) - skip));
    }
    if (last.length > 0) yield last;
  }
  return { table: { ...table, rows: table.rows.slice(0, rowsAtOnce) }, more: more() };
}

/** A report that is ready to be written as a file. */
export interface PreparedReportFile {
  readonly name: string;
  readonly order: ReportFileOrder;
  readonly more: MoreRows | undefined;
}

/** Reads a report for a download. Refuses a PDF that would have too many rows. */
export async function prepareReportFile(
  deps: ReportSources,
  report: ReportName,
  query: ReportQuery,
  { as, language }: Pick<ReportFileOrder, "as" | "language">,
): Promise<PreparedReportFile | Refusal> {
  const found = await longReport(deps, report, query, language);
  if (isRefusal(found)) return found;
  const { table, more } = found;
  if (as === "pdf" && rowsOf(table) > mostPdfRows)
    return refuse("bad-input", { field: "file", detail: "report-too-long", n: mostPdfRows });
  const order = { table, as, language, site: await siteName(deps) };
  return { name: `${report}-${table.from}-${table.to}.${as}`, order, more };
}
