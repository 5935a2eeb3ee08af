// Sums of jobs for reports: by department, user, printer, activity, group, format or source. And movements of money, by kind.
import { defined } from "../domain/defined.ts";
import type { PrinterName } from "../domain/ids.ts";
import {
  byPages,
  isShown,
  type LateRowsQuery,
  noSums,
  type SumsQuery,
  reportKeys,
  type ReportLine,
  type ReportResult,
  type ReportSums,
  type TransactionsQuery,
} from "../domain/report.ts";
import { type SavingCause, savingCauses } from "../domain/saving.ts";
import type { BooksFile } from "./books.ts";
import { mayStandAlone } from "./schema.ts";

type ReportFilter = Pick<SumsQuery, "only" | "users" | "departments">;

/** The tables of a ledger, in whichever file they are read. */
export type LedgerTables = Pick<BooksFile, "database" | "guard">;

export const fields = Object.keys(noSums) as readonly (keyof ReportSums)[];
export const sums = fields.map((field) => `coalesce(sum(${field}), 0) AS ${field}`).join(", ");

const side = (place: number): string => `coalesce(json_extract(sizes, '$.a4[${place}]'), 0)`;
/** Most jobs save nothing: their text need not be read. */
const saved = (cause: SavingCause, part: "amount" | "sheets" = "amount"): string =>
  `iif(saved = '{}', 0, coalesce(json_extract(saved, '$."${cause}".${part}'), 0))`;
/** Column whose index finds the rows: their times for a period, their numbers for rows that came since. "+" hides the other from SQLite. */
export type FoundBy = "at" | "seq";
const within = (table: string, by: FoundBy): string => {
  const [at, seq] = by === "at" ? [`${table}.at`, `+${table}.seq`] : [`+${table}.at`, `${table}.seq`];
  return `${at} >= :from AND ${at} < :to AND ${seq} > :after AND ${seq} <= :upTo`;
};

/** Scans and faxes make no printed side. */
const onPaper = (sides: string): string => `iif(service IN ('scan', 'fax'), 0, ${sides})`;

/** Joins the row of a charge's job, and that job's facts where it has any. */
const jobOfCharge = `LEFT JOIN row AS job ON job.id = 'job.' || json_extract(charge.json, '$.job') || '/0'
  LEFT JOIN job_report ON job_report.seq = job.seq`;
/** The row of the job holds this charge. Not so for an order that was finished after a jam, or a second print at a cut-off box. */
const isInJobRow =
  "coalesce(job.reservation IS charge.reservation AND json_extract(job.json, '$.charged') > 0, 0)";
const ofCharge = (fact: string): string =>
  `iif(${isInJobRow}, job_report.${fact}, json_extract(charge.json, '$.${fact}'))`;
/** Columns of `facts` before the amount, for a row that moves money and no paper. */
const factsOfCharge = `${ofCharge("user")}, printer, ${ofCharge("department")}, ${ofCharge("activity")}, format, source,
  coalesce(groups, '[]'), 0, 0, 0, 0, 0, 0, 0, 0`;

/**
 * Jobs and refunds of the period, and charges that no job holds. A refund counts when it is given, for the department and the activity of
 * its charge.
 */
const facts = (by: FoundBy): string => `WITH facts AS (
  SELECT user, printer, department, activity, format, source, groups, mono + color > 0 AS jobs, ${onPaper("mono")} AS mono,
    ${onPaper("color")} AS color, ${onPaper(`${side(0)} + ${side(1)}`)} AS a4, ${onPaper("2 * two_sided")} AS twoSided,
    ${onPaper("sheets")} AS sheets, iif(service = 'copy', mono + color, 0) AS copies, iif(service = 'scan', mono + color, 0) AS scans,
    charged, saved LIKE '%"not-released"%' AS unprinted,
    ${saved("not-released")} AS savedNotReleased, ${saved("black")} AS savedBlack, ${saved("two-sided")} AS savedTwoSided,
    ${saved("cheaper")} AS savedCheaper, ${savingCauses.map((cause) => saved(cause, "sheets")).join(" + ")} AS savedSheets,
    saved LIKE '%"declined"%' AS declined
  FROM job_report WHERE ${within("job_report", by)}
  UNION ALL
  SELECT ${factsOfCharge}, -json_extract(refund.json, '$.legs[0].amount'), 0, 0, 0, 0, 0, 0, 0
  FROM row AS refund
  JOIN row AS charge ON charge.id = json_extract(refund.json, '$.corrects') AND +charge.kind = 'charge' ${jobOfCharge}
  WHERE refund.kind = 'refund' AND ${within("refund", by)}
    AND iif(${isInJobRow}, job_report.seq IS NOT NULL, charge.id LIKE 'order.%' OR json_extract(charge.json, '$.standalone'))
  UNION ALL
  SELECT ${factsOfCharge}, json_extract(charge.json, '$.legs[#-1].amount'), 0, 0, 0, 0, 0, 0, 0
  FROM (SELECT * FROM row WHERE ${mayStandAlone} AND ${within("row", by)}) AS charge ${jobOfCharge}
  WHERE NOT ${isInJobRow}
)`;

