// Reads the totals of periods and the spending of budgets from the ledger, for the cost report.
import type { PeriodSums, PeriodsQuery, ReportLine } from "#domain/reports/report.ts";
import { type LedgerTables, sumChargesBy } from "./charge-sums.ts";
import {
  addReportSums,
  buildRangeSql,
  type IndexColumn,
  isReportFiltered,
  type RowRange,
  sumJobs,
  sumJobsWithoutReport,
  toReportLine,
  toRowRange,
} from "./report-queries.ts";

export function findFirstJob(books: LedgerTables): Pick<PeriodSums, "firstJobAt"> {
  const first = books.database.prepare("SELECT at FROM row WHERE +kind = 'job' ORDER BY at LIMIT 1").get();
  return first ? { firstJobAt: Number(first["at"]) } : {};
}

/** Sums each period from the ledger's rows. `report-cache.ts` returns the same sums from its cache. */
export const computePeriodSums = (books: LedgerTables, { periods, ...query }: PeriodsQuery): PeriodSums =>
  books.guard(() => ({
    sums: periods.map((period) => {
      const range = toRowRange({ ...query, ...period });
      const unknown = isReportFiltered(query) ? [] : [sumJobsWithoutReport(books, range)];
      return addReportSums([sumJobs(books, query, range), ...unknown]);
    }),
    ...findFirstJob(books),
  }));

/** Sums charges less refunds into `charged`, with one line for the account of each budget. */
export const listBudgetLines = (books: LedgerTables, range: RowRange, by: IndexColumn = "at"): ReportLine[] =>
  sumChargesBy(books, "json ->> '$.legs[0].account'", {
    where: `${buildRangeSql("row", by)} AND json LIKE '%"budget.%' AND line LIKE 'budget.%'`,
    values: { ...range },
  })
    .map(toReportLine)
    .sort((a, b) => (a.key < b.key ? -1 : 1));
