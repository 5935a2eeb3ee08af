// Sums the ledger for reports: jobs by department, user, printer, activity, group, format or source, and
// money transactions by kind.
import { defined } from "../domain/defined.ts";
import type { PrinterName } from "../domain/ids.ts";
import {
  compareByPages,
  costOf,
  isReportLineShown,
  type LateRowsQuery,
  noSums,
  type ReportLine,
  type ReportResult,
  type ReportSums,
  reportKeys,
  type SumsQuery,
  type TransactionsQuery,
} from "../domain/reports/report.ts";
import { type SavingCause, savingCauses } from "../domain/reports/saving.ts";
import { sumBy } from "../domain/sum.ts";
import type { BooksFile } from "./ledger-database.ts";
import { mayBeStandaloneChargeSql } from "./schema.ts";

type ReportFilter = Pick<SumsQuery, "only" | "users" | "departments">;

/** A connection that can read the ledger's tables, directly or as an attached database. */
export type LedgerTables = Pick<BooksFile, "database" | "guard">;

export const sumFields = Object.keys(noSums) as readonly (keyof ReportSums)[];
export const sumColumnsSql = sumFields.map((field) => `coalesce(sum(${field}), 0) AS ${field}`).join(", ");

const buildA4SidesSql = (place: number): string => `coalesce(json_extract(sizes, '$.a4[${place}]'), 0)`;
/**
 * Builds the SQL for the money or sheets that a job saved for one reason, such as being printed two-sided.
 * Most jobs save nothing, so the SQL skips parsing when the JSON is '{}'.
 */
const buildSavingSql = (cause: SavingCause, part: "amount" | "sheets" = "amount"): string =>
  `iif(saved = '{}', 0, coalesce(json_extract(saved, '$."${cause}".${part}'), 0))`;
/**
 * The column whose index selects the rows: `at` for a period, `seq` for newly appended rows. A unary "+"
 * hides the other index from SQLite.
 */
export type IndexColumn = "at" | "seq";
export const buildRangeSql = (table: string, by: IndexColumn): string => {
  const [at, seq] = by === "at" ? [`${table}.at`, `+${table}.seq`] : [`+${table}.at`, `${table}.seq`];
  return `${at} >= :from AND ${at} < :to AND ${seq} > :after AND ${seq} <= :upTo`;
};

/** Scans and faxes count as zero printed sides. */
const buildPaperOnlySql = (sides: string): string => `iif(service IN ('scan', 'fax'), 0, ${sides})`;

/** Joins a charge to its job's row and, if there is one, the job's report data. */
const joinJobOfChargeSql = `LEFT JOIN row AS job ON job.id = 'job.' || json_extract(charge.json, '$.job') || '/0'
  LEFT JOIN job_report ON job_report.seq = job.seq`;
/**
 * SQL condition that is true if a charge is already included in the ledger row that records its job. It is
 * false for a print-room order finished after a jam, and for a second print of the job at a box that was cut
 * off from the cluster.
 */
const isInJobRow =
  "coalesce(job.reservation IS charge.reservation AND json_extract(job.json, '$.charged') > 0, 0)";
const buildChargeFieldSql = (fact: string): string =>
  `iif(${isInJobRow}, job_report.${fact}, json_extract(charge.json, '$.${fact}'))`;
/**
 * SQL for the leading columns of the report table `facts` (those before `charged`), for a ledger row that
 * moves money but uses no paper.
 */
const chargeColumnsSql = `${buildChargeFieldSql("user")}, printer, ${buildChargeFieldSql("department")}, ${buildChargeFieldSql("activity")}, format, source,
  coalesce(groups, '[]'), 0, 0, 0, 0, 0, 0, 0, 0`;

/** Builds the SQL for the amount of one leg of a money row if a budget paid, else 0. A budget's name has a colon. */
const buildBudgetPartSql = (table: string, leg: string): string =>
  `iif(json_extract(${table}.json, '$.purse') LIKE '%:%', json_extract(${table}.json, '$.${leg}.amount'), 0)`;