/** Rows of a ledger that are summed up: those of a time, after one row and up to another. */
export interface RowRange {
  readonly from: number;
  readonly to: number;
  readonly after: number;
  readonly upTo: number;
}

/** Rows that a query covers: those of its period, from the ledger's beginning up to `upTo`. */
export const rangeOf = ({ from, to, upTo = Number.MAX_SAFE_INTEGER }: TransactionsQuery): RowRange => ({
  from,
  to,
  after: 0,
  upTo,
});

/** Calls `act` while the facts of these rows are in a table of their own: several sums of them read each row once. */
export function withFacts(books: LedgerTables, range: RowRange, act: () => void): void {
  books.database.prepare(`CREATE TEMP TABLE facts AS ${facts("seq")} SELECT * FROM facts`).run({ ...range });
  act();
  books.database.exec("DROP TABLE temp.facts");
}

/** One after the other: what SQLite gives for all of fifty thousand people would fill the thread. `range` absent: of the table that {@link withFacts} made. */
export function* jobLines(
  books: LedgerTables,
  asked: ReportFilter & Pick<SumsQuery, "by">,
  range?: RowRange,
): Generator<ReportLine> {
  const { by } = asked;
  const { where, given } = filterOf(asked);
  const [column, table] =
    by === "group"
      ? ["coalesce(each.value, '')", "facts LEFT JOIN json_each(groups) AS each"]
      : [`coalesce(${by}, '')`, "facts"];
  const lines = books.database
    .prepare(
      `${range ? facts("at") : ""} SELECT ${column} AS key, ${sums} FROM ${table} ${where} GROUP BY 1 ORDER BY 1`,
    )
    .iterate({ ...range, ...given });
  for (const line of lines) {
    const found = lineIn(line);
    if (isSomething(found)) yield found;
  }
}

/** Reads a line of a report out of a row that SQLite answered. */
export const lineIn = (row: Record<string, unknown>): ReportLine => ({
  key: String(row["key"]),
  ...sumsIn(row),
});

/** Each job once, whichever groups its user is in. */
export function jobTotal(
  books: LedgerTables,
  asked: ReportFilter,
  range?: RowRange,
  by: FoundBy = "at",
): ReportSums {
  const { where, given } = filterOf(asked);
  return sumsIn(
    books.database
      .prepare(`${range ? facts(by) : ""} SELECT ${sums} FROM facts ${where}`)
      .get({ ...range, ...given }),
  );
}

/** Says whether any sum of a line is not zero. */
export const isSomething = (line: ReportSums): boolean => fields.some((field) => line[field] !== 0);

/** Values of a statement that reads what some people or departments did. */
const givenBy = ({ users, departments }: Pick<SumsQuery, "users" | "departments">) =>
  users ? { users: JSON.stringify(users), departments: JSON.stringify(departments ?? []) } : {};

/** Condition for it: `user` and `unit` are the columns. */
const isTheirs = (user: string, unit: string): string =>
  `(${user} IN (SELECT value FROM json_each(:users)) OR ${unit} IN (SELECT value FROM json_each(:departments)))`;

function filterOf({ only = {}, users, departments }: ReportFilter) {
  const narrowed = reportKeys.filter((key) => only[key] !== undefined);
  // Compared as they are, so that an index finds them.
  const where = narrowed.map((key) => {
    if (key === "group") return "EXISTS (SELECT 1 FROM json_each(groups) WHERE value = :only_group)";
    return only[key] === "" ? `${key} IS NULL` : `${key} = :only_${key}`;
  });
  if (users) where.push(isTheirs("user", "department"));
  return {
    where: where.length === 0 ? "" : `WHERE ${where.join(" AND ")}`,
    given: {
      ...givenBy(defined({ users, departments })),
      ...Object.fromEntries(
        narrowed.flatMap((key) =>
          key !== "group" && only[key] === "" ? [] : [[`only_${key}`, only[key] ?? ""]],
        ),
      ),
    },
  };
}

/** Says whether a filter narrows a report to some users, or by a fact of the jobs. */
export const isNarrowed = ({ only = {}, users }: ReportFilter): boolean =>
  users !== undefined || Object.values(only).some((value) => value !== undefined);

/** Reads every row of the period; `daemon/books/report-sums.ts` answers the same from sums that it keeps. */
export const report = (books: BooksFile, asked: SumsQuery): ReportResult =>
  books.guard(() => {
    const range = rangeOf(asked);
    return {
      ...pageOf([...jobLines(books, asked, range)], asked),
      total: jobTotal(books, asked, range),
      unknown: isNarrowed(asked) ? noSums : unknown(books, range),
      upTo: Math.min(range.upTo, lastRow(books)),
    };
  });

