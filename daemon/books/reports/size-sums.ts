// Sums a period's printed pages by paper size. A document of several sizes counts under each with its own pages.
import type { ReportLine, SumsQuery } from "#domain/reports/report.ts";
import type { LedgerTables } from "./charge-sums.ts";
import { buildFactsSql, buildFilter, type RowRange, toReportLine } from "./report-queries.ts";

export type SizesQuery = Pick<SumsQuery, "from" | "to" | "only" | "users" | "departments" | "upTo">;

/**
 * A line's key is the service and the size, such as `copy a4`. A print that ended no job has its sizes in its
 * charge. `jobs` is -1 where a move takes a job away.
 */
export const buildSizeLinesSql = (facts: string, where = ""): string => `
  WITH printed AS MATERIALIZED (SELECT * FROM (SELECT seq, jobs, mono + color AS pages FROM ${facts} ${where}) WHERE pages <> 0)
  SELECT key, sum(mono) AS mono, sum(color) AS color FROM (
    SELECT coalesce(service, 'print') || ' ' || each.key AS key, jobs * (each.value ->> 0) AS mono, jobs * (each.value ->> 1) AS color
    FROM printed CROSS JOIN job_report USING (seq), json_each(sizes) AS each
    UNION ALL
    SELECT 'print ' || (each.value ->> 'size'), jobs * (each.value ->> 'impressions') * (1 - (each.value ->> 'color')),
      jobs * (each.value ->> 'impressions') * (each.value ->> 'color')
    FROM printed CROSS JOIN row USING (seq), json_each(row.json, '$.lines') AS each
    WHERE NOT EXISTS (SELECT 1 FROM job_report WHERE job_report.seq = printed.seq))
  GROUP BY key HAVING sum(mono) <> 0 OR sum(color) <> 0 ORDER BY key`;

/** Reads the ledger's rows. `report-cache.ts` returns the same sums from its cache. */
export function listSizeLines(books: LedgerTables, query: SizesQuery, range: RowRange): ReportLine[] {
  const { where, given } = buildFilter(query);
  const sql = buildSizeLinesSql(buildFactsSql(books, range), where);
  return books.guard(() => books.database.prepare(sql).all({ ...range, ...given })).map(toReportLine);
}
