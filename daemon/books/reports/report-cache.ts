// Caches daily, monthly and quarterly sums in a file beside the ledger, so that a yearly report reads
// thousands of lines instead of millions. The cache is updated before each report, and rebuilt if it is
// missing or belongs to another ledger.
import { DatabaseSync } from "node:sqlite";
import {
  noSums,
  type PeriodSums,
  type PeriodsQuery,
  type ReportLine,
  type ReportResult,
  type ReportSums,
  reportKeys,
  type SumsQuery,
  type TransactionsQuery,
} from "#domain/reports/report.ts";
import { dayMs } from "#domain/time-units.ts";
import { findMovedRowsSql } from "../job-moves.ts";
import { addFoldedFunction } from "../schema.ts";
import type { LedgerTables } from "./charge-sums.ts";
import { findFirstJob, listBudgetLines } from "./cost-queries.ts";
import { buildAddToSumsSql, RankedLines, SummedLines } from "./report-lines.ts";
import {
  addReportSums,
  buildGroupingSql,
  buildJobLinesSql,
  buildSumColumnsSql,
  hasNonZeroSum,
  isBetweenChargeAndJob,
  isReportFiltered,
  type LinesSql,
  listTransactionLines,
  payerSql,
  type RowRange,
  readLastSeq,
  type SumFields,
  sumColumnsSql,
  sumFields,
  sumJobs,
  sumJobsWithoutReport,
  toReportLine,
  toRowRange,
  withFacts,
} from "./report-queries.ts";
import {
  type CacheKey,
  type CacheSelection,
  dailyKeys,
  selectAll,
  selectCachedSums,
} from "./report-selection.ts";
import {
  coverWithDays,
  coverWithMonths,
  firstDay,
  monthOf,
  quarterOf,
  startOfMonth,
} from "./report-spans.ts";
import { buildSizeLinesSql, listSizeLines, type SizesQuery } from "./size-sums.ts";

/** Increase this when the way of summing changes, so that existing caches are rebuilt. */
const countingVersion = 8;

/** Ledger rows summed per transaction: a few seconds on a small box. */
const rowsPerTransaction = 250_000;

export class ReportSumsFile {
  readonly #books: LedgerTables;
  /** Holds sums that are read at once. */
  readonly #part: SummedLines;
  readonly #found: RankedLines;
  /** The report whose lines are currently in `#found`. */
  #report: ({ readonly id: string } & Pick<ReportResult, "total" | "unknown">) | undefined;

  /** Pass "" as `file` for an in-memory cache. */
  constructor(ledger: string, file: string) {
    const database = new DatabaseSync(file === "" ? ":memory:" : file);
    database.exec("PRAGMA busy_timeout = 5000; PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL");
    // Drop a cache that was written by a version with different columns or a different way of summing.
    const existingColumns = database.prepare("SELECT name FROM pragma_table_info('span_sum')").all();
    const hasOtherFields =
      existingColumns
        .slice(5)
        .map(({ name }) => name)
        .join() !== sumFields.join();
    if (hasOtherFields || database.prepare("PRAGMA user_version").get()?.["user_version"] !== countingVersion)
      database.exec(`BEGIN IMMEDIATE; DROP TABLE IF EXISTS month_sum; DROP TABLE IF EXISTS span_sum; DROP TABLE IF EXISTS counted;
        PRAGMA user_version = ${countingVersion}; COMMIT`);
    database.exec(`CREATE TABLE IF NOT EXISTS span_sum (
        key TEXT NOT NULL, span INTEGER NOT NULL, value TEXT NOT NULL, department TEXT NOT NULL, payer TEXT NOT NULL,
        ${sumFields.map((field) => `${field} INTEGER NOT NULL`).join(", ")},
        PRIMARY KEY (key, span, value, department, payer)
      ) WITHOUT ROWID;
      CREATE TABLE IF NOT EXISTS used_field (name TEXT PRIMARY KEY) WITHOUT ROWID;
      CREATE TABLE IF NOT EXISTS counted (one INTEGER PRIMARY KEY CHECK (one = 1), seq INTEGER NOT NULL, hash BLOB);`);
    addFoldedFunction(database);
    this.#part = new SummedLines(database, "part");
    this.#found = new RankedLines(database, "found");
    database.prepare("ATTACH ? AS ledger").run(ledger);
    this.#books = { database, guard: (operation) => operation() };
  }

