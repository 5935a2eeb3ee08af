// Sums the ledger for reports: jobs by department, user, printer, activity, group, format or source, and
// money transactions by kind.
import type { SQLInputValue } from "node:sqlite";
import { defined } from "#domain/defined.ts";
import { type PrinterName, revenueAccount, suspenseAccount } from "#domain/ids.ts";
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
} from "#domain/reports/report.ts";
import { type SavingCause, savingCauses } from "#domain/reports/saving.ts";
import { sumBy } from "#domain/sum.ts";
import { buildMovedActivitySql, buildPayerSql, findMovedRowsSql, writtenPurseSql } from "../job-moves.ts";
import type { BooksFile } from "../ledger-database.ts";
import { isSeparateChargeSql } from "../schema.ts";
import { buildLineSumSql, type LedgerTables, paidSql, printsWithoutJobSql } from "./charge-sums.ts";

type ReportFilter = Pick<SumsQuery, "only" | "users" | "departments" | "byPayer">;

export type SumFields = readonly (keyof ReportSums)[];
export const sumFields = Object.keys(noSums) as SumFields;
export const buildSumColumnsSql = (fields: SumFields): string =>
  fields.map((field) => `coalesce(sum(${field}), 0) AS ${field}`).join(", ");
export const sumColumnsSql = buildSumColumnsSql(sumFields);

const buildSidesOfSizeSql = (size: "a4" | "letter"): string =>
  [0, 1].map((place) => `coalesce(json_extract(sizes, '$.${size}[${place}]'), 0)`).join(" + ");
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

/** SQL condition: `charge` was booked together with the row `job`. Pages without a reservation go by their job. */
const isOwnChargeSql = `coalesce(coalesce(job.reservation || '/0', job.id) = coalesce(charge.reservation || '/0', job.id), 0)`;
/**
 * Joins a charge or refund, `row`, to the `charge` under which it counts: the one that it refunds or takes out of
 * suspense, or else itself. A `job` that ended later is not joined, because a report up to a row never changes.
 */
const joinChargeSql = `LEFT JOIN row AS charge ON +charge.kind = 'charge'
    AND charge.id = iif(row.kind = 'refund' OR ${paidSql.unpaid} < 0, row.json ->> 'corrects', row.id)
  LEFT JOIN row AS job ON job.id = 'job.' || (charge.json ->> 'job') || '/0' AND (job.seq < charge.seq OR ${isOwnChargeSql})
  LEFT JOIN job_report ON job_report.seq = job.seq`;
/** SQL condition: it is known under which lines `charge` counts. The others are summed as "not known". */
const isAttributedSql = `iif(${isOwnChargeSql}, job_report.seq IS NOT NULL,
  EXISTS (SELECT 1 FROM row AS same WHERE same.seq = charge.seq AND ${isSeparateChargeSql}))`;
const buildChargeFieldSql = (fact: string): string =>
  `iif(${isOwnChargeSql}, job_report.${fact}, nullif(charge.json ->> '${fact}', ''))`;
/** SQL for the columns of `facts` by which the money of `charge` is grouped. */
const chargeKeysSql = `iif(job.json ->> '$.report.visit', NULL, ${buildChargeFieldSql("user")}),
  coalesce(charge.json ->> '$.printed.printer', printer), ${buildChargeFieldSql("department")},
  ${buildChargeFieldSql("activity")}, format, source, coalesce(groups, '[]'), charge.json ->> 'purse'`;

/** Builds the SQL for the columns of `facts` that are summed. Those that are left out are 0. */
const buildSumsSql = (sums: Partial<Record<keyof ReportSums, string>>): string =>
  sumFields.map((field) => `${sums[field] ?? 0} AS ${field}`).join(", ");

const buildOfferedSql = (table: string, path: string): string =>
  `coalesce(json_extract(${table}.json, '$.${path}.amount'), 0)`;
/** SQL for the list price of the pages that came back of a job which was offered, or which the establishment paid. */
const unchargedRefundSql = `iif(json_extract(refund.json, '$.purse') = 'establishment',
  coalesce(refund.json ->> 'price', establishment * json_extract(refund.json, '$.pages') / (mono + color), establishment), ${buildOfferedSql("refund", "offered")})`;

/** SQL for the part that the refund `row` gives back of a `charge` that was moved to the establishment. */
const refundedPriceSql = `coalesce(row.json ->> 'price', (charge.json ->> 'price') * (row.json ->> 'pages') / (charge.json ->> 'pages'), charge.json ->> 'price', 0)`;