const buildOfferedSql = (table: string, path: string): string =>
  `coalesce(json_extract(${table}.json, '$.${path}.amount'), 0)`;
/** SQL for the list price of the pages that came back of a job which was offered, or which the establishment paid. */
const unchargedRefundSql = `iif(json_extract(refund.json, '$.purse') = 'establishment',
  coalesce(establishment * json_extract(refund.json, '$.pages') / (mono + color), establishment), ${buildOfferedSql("refund", "offered")})`;

/**
 * Builds the SQL table `facts`, which holds the period's jobs, its refunds, and the charges that no job's
 * ledger row includes. A refund counts on the date of the refund, under the department and activity of the
 * original charge.
 */
const buildFactsSql = (by: IndexColumn): string => `WITH facts AS (
  SELECT at, user, printer, department, activity, format, source, groups, mono + color > 0 AS jobs, ${buildPaperOnlySql("mono")} AS mono,
    ${buildPaperOnlySql("color")} AS color, ${buildPaperOnlySql(`${buildA4SidesSql(0)} + ${buildA4SidesSql(1)}`)} AS a4, ${buildPaperOnlySql("2 * two_sided")} AS twoSided,
    ${buildPaperOnlySql("sheets")} AS sheets, iif(service = 'copy', mono + color, 0) AS copies, iif(service = 'scan', mono + color, 0) AS scans,
    charged, budgets, establishment, saved LIKE '%"not-released"%' AS unprinted,
    ${buildSavingSql("not-released")} AS savedNotReleased, ${buildSavingSql("black")} AS savedBlack, ${buildSavingSql("two-sided")} AS savedTwoSided,
    ${buildSavingSql("cheaper")} AS savedCheaper, ${savingCauses.map((cause) => buildSavingSql(cause, "sheets")).join(" + ")} AS savedSheets,
    ${buildSavingSql("not-released", "sheets")} AS sheetsNotReleased, ${buildSavingSql("two-sided", "sheets")} AS sheetsTwoSided,
    saved LIKE '%"declined"%' AS declined
  FROM job_report WHERE ${buildRangeSql("job_report", by)}
  UNION ALL
  SELECT refund.at, ${chargeColumnsSql}, -json_extract(refund.json, '$.legs[0].amount'),
    -${buildBudgetPartSql("refund", "legs[0]")}, -${buildOfferedSql("refund", "offered")}, 0, 0, 0, 0, 0, 0, 0, 0, 0
  FROM row AS refund
  JOIN row AS charge ON charge.id = json_extract(refund.json, '$.corrects') AND +charge.kind = 'charge' ${joinJobOfChargeSql}
  WHERE refund.kind = 'refund' AND ${buildRangeSql("refund", by)}
    AND iif(${isInJobRow}, job_report.seq IS NOT NULL, charge.id LIKE 'order.%' OR json_extract(charge.json, '$.standalone'))
  UNION ALL
  SELECT refund.at, user, printer, department, activity, format, source, groups, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -${unchargedRefundSql}, 0, 0, 0, 0, 0, 0, 0, 0, 0
  FROM row AS refund
  CROSS JOIN row AS job ON job.id = json_extract(refund.json, '$.corrects') CROSS JOIN job_report ON job_report.seq = job.seq
  WHERE refund.kind = 'refund' AND ${buildRangeSql("refund", by)} AND establishment > 0
  UNION ALL
  SELECT charge.at, ${chargeColumnsSql}, json_extract(charge.json, '$.legs[#-1].amount'),
    ${buildBudgetPartSql("charge", "legs[#-1]")}, ${buildOfferedSql("charge", "counted.offered")}, 0, 0, 0, 0, 0, 0, 0, 0, 0
  FROM (SELECT * FROM row WHERE ${mayBeStandaloneChargeSql} AND ${buildRangeSql("row", by)}) AS charge ${joinJobOfChargeSql}
  WHERE NOT ${isInJobRow}
)`;