  close(): void {
    this.#books.database.close();
  }

  /**
   * Adds new ledger rows to the cache and returns the last row's `seq`. `onProgress` receives the fraction
   * done, from 0 to 1.
   */
  catchUp(onProgress: (fraction: number) => void = () => undefined): number {
    const { database } = this.#books;
    const last = readLastSeq(this.#books);
    const first = this.#readLastCountedRow();
    for (let after = first; after < last; after += rowsPerTransaction) {
      const upTo = Math.min(last, after + rowsPerTransaction);
      // BEGIN IMMEDIATE would also lock the attached ledger, which must stay writable meanwhile.
      database.exec("BEGIN");
      try {
        this.#count(after, upTo);
        database
          .prepare(
            "INSERT INTO counted VALUES (1, ?, ?) ON CONFLICT (one) DO UPDATE SET seq = excluded.seq, hash = excluded.hash",
          )
          .run(upTo, this.#hashOf(upTo));
        database.exec("COMMIT");
      } catch (error) {
        database.exec("ROLLBACK");
        throw error;
      }
      onProgress((upTo - first) / (last - first));
    }
    return last;
  }

  /**
   * Returns one page of a report. The last report's sorted lines stay in a temporary table so that an export
   * can page through them.
   */
  report({ maxLines, skip = 0, keys, ...query }: SumsQuery): ReportResult {
    const last = this.catchUp();
    const upTo = Math.min(last, query.upTo ?? last);
    const id = JSON.stringify({ ...query, upTo });
    if (this.#report?.id !== id) {
      this.#report = undefined;
      this.#report = {
        id,
        ...this.#computeLines({ ...query, upTo }, upTo === last),
      };
    }
    const { total, unknown: notKnown } = this.#report;
    const page =
      maxLines === undefined ? { lines: this.#found.list(keys) } : this.#found.readPage(skip, maxLines);
    return { ...page, total, unknown: notKnown, upTo };
  }

  transactions(query: TransactionsQuery): ReportResult {
    const last = this.catchUp();
    const upTo = Math.min(last, query.upTo ?? last);
    const useCache = upTo === last && query.users === undefined && query.department === undefined;
    this.#fill(
      this.#part,
      useCache ? selectAll("transaction") : undefined,
      toRowRange({ ...query, upTo }),
      (edge) => listTransactionLines(this.#books, query, edge),
    );
    const lines = this.#part.list();
    return { lines, total: addReportSums(lines), unknown: noSums, upTo };
  }

  periodSums({ periods, ...query }: PeriodsQuery): PeriodSums {
    const last = this.catchUp();
    const upTo = Math.min(last, query.upTo ?? last);
    const sums = periods.map((period) => {
      const range = toRowRange({ ...period, upTo });
      const useCache = upTo === last;
      return addReportSums([
        this.#sumTotal(query, range, useCache),
        this.#sumUnknown(query, range, useCache),
      ]);
    });
    return { sums, ...findFirstJob(this.#books) };
  }

  budgetSpending(period: Pick<SumsQuery, "from" | "to">): ReportLine[] {
    const range = toRowRange({ ...period, upTo: this.catchUp() });
    this.#fill(this.#part, selectAll("budget"), range, (edge) => listBudgetLines(this.#books, edge));
    return this.#part.list();
  }

  sizeSums(query: SizesQuery): ReportLine[] {
    const last = this.catchUp();
    const upTo = Math.min(last, query.upTo ?? last);
    const selection = upTo === last && !isReportFiltered(query) ? selectAll("size") : undefined;
    this.#fill(this.#part, selection, toRowRange({ ...query, upTo }), (edge) =>
      listSizeLines(this.#books, query, edge),
    );
    return this.#part.list();
  }

  /** Writes the report's lines to `#found`. With `useCache`, it uses cached sums where it can. */
  #computeLines(query: SumsQuery, useCache: boolean): Pick<ReportResult, "total" | "unknown"> {
    const range = toRowRange(query);
    const selection = useCache ? selectCachedSums(query, query.by) : undefined;
    const fields = selection ? this.#listUsedFields() : sumFields;
    this.#fill(
      this.#found,
      selection,
      range,
      (edge) => buildJobLinesSql(this.#books, query, edge, fields),
      fields,
    );
    if (query.by === "group") this.#found.mergeSpellings();
    const sumOfLines = this.#found.rank(query.order);
    // In a report by group, a user in two groups counts in both, so adding up the groups would count that
    // user's jobs twice. The total therefore needs its own query. Other reports count each job once.
    const total = query.by === "group" ? this.#sumTotal(query, range, useCache) : sumOfLines;
    return { total, unknown: this.#sumUnknown(query, range, useCache) };
  }

  #sumTotal(query: Omit<PeriodsQuery, "periods">, range: RowRange, useCache: boolean): ReportSums {
    this.#fill(this.#part, useCache ? selectCachedSums(query) : undefined, range, (edge) => [
      { key: "", ...sumJobs(this.#books, query, edge) },
    ]);
    return this.#part.sum();
  }

  #sumUnknown(query: Omit<PeriodsQuery, "periods">, range: RowRange, useCache: boolean): ReportSums {
    if (isReportFiltered(query) || !this.#hasUnknown()) return noSums;
    this.#fill(this.#part, useCache ? selectAll("unknown") : undefined, range, (edge) => [
      { key: "", ...sumJobsWithoutReport(this.#books, edge) },
    ]);
    return this.#part.sum();
  }

  /**
   * Fills a table with the sums of a period. Starts from the cached sums, then adds or subtracts
   * single ledger rows to match the period's exact start and end. With daily sums, that reads only the hours
   * between local midnight and midnight UTC; with monthly sums, at most half a month at each end. Without
   * `selection`, the cache is not used.
   */
  #fill(
    table: SummedLines,
    selection: CacheSelection | undefined,
    { from, to, ...rows }: RowRange,
    read: (edge: RowRange) => readonly ReportLine[] | LinesSql,
    fields = sumFields,
  ): void {
    table.clear();
    const add = (edge: Pick<RowRange, "from" | "to">, sign: 1 | -1): void =>
      table.add(read({ ...edge, ...rows }), sign);
    if (selection === undefined) return add({ from, to }, 1);
    const { key, line, conditions, parameters } = selection;
    const cover = dailyKeys.has(key) ? coverWithDays : coverWithMonths;
    const { spans, begins, ends } = cover(from, to, this.#isPastEnd(to));
    if (!(begins < ends)) return add({ from, to }, 1);
    table.add({
      sql: `SELECT ${line} AS key, ${buildSumColumnsSql(fields)}
        FROM (SELECT value ->> 0 AS first, value ->> 1 AS next FROM json_each(?)) CROSS JOIN span_sum
        WHERE ${["span_sum.key = ?", "span >= first", "span < next", ...conditions].join(" AND ")} GROUP BY 1`,
      fields,
      positional: [JSON.stringify(spans), key, ...parameters],
    });
    if (from < begins) add({ from, to: begins }, 1);
    if (from > begins) add({ from: begins, to: from }, -1);
    if (to > ends) add({ from: ends, to }, 1);
    if (to < ends) add({ from: to, to: ends }, -1);
  }

  #isPastEnd = (at: number): boolean =>
    this.#books.database.prepare("SELECT 1 FROM row WHERE at >= ? LIMIT 1").get(at) === undefined;

  #hasUnknown(): boolean {
    return (
      this.#books.database.prepare("SELECT 1 FROM span_sum WHERE key = 'unknown' LIMIT 1").get() !== undefined
    );
  }

  #count(after: number, upTo: number): void {
    const moved = findMovedRowsSql(this.#books, { after, upTo });
    const found = this.#books.database
      .prepare(
        `SELECT min(at) AS first, max(at) AS last
         FROM (SELECT seq, at FROM row UNION ALL SELECT seq, at FROM ${moved}) WHERE seq > :after AND seq <= :upTo`,
      )
      .get({ after, upTo });
    const insert = this.#books.database.prepare(
      `INSERT INTO span_sum VALUES (?, ?, ?, '', '', ${sumFields.map(() => "?").join(", ")}) ${buildAddToSumsSql()}`,
    );
    for (let month = monthOf(Number(found?.["first"])); month <= monthOf(Number(found?.["last"])); month++) {
      const range = { from: startOfMonth(month), to: startOfMonth(month + 1), after, upTo };
      const keep = (key: CacheKey, lines: Iterable<ReportLine>): void => {
        for (const line of lines)
          for (const span of [month, quarterOf(month)])
            insert.run(key, span, line.key, ...sumFields.map((field) => line[field]));
      };
      withFacts(this.#books, range, () => {
        this.#countFacts(month);
        keep("size", this.#books.database.prepare(buildSizeLinesSql("facts")).all().map(toReportLine));
      });
      keep(
        "unknown",
        [{ key: "", ...sumJobsWithoutReport(this.#books, range, "seq") }].filter(hasNonZeroSum),
      );
      keep("transaction", listTransactionLines(this.#books, {}, range, "seq"));
      keep("budget", listBudgetLines(this.#books, range, "seq"));
    }
  }

  /**
   * Lists `jobs`, and the sums to which any job, charge or refund has added. A report's time grows with its
   * number of sums, and few sites have all of scans, budgets, debts and each kind of saving.
   */
  #listUsedFields(): SumFields {
    const used = this.#books.database.prepare("SELECT name FROM used_field").all();
    return sumFields.filter((field) => field === "jobs" || used.some(({ name }) => name === field));
  }

  #noteUsedFields(): void {
    for (const field of sumFields)
      this.#books.database.exec(
        `INSERT OR IGNORE INTO used_field SELECT '${field}' FROM facts WHERE ${field} <> 0 LIMIT 1`,
      );
  }

  /** Adds the table `facts`, which holds rows of one month, to the sums of each job attribute. */
  #countFacts(month: number): void {
    this.#noteUsedFields();
    for (const by of reportKeys) {
      const [column, join] = buildGroupingSql(by);
      const day = dailyKeys.has(by) ? `${firstDay} + CAST(at / ${dayMs} AS INTEGER)` : "NULL";
      const addSpan = (span: number | "day"): string =>
        `INSERT INTO span_sum SELECT '${by}', ${span}, line, unit, payer, ${sumColumnsSql} FROM temp.grouped
         WHERE true GROUP BY ${span === "day" ? "day, " : ""}line, unit, payer ${buildAddToSumsSql()};`;
      this.#books.database.exec(`CREATE TEMP TABLE grouped AS
          SELECT ${day} AS day, ${column} AS line, coalesce(department, '') AS unit, coalesce(${payerSql}, '') AS payer,
            ${sumColumnsSql} FROM facts ${join} GROUP BY 1, 2, 3, 4;
        ${addSpan(month)} ${addSpan(quarterOf(month))} ${dailyKeys.has(by) ? addSpan("day") : ""}
        DROP TABLE temp.grouped`);
    }
  }

  /**
   * Returns the last ledger row that the cached sums include. Clears the cache if that row now has a
   * different hash, as it may after the ledger was restored from a backup or another box, or if the
   * ledger was then being copied and ended in the middle of a print.
   */
  #readLastCountedRow(): number {
    const { database } = this.#books;
    const row = database.prepare("SELECT seq, hash FROM counted").get();
    if (row === undefined) return 0;
    const ledgerHash = this.#hashOf(Number(row["seq"]));
    const cachedHash = row["hash"];
    if (
      ledgerHash !== null &&
      cachedHash !== null &&
      Buffer.from(ledgerHash).equals(cachedHash as Uint8Array) &&
      !isBetweenChargeAndJob(this.#books, Number(row["seq"]))
    )
      return Number(row["seq"]);
    database.exec("BEGIN IMMEDIATE; DELETE FROM span_sum; DELETE FROM counted; COMMIT");
    return 0;
  }

  #hashOf(seq: number): Uint8Array | null {
    const row = this.#books.database.prepare("SELECT hash FROM row WHERE seq = ?").get(seq);
    return (row?.["hash"] as Uint8Array | undefined) ?? null;
  }
}