const jobSumsSql = buildSumsSql({
  jobs: "mono + color > 0",
  mono: buildPaperOnlySql("mono"),
  color: buildPaperOnlySql("color"),
  a4: buildPaperOnlySql(buildSidesOfSizeSql("a4")),
  letter: buildPaperOnlySql(buildSidesOfSizeSql("letter")),
  twoSided: buildPaperOnlySql("2 * two_sided"),
  sheets: buildPaperOnlySql("sheets"),
  copies: "iif(service = 'copy', mono + color, 0)",
  scans: "iif(service = 'scan', mono + color, 0)",
  charged: "charged",
  budgets: "budgets",
  establishment: "establishment",
  unprinted: `saved LIKE '%"not-released"%'`,
  savedNotReleased: buildSavingSql("not-released"),
  savedBlack: buildSavingSql("black"),
  savedTwoSided: buildSavingSql("two-sided"),
  savedCheaper: buildSavingSql("cheaper"),
  savedSheets: savingCauses.map((cause) => buildSavingSql(cause, "sheets")).join(" + "),
  sheetsNotReleased: buildSavingSql("not-released", "sheets"),
  sheetsTwoSided: buildSavingSql("two-sided", "sheets"),
  declined: `saved LIKE '%"declined"%'`,
});

/** Earlier releases filled `job_report` from the job's row, which counted suspense as paid. That is taken out. */
const buildSeparateSumSql = (field: "charged" | "budgets"): string =>
  `${paidSql[field]} - iif(row.seq = charge.seq AND ${isOwnChargeSql}, job_report.${field}, 0)`;
const separateChargeSumsSql = buildSumsSql({
  charged: buildSeparateSumSql("charged"),
  budgets: buildSeparateSumSql("budgets"),
  unpaid: paidSql.unpaid,
  establishment: `${buildOfferedSql("row", "counted.offered")} + coalesce(row.json ->> 'price', 0)`,
});

const printWithoutJobSumsSql = buildSumsSql({
  jobs: "1",
  mono: "sides - colorSides",
  color: "colorSides",
  a4: buildLineSumSql("impressions", "value ->> 'size' = 'a4'"),
  letter: buildLineSumSql("impressions", "value ->> 'size' = 'letter'"),
  twoSided: "2 * max(0, sides - row.sheets)",
  sheets: "row.sheets",
  establishment: `iif(row.json ->> 'purse' = 'establishment', ${buildLineSumSql("amount")}, 0)`,
});

/**
 * Builds the SQL for the jobs, refunds, separate charges and prints that ended no job, among the ledger rows that
 * `where` selects. A refund counts on the date of the refund, under the department and activity of the original charge.
 */
const buildRowFactsSql = (where: (table: string) => string): string => `
  SELECT seq, at, user, printer, department, activity, format, source, groups, ${writtenPurseSql} AS purse, ${jobSumsSql}
  FROM job_report WHERE ${where("job_report")}
  UNION ALL
  SELECT row.seq, row.at, ${chargeKeysSql}, ${buildSumsSql({ ...paidSql, establishment: `-${buildOfferedSql("row", "offered")} - ${refundedPriceSql}` })}
  FROM row ${joinChargeSql} WHERE row.kind = 'refund' AND ${where("row")} AND ${isAttributedSql}
  UNION ALL
  SELECT refund.seq, refund.at, user, printer, department, activity, format, source, groups, job.json ->> 'purse', ${buildSumsSql({ establishment: `-${unchargedRefundSql}` })}
  FROM row AS refund
  CROSS JOIN row AS job ON job.id = json_extract(refund.json, '$.corrects') CROSS JOIN job_report ON job_report.seq = job.seq
  WHERE refund.kind = 'refund' AND ${where("refund")} AND job_report.establishment > 0
  UNION ALL
  SELECT row.seq, row.at, ${chargeKeysSql}, ${separateChargeSumsSql}
  FROM (SELECT * FROM row WHERE ${isSeparateChargeSql} AND ${where("row")}) AS row ${joinChargeSql}
  WHERE ${isAttributedSql}
  UNION ALL
  SELECT row.seq, row.at, ${chargeKeysSql}, ${printWithoutJobSumsSql}
  FROM ${printsWithoutJobSql} AS row ${joinChargeSql} WHERE ${where("row")}`;

/** Builds the SQL for what moves take from one activity and add to another. */
const buildMovedFactsSql = (lines: string): string => `
  WITH moved AS MATERIALIZED (${lines}),
    own AS MATERIALIZED (${buildRowFactsSql((table) => `${table}.seq IN (SELECT rowSeq FROM moved)`)})
  SELECT own.seq, moved.at, coalesce(own.user, moved.user), printer, coalesce(own.department, moved.department),
    ${buildMovedActivitySql("own.activity")}, format, source, groups, coalesce(moved.purse, own.purse),
    ${sumFields.map((field) => `sign * ${field}`).join(", ")}
  FROM moved JOIN own ON own.seq = moved.rowSeq`;

