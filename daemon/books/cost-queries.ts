// Reads the totals of periods and the spending of budgets from the ledger, for the cost report.
import type { PeriodSums, PeriodsQuery, ReportLine } from "../domain/reports/report.ts";
import {
  addReportSums,
  buildRangeSql,
  type IndexColumn,
  isReportFiltered,
  type LedgerTables,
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
  books.guard(() =>
    books.database
      .prepare(
        `SELECT json_extract(leg.value, '$.account') AS key, -sum(json_extract(leg.value, '$.amount')) AS charged
         FROM row, json_each(row.json, '$.legs') AS leg
         WHERE +kind IN ('charge', 'refund') AND ${buildRangeSql("row", by)} AND row.json LIKE '%"budget.%'
           AND json_extract(leg.value, '$.account') LIKE 'budget.%' AND json_extract(leg.value, '$.currency') = 'money'
         GROUP BY 1 HAVING charged <> 0 ORDER BY 1`,
      )
      .all({ ...range })
      .map(toReportLine),
  );