/** The ledger rows to sum: `from` <= time < `to`, and `after` < seq <= `upTo`. */
export interface RowRange {
  readonly from: number;
  readonly to: number;
  readonly after: number;
  readonly upTo: number;
}

/** Rows that a query covers: those of its period, from the ledger's beginning up to `upTo`. */
export const toRowRange = ({ from, to, upTo = Number.MAX_SAFE_INTEGER }: TransactionsQuery): RowRange => ({
  from,
  to,
  after: 0,
  upTo,
});

/**
 * Runs `operation` while a temporary table `facts` holds the jobs, refunds and charges of the ledger rows in
 * `range`. Several sums can then be computed while reading each ledger row only once.
 */
export function withFacts(books: LedgerTables, range: RowRange, operation: () => void): void {
  books.database
    .prepare(`CREATE TEMP TABLE facts AS ${buildFactsSql("seq")} SELECT * FROM facts`)
    .run({ ...range });
  operation();
  books.database.exec("DROP TABLE temp.facts");
}

/** Returns the SQL for the key of a report's lines, and the table from which they are summed. */
export const buildGroupingSql = (by: SumsQuery["by"]): readonly [column: string, table: string] =>
  by === "group"
    ? ["coalesce(each.value, '')", "facts LEFT JOIN json_each(groups) AS each"]
    : [`coalesce(${by}, '')`, "facts"];

/** Yields a report's lines one by one, because those of 50,000 users would exhaust the thread's memory. */
export function* iterateJobLines(
  books: LedgerTables,
  query: ReportFilter & Pick<SumsQuery, "by">,
  range: RowRange,
): Generator<ReportLine> {
  const { where, given: parameters } = buildFilter(query);
  const [column, table] = buildGroupingSql(query.by);
  const lines = books.database
    .prepare(
      `${buildFactsSql("at")} SELECT ${column} AS key, ${sumColumnsSql} FROM ${table} ${where} GROUP BY 1 ORDER BY 1`,
    )
    .iterate({ ...range, ...parameters });
  for (const line of lines) {
    const found = toReportLine(line);
    if (hasNonZeroSum(found)) yield found;
  }
}

/** Converts a SQLite result row to a report line. */
export const toReportLine = (row: Record<string, unknown>): ReportLine => ({
  key: String(row["key"]),
  ...toReportSums(row),
});

/** Sums all matching jobs, counting each job once even if its user is in several groups. */
export function sumJobs(
  books: LedgerTables,
  query: ReportFilter,
  range: RowRange,
  by: IndexColumn = "at",
): ReportSums {
  const { where, given: parameters } = buildFilter(query);
  return toReportSums(
    books.database
      .prepare(`${buildFactsSql(by)} SELECT ${sumColumnsSql} FROM facts ${where}`)
      .get({ ...range, ...parameters }),
  );
}

/** Says whether any sum of a line is not zero. */
export const hasNonZeroSum = (line: ReportSums): boolean => sumFields.some((field) => line[field] !== 0);

/** Bound parameters for a query that is limited to some users or departments. */
const toScopeParameters = ({ users, departments }: Pick<SumsQuery, "users" | "departments">) =>
  users ? { users: JSON.stringify(users), departments: JSON.stringify(departments ?? []) } : {};

/**
 * SQL condition: the row belongs to one of `:users` or `:departments`. The arguments are the columns to
 * compare.
 */
const buildScopeSql = (userColumn: string, departmentColumn: string): string =>
  `(${userColumn} IN (SELECT value FROM json_each(:users)) OR ${departmentColumn} IN (SELECT value FROM json_each(:departments)))`;