/**
 * Builds the SQL table `facts`, of which every figure of a period is a sum. `seq` is the ledger row that a line tells
 * of. It is a subquery, because in a WITH clause SQLite would also compute the unused columns.
 */
export function buildFactsSql(books: LedgerTables, range: RowRange, by: IndexColumn = "at"): string {
  const { from, to, after, upTo } = range;
  const near = findMovedRowsSql(books, by === "at" ? { from, to } : { after, upTo });
  const lines = `SELECT * FROM ${near} AS moved WHERE ${buildRangeSql("moved", by)}`;
  // Most periods have no move, and SQLite takes twice as long to prepare a statement that looks for them.
  const hasMoves = books.database.prepare(`SELECT 1 FROM (${lines})`).get({ ...range });
  const moved = hasMoves ? `UNION ALL SELECT * FROM (${buildMovedFactsSql(lines)})` : "";
  return `(${buildRowFactsSql((table) => buildRangeSql(table, by))} ${moved}) AS facts`;
}

/** A job's row follows its charge within this many rows. */
const maxRowsToJob = 50;

/** Whether a charge up to row `seq` has its job after that row. Sums that were made without the job are wrong. */
export const isBetweenChargeAndJob = (books: LedgerTables, seq: number): boolean =>
  books.database
    .prepare(
      `SELECT 1 FROM row ${joinChargeSql}
       WHERE row.seq BETWEEN :seq - ${maxRowsToJob} AND :seq AND +row.kind = 'charge' AND +job.seq > :seq`,
    )
    .get({ seq }) !== undefined;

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
    .prepare(`CREATE TEMP TABLE facts AS SELECT * FROM ${buildFactsSql(books, range, "seq")}`)
    .run({ ...range });
  operation();
  books.database.exec("DROP TABLE temp.facts");
}

/** SQL for who bears the cost of a line of `facts`. */
export const payerSql = buildPayerSql("purse", "department");

const buildColumnSql = (key: SumsQuery["by"], byPayer?: true): string =>
  key === "department" && byPayer ? payerSql : key;

/** Returns the SQL for the key of a report's lines, and what has to be joined to `facts` for it. */
export const buildGroupingSql = (
  by: SumsQuery["by"],
  byPayer?: true,
): readonly [column: string, join: string] =>
  by === "group"
    ? ["coalesce(each.value, '')", "LEFT JOIN json_each(groups) AS each"]
    : [`coalesce(${buildColumnSql(by, byPayer)}, '')`, ""];

/** A statement that selects a `key` and its sums, and the values of its parameters. */
export interface LinesSql {
  readonly sql: string;
  /** The sums that it selects. The others are zero. */
  readonly fields: SumFields;
  readonly named?: Readonly<Record<string, SQLInputValue>>;
  readonly positional?: readonly SQLInputValue[];
}

/** Builds the statement that sums a report's lines from the ledger's rows. */
export function buildJobLinesSql(
  books: LedgerTables,
  query: ReportFilter & Pick<SumsQuery, "by">,
  range: RowRange,
  fields = sumFields,
): LinesSql {
  const { where, given: parameters } = buildFilter(query);
  const [column, join] = buildGroupingSql(query.by, query.byPayer);
  return {
    sql: `SELECT ${column} AS key, ${buildSumColumnsSql(fields)} FROM ${buildFactsSql(books, range)} ${join} ${where} GROUP BY 1 ORDER BY 1`,
    fields,
    named: { ...range, ...parameters },
  };
}

/** Converts a SQLite result row to a report line. */
export const toReportLine = (row: Record<string, unknown>): ReportLine =>
  copySums(row, { key: String(row["key"]), ...noSums });

function copySums<T extends ReportSums>(row: Record<string, unknown> | undefined, target: T): T {
  const sums: Record<keyof ReportSums, number> = target;
  for (const field of sumFields) sums[field] = Number(row?.[field] ?? 0);
  return target;
}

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
      .prepare(`SELECT ${sumColumnsSql} FROM ${buildFactsSql(books, range, by)} ${where}`)
      .get({ ...range, ...parameters }),
  );
}

/** Says whether any sum of a line is not zero. */
export const hasNonZeroSum = (line: ReportSums): boolean => sumFields.some((field) => line[field] !== 0);

/** Bound parameters for a query that is limited to some users or departments. */
export const toScopeParameters = ({ users, departments }: Pick<SumsQuery, "users" | "departments">) =>
  users ? { users: JSON.stringify(users), departments: JSON.stringify(departments ?? []) } : {};