/** Some lines, those with the most pages first; the lines after them in one sum. */
function pageOf(
  lines: readonly ReportLine[],
  { most, skip = 0 }: Pick<SumsQuery, "most" | "skip">,
): Pick<ReportResult, "lines" | "others"> {
  if (most === undefined) return { lines };
  const sorted = lines.filter(isShown).toSorted(byPages);
  const others = sorted.slice(skip + most);
  return {
    lines: sorted.slice(skip, skip + most),
    ...(others.length > 0 ? { others: { n: others.length, sums: added(others) } } : {}),
  };
}

/** Number of the ledger's last row; 0 for an empty one. */
export const lastRow = (books: LedgerTables): number =>
  Number(books.database.prepare("SELECT max(seq) AS last FROM row").get()?.["last"] ?? 0);

/** Reads the sums out of a row that SQLite answered; missing ones are 0. */
export const sumsIn = (row: Record<string, unknown> | undefined): ReportSums =>
  Object.fromEntries(fields.map((field) => [field, Number(row?.[field] ?? 0)])) as unknown as ReportSums;

/** Jobs without facts, less their refunds: their pages and charges are known, and nothing else. */
export function unknown(books: LedgerTables, range: RowRange, by: FoundBy = "at"): ReportSums {
  const of = (field: string): string => `coalesce(sum(json_extract(json, '$.${field}')), 0)`;
  const found = books.database
    .prepare(
      `SELECT count(*) AS jobs, ${of("impressions")} - ${of("impressionsColor")} AS mono, ${of("impressionsColor")} AS color,
         ${of("sheets")} AS sheets, ${of("charged")} AS charged
       FROM row WHERE +kind = 'job' AND ${within("row", by)} AND NOT EXISTS (SELECT 1 FROM job_report WHERE job_report.seq = row.seq)
         AND json_extract(json, '$.impressions') > 0`,
    )
    .get({ ...range });
  const refunds = books.database
    .prepare(
      `SELECT coalesce(sum(json_extract(refund.json, '$.legs[0].amount')), 0) AS amount
       FROM row AS refund JOIN row AS charge ON charge.id = json_extract(refund.json, '$.corrects') AND +charge.kind = 'charge' ${jobOfCharge}
       WHERE refund.kind = 'refund' AND ${within("refund", by)} AND ${isInJobRow} AND job_report.seq IS NULL`,
    )
    .get({ ...range });
  const jobs = sumsIn(found);
  return { ...jobs, charged: jobs.charged - Number(refunds?.["amount"] ?? 0) };
}

/** Lines such as `top-up cash`: the kind, and the account on the other side. */
export function moneyLines(
  books: LedgerTables,
  { users, departments, department }: Pick<TransactionsQuery, "users" | "departments" | "department">,
  range: RowRange,
  by: FoundBy = "at",
): ReportLine[] {
  const found = books.database
    .prepare(
      `SELECT kind || ' ' || coalesce(json_extract(json, '$.legs[1].account'), '') AS key, count(*) AS jobs,
         sum(json_extract(json, '$.legs[0].amount')) AS charged
       FROM row WHERE kind IN ('charge', 'refund', 'top-up', 'adjustment') AND ${within("row", by)}
         ${users ? `AND ${isTheirs("json_extract(json, '$.user')", "json_extract(json, '$.department')")}` : ""}
         ${department === undefined ? "" : "AND json_extract(json, '$.department') = :department"}
       GROUP BY 1 ORDER BY 1`,
    )
    .all({ ...range, ...givenBy(defined({ users, departments })), ...defined({ department }) });
  return found.map(lineIn);
}

/** Sums the movements of money in a period, by kind. */
export const transactions = (books: BooksFile, asked: TransactionsQuery): ReportResult =>
  books.guard(() => {
    const range = rangeOf(asked);
    const lines = moneyLines(books, asked, range);
    return { lines, total: added(lines), unknown: noSums, upTo: Math.min(range.upTo, lastRow(books)) };
  });

const lateRange = ({ before, after, upTo }: LateRowsQuery): RowRange => ({
  from: 0,
  to: before,
  after,
  upTo,
});

/** Jobs and refunds that an earlier report lacked. */
export const lateJobs = (books: BooksFile, asked: LateRowsQuery): ReportSums =>
  books.guard(() => {
    const only = asked.department === undefined ? {} : { department: asked.department };
    return jobTotal(books, { only }, lateRange(asked), "seq");
  });

/** Movements of money that an earlier report lacked. */
export const lateMovements = (books: BooksFile, asked: LateRowsQuery): ReportSums =>
  books.guard(() =>
    added(
      moneyLines(
        books,
        asked.department === undefined ? {} : { department: asked.department },
        lateRange(asked),
        "seq",
      ),
    ),
  );

/** Adds lines up, field by field. */
export const added = (lines: readonly ReportSums[]): ReportSums =>
  Object.fromEntries(
    fields.map((field) => [field, lines.reduce((sum, line) => sum + line[field], 0)]),
  ) as unknown as ReportSums;

/** Time of the last print of each printer, ms since 1970. Printers that never printed are not in it. */
export function lastPrints(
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