function buildFilter({ only = {}, users, departments }: ReportFilter) {
  const filteredKeys = reportKeys.filter((key) => only[key] !== undefined);
  // Compare the bare columns (no coalesce) so that SQLite can use an index.
  const where = filteredKeys.map((key) => {
    if (key === "group") return "EXISTS (SELECT 1 FROM json_each(groups) WHERE value = :only_group)";
    return only[key] === "" ? `${key} IS NULL` : `${key} = :only_${key}`;
  });
  if (users) where.push(buildScopeSql("user", "department"));
  return {
    where: where.length === 0 ? "" : `WHERE ${where.join(" AND ")}`,
    given: {
      ...toScopeParameters(defined({ users, departments })),
      ...Object.fromEntries(
        filteredKeys.flatMap((key) =>
          key !== "group" && only[key] === "" ? [] : [[`only_${key}`, only[key] ?? ""]],
        ),
      ),
    },
  };
}

/** Whether a report is limited to some users or by a job attribute. */
export const isReportFiltered = ({ only = {}, users }: ReportFilter): boolean =>
  users !== undefined || Object.values(only).some((value) => value !== undefined);

/**
 * Computes a report from every row of the period. `daemon/books/report-cache.ts` returns the same result from
 * its cache.
 */
export const computeReport = (books: BooksFile, query: SumsQuery): ReportResult =>
  books.guard(() => {
    const range = toRowRange(query);
    return {
      ...paginateLines([...iterateJobLines(books, query, range)], query),
      total: sumJobs(books, query, range),
      unknown: isReportFiltered(query) ? noSums : sumJobsWithoutReport(books, range),
      upTo: Math.min(range.upTo, readLastSeq(books)),
    };
  });

/**
 * Returns one page of a report's lines, those with the most printed pages first, and one sum for all the
 * remaining lines.
 */
function paginateLines(
  lines: readonly ReportLine[],
  { maxLines, skip = 0, order, keys }: SumsQuery,
): Pick<ReportResult, "lines" | "others"> {
  if (maxLines === undefined) return { lines: keys ? lines.filter(({ key }) => keys.includes(key)) : lines };
  const sorted = lines
    .filter(isReportLineShown)
    .toSorted((a, b) => (order === "cost" ? costOf(b) - costOf(a) : 0) || compareByPages(a, b));
  const others = sorted.slice(skip + maxLines);
  return {
    lines: sorted.slice(skip, skip + maxLines),
    ...(others.length > 0 ? { others: { n: others.length, sums: addReportSums(others) } } : {}),
  };
}

/** Number of the ledger's last row; 0 for an empty one. */
export const readLastSeq = (books: LedgerTables): number =>
  Number(books.database.prepare("SELECT max(seq) AS last FROM row").get()?.["last"] ?? 0);

/** Extracts the sums from a SQLite result row; missing columns count as 0. */
export const toReportSums = (row: Record<string, unknown> | undefined): ReportSums =>
  Object.fromEntries(sumFields.map((field) => [field, Number(row?.[field] ?? 0)])) as unknown as ReportSums;

/** Sums the jobs that have no report data, minus their refunds. Only their pages and charges are known. */
export function sumJobsWithoutReport(
  books: LedgerTables,
  range: RowRange,
  by: IndexColumn = "at",
): ReportSums {
  const sumField = (field: string): string => `coalesce(sum(json_extract(json, '$.${field}')), 0)`;
  const found = books.database
    .prepare(
      `SELECT count(*) AS jobs, ${sumField("impressions")} - ${sumField("impressionsColor")} AS mono, ${sumField("impressionsColor")} AS color,
         ${sumField("sheets")} AS sheets, ${sumField("charged")} AS charged
       FROM row WHERE +kind = 'job' AND ${buildRangeSql("row", by)} AND NOT EXISTS (SELECT 1 FROM job_report WHERE job_report.seq = row.seq)
         AND json_extract(json, '$.impressions') > 0`,
    )
    .get({ ...range });
  const refunds = books.database
    .prepare(
      `SELECT coalesce(sum(json_extract(refund.json, '$.legs[0].amount')), 0) AS amount
       FROM row AS refund JOIN row AS charge ON charge.id = json_extract(refund.json, '$.corrects') AND +charge.kind = 'charge' ${joinJobOfChargeSql}
       WHERE refund.kind = 'refund' AND ${buildRangeSql("refund", by)} AND ${isInJobRow} AND job_report.seq IS NULL`,
    )
    .get({ ...range });
  const jobs = toReportSums(found);
  return { ...jobs, charged: jobs.charged - Number(refunds?.["amount"] ?? 0) };
}