/**
 * SQL condition: the row belongs to one of `:users` or `:departments`. The arguments are the columns to
 * compare.
 */
export const buildScopeSql = (userColumn: string, departmentColumn: string): string =>
  `(${userColumn} IN (SELECT value FROM json_each(:users)) OR ${departmentColumn} IN (SELECT value FROM json_each(:departments)))`;

export function buildFilter({ only = {}, users, departments, byPayer }: ReportFilter) {
  const filteredKeys = reportKeys.filter((key) => only[key] !== undefined);
  // Compare the bare columns (no coalesce) so that SQLite can use an index.
  const where = filteredKeys.map((key) => {
    if (key === "group")
      return "EXISTS (SELECT 1 FROM json_each(groups) WHERE folded(value) = folded(:only_group))";
    return `${buildColumnSql(key, byPayer)} ${only[key] === "" ? "IS NULL" : `= :only_${key}`}`;
  });
  if (users) where.push(buildScopeSql("user", buildColumnSql("department", byPayer)));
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
 * Computes a report from every row of the period. `daemon/books/reports/report-cache.ts` returns the same result from
 * its cache.
 */
export const computeReport = (books: BooksFile, query: SumsQuery): ReportResult =>
  books.guard(() => {
    const range = toRowRange(query);
    const { sql, named = {} } = buildJobLinesSql(books, query, range);
    const lines = Array.from(books.database.prepare(sql).iterate(named), toReportLine);
    return {
      ...paginateLines(lines.filter(hasNonZeroSum), query),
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
  copySums(row, { ...noSums });

/** Sums the jobs that have no report data, and all charges and refunds that `facts` does not hold. */
export function sumJobsWithoutReport(
  books: LedgerTables,
  range: RowRange,
  by: IndexColumn = "at",
): ReportSums {
  const sumField = (field: string): string => `coalesce(sum(json_extract(json, '$.${field}')), 0)`;
  const found = books.database
    .prepare(
      `SELECT count(*) AS jobs, ${sumField("impressions")} - ${sumField("impressionsColor")} AS mono, ${sumField("impressionsColor")} AS color,
         ${sumField("sheets")} AS sheets
       FROM row WHERE +kind = 'job' AND ${buildRangeSql("row", by)} AND NOT EXISTS (SELECT 1 FROM job_report WHERE job_report.seq = row.seq)
         AND json_extract(json, '$.impressions') > 0`,
    )
    .get({ ...range });
  // NOT EXISTS passes over nearly all charges by indexes alone.
  const paid = books.database
    .prepare(
      `SELECT ${sumColumnsSql} FROM (SELECT ${buildSumsSql(paidSql)} FROM row ${joinChargeSql}
       WHERE +row.kind IN ('charge', 'refund') AND ${buildRangeSql("row", by)} AND NOT ${isAttributedSql}
         AND NOT EXISTS (SELECT 1 FROM row AS own CROSS JOIN job_report USING (seq) WHERE own.reservation = row.reservation AND own.kind = 'job'))`,
    )
    .get({ ...range });
  return addReportSums([toReportSums(found), toReportSums(paid)]);
}

/**
 * Sums money transactions into lines keyed by kind and counter-account, such as `top-up cash`. Legs on the suspense
 * account have the line `suspense`, except that a payment always counts where it was taken.
 */
export function listTransactionLines(
  books: LedgerTables,
  { users, departments, department }: Pick<TransactionsQuery, "users" | "departments" | "department">,
  range: RowRange,
  by: IndexColumn = "at",
): ReportLine[] {
  const found = books.database
    .prepare(
      `SELECT iif(value ->> 'account' = '${suspenseAccount}' AND kind <> 'top-up' AND value ->> 'amount' <> 0, '${suspenseAccount}',
           kind || ' ' || iif(kind = 'charge', '${revenueAccount}', coalesce(row.json ->> '$.legs[1].account', ''))) AS key,
         sum(leg.key = 0) AS jobs, sum(value ->> 'amount') AS charged,
         sum(iif(value ->> 'account' LIKE 'budget.%', value ->> 'amount', 0)) AS budgets
       FROM row, json_each(row.json, '$.legs') AS leg
       WHERE kind IN ('charge', 'refund', 'top-up', 'adjustment') AND ${buildRangeSql("row", by)}
         AND (leg.key = 0 OR value ->> 'account' = '${suspenseAccount}')
         ${users ? `AND ${buildScopeSql("row.json ->> 'user'", "row.json ->> 'department'")}` : ""}
         ${department === undefined ? "" : "AND row.json ->> 'department' = :department"}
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
    const only = defined({ department: query.department });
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