/** Sums money transactions into lines keyed by kind and counter-account, such as `top-up cash`. */
export function listTransactionLines(
  books: LedgerTables,
  { users, departments, department }: Pick<TransactionsQuery, "users" | "departments" | "department">,
  range: RowRange,
  by: IndexColumn = "at",
): ReportLine[] {
  const found = books.database
    .prepare(
      `SELECT kind || ' ' || coalesce(json_extract(json, '$.legs[1].account'), '') AS key, count(*) AS jobs,
         sum(json_extract(json, '$.legs[0].amount')) AS charged, sum(${buildBudgetPartSql("row", "legs[0]")}) AS budgets
       FROM row WHERE kind IN ('charge', 'refund', 'top-up', 'adjustment') AND ${buildRangeSql("row", by)}
         ${users ? `AND ${buildScopeSql("json_extract(json, '$.user')", "json_extract(json, '$.department')")}` : ""}
         ${department === undefined ? "" : "AND json_extract(json, '$.department') = :department"}
       GROUP BY 1 ORDER BY 1`,
    )
    .all({ ...range, ...toScopeParameters(defined({ users, departments })), ...defined({ department }) });
  return found.map(toReportLine);
}

/** Sums the movements of money in a period, by kind. */
export const computeTransactionsReport = (books: BooksFile, query: TransactionsQuery): ReportResult =>
  books.guard(() => {
    const range = toRowRange(query);
    const lines = listTransactionLines(books, query, range);
    return {
      lines,
      total: addReportSums(lines),
      unknown: noSums,
      upTo: Math.min(range.upTo, readLastSeq(books)),
    };
  });

const toLateRange = ({ before, after, upTo }: LateRowsQuery): RowRange => ({
  from: 0,
  to: before,
  after,
  upTo,
});

/**
 * Sums the jobs and refunds that an earlier report missed because they reached the ledger late, from a box
 * that was cut off.
 */
export const sumLateJobs = (books: BooksFile, query: LateRowsQuery): ReportSums =>
  books.guard(() => {
    const only = query.department === undefined ? {} : { department: query.department };
    return sumJobs(books, { ...query, only }, toLateRange(query), "seq");
  });

/**
 * Sums the money transactions that an earlier report missed because they reached the ledger late, from a box
 * that was cut off.
 */
export const sumLateTransactions = (books: BooksFile, query: LateRowsQuery): ReportSums =>
  books.guard(() => addReportSums(listTransactionLines(books, query, toLateRange(query), "seq")));

/** Adds lines up, field by field. */
export const addReportSums = (lines: readonly ReportSums[]): ReportSums =>
  Object.fromEntries(
    sumFields.map((field) => [field, sumBy(lines, (line) => line[field])]),
  ) as unknown as ReportSums;

/** Time of the last print of each printer, ms since 1970. Printers that never printed are not in it. */
export function findLastPrintTimes(
  books: BooksFile,
  printers: readonly PrinterName[],
): Readonly<Partial<Record<string, number>>> {
  const last = books.guard(() =>
    books.database.prepare(
      `SELECT at FROM row WHERE kind = 'job' AND json_extract(json, '$.printer') = ? AND json_extract(json, '$.impressions') > 0
       ORDER BY at DESC LIMIT 1`,
    ),
  );
  return Object.fromEntries(
    printers.flatMap((printer) => {
      const at = books.guard(() => last.get(printer))?.["at"];
      return at === undefined ? [] : [[printer, Number(at)]];
    }),
  );
}
