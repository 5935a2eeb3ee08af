// Sums of each month and quarter, kept in a file beside the ledger, so that a report of a year reads some thousand lines instead of millions.
// The file says up to which row it counts; it is brought up to date before each report, and made anew from the ledger where it is missing or
// of another.
import { DatabaseSync } from "node:sqlite";
import { dateOf, momentOf } from "../runtime/clock.ts";
import {
  noSums,
  type SumsQuery,
  type ReportKey,
  reportKeys,
  type ReportLine,
  type ReportResult,
  type ReportSums,
  type TransactionsQuery,
} from "../domain/report.ts";
import {
  added,
  fields,
  isNarrowed,
  isSomething,
  jobLines,
  jobTotal,
  lastRow,
  lineIn,
  type LedgerTables,
  moneyLines,
  type RowRange,
  rangeOf,
  sums,
  sumsIn,
  unknown,
  withFacts,
} from "./reports.ts";

/** Kinds of lines beside those of jobs: all jobs once, those without facts, movements of money. */
type KeptKey = ReportKey | "total" | "unknown" | "transaction";

const saved = "(savedNotReleased + savedBlack + savedTwoSided + savedCheaper)";

/** Raised when the same rows give other sums: the file is then counted anew. */
const countingVersion = 1;

/** Rows in one transaction of the file: some seconds on a small box. */
const rowsAtOnce = 250_000;

export class ReportSumsFile {
  readonly #books: LedgerTables;
  /** Report whose lines are in the table `found`. */
  #report: ({ readonly id: string } & Pick<ReportResult, "total" | "unknown">) | undefined;

  /** `file`: "" for one that ends with this object. */
  constructor(ledger: string, file: string) {
    const database = new DatabaseSync(file === "" ? ":memory:" : file);
    database.exec("PRAGMA busy_timeout = 5000; PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL");
    // A version with other sums made them: they are counted anew.
    const kept = database.prepare("SELECT name FROM pragma_table_info('span_sum')").all();
    const hasOtherFields =
      kept
        .slice(3)
        .map(({ name }) => name)
        .join() !== fields.join();
    if (hasOtherFields || database.prepare("PRAGMA user_version").get()?.["user_version"] !== countingVersion)
      database.exec(`BEGIN IMMEDIATE; DROP TABLE IF EXISTS month_sum; DROP TABLE IF EXISTS span_sum; DROP TABLE IF EXISTS counted;
        PRAGMA user_version = ${countingVersion}; COMMIT`);
    database.exec(`CREATE TABLE IF NOT EXISTS span_sum (
        key TEXT NOT NULL, span INTEGER NOT NULL, value TEXT NOT NULL, ${fields.map((field) => `${field} INTEGER NOT NULL`).join(", ")},
        PRIMARY KEY (key, span, value)
      ) WITHOUT ROWID;
      CREATE TABLE IF NOT EXISTS counted (one INTEGER PRIMARY KEY CHECK (one = 1), seq INTEGER NOT NULL, hash BLOB);`);
    const columns = fields.map((field) => `${field} INTEGER`).join(", ");
    database.exec(`CREATE TEMP TABLE part (key TEXT, ${columns});
      CREATE TEMP TABLE found (place INTEGER PRIMARY KEY, key TEXT, isShown INTEGER, ${columns})`);
    database.prepare("ATTACH ? AS ledger").run(ledger);
    this.#books = { database, guard: (act) => act() };
  }

  close(): void {
    this.#books.database.close();
  }

  /** Counts the rows that came since. Answers the last. `tell`: part that is done, from 0 to 1. */
  catchUp(tell: (part: number) => void = () => undefined): number {
    const { database } = this.#books;
    const last = lastRow(this.#books);
    const first = this.#counted();
    for (let after = first; after < last; after += rowsAtOnce) {
      const upTo = Math.min(last, after + rowsAtOnce);
      // Not IMMEDIATE, which would lock the ledger, too: its rows are written during the count.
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
      tell((upTo - first) / (last - first));
    }
    return last;
  }

  /** The lines of the last report stay in a table, in their order: a file reads them page by page. */
  report({ most, skip = 0, ...asked }: SumsQuery): ReportResult {
    const last = this.catchUp();
    const upTo = Math.min(last, asked.upTo ?? last);
    const id = JSON.stringify({ ...asked, upTo });
    if (this.#report?.id !== id) {
      this.#report = undefined;
      this.#report = { id, ...this.#find({ ...asked, upTo }, upTo === last && !isNarrowed(asked)) };
    }
    const { total, unknown: notKnown } = this.#report;
    return { ...this.#page(most, skip), total, unknown: notKnown, upTo };
  }

  transactions(asked: TransactionsQuery): ReportResult {
    const last = this.catchUp();
    const upTo = Math.min(last, asked.upTo ?? last);
    const isKept = upTo === last && asked.users === undefined && asked.department === undefined;
    this.#add(isKept ? "transaction" : undefined, rangeOf({ ...asked, upTo }), (edge) =>
      moneyLines(this.#books, asked, edge),
    );
    const found = this.#books.database
      .prepare(`SELECT key, ${sums} FROM temp.part GROUP BY key ORDER BY key`)
      .all();
    const lines = found.map(lineIn).filter(isSomething);
    return { lines, total: added(lines), unknown: noSums, upTo };
  }

  /** Puts the lines into the table `found`. `isKept`: the sums of months answer it. */
  #find(asked: SumsQuery, isKept: boolean): Pick<ReportResult, "total" | "unknown"> {
    const { database } = this.#books;
    const range = rangeOf(asked);
    this.#add(isKept ? asked.by : undefined, range, (edge) => jobLines(this.#books, asked, edge));
    const columns = fields.join(", ");
    database.exec(`DELETE FROM temp.found;
      INSERT INTO temp.found (key, isShown, ${columns})
      SELECT key, mono + color > 0 OR scans > 0 OR charged <> 0 OR unprinted > 0 OR ${saved} > 0 AS isShown, ${columns}
      FROM (SELECT key, ${sums} FROM temp.part GROUP BY key) WHERE ${fields.map((field) => `${field} <> 0`).join(" OR ")}
      ORDER BY isShown DESC, mono + color DESC, ${saved} DESC, key`);
    // Jobs of people in two groups are in two lines; all other lines hold each job once.
    if (asked.by === "group")
      this.#add(isKept ? "total" : undefined, range, (edge) => [
        { key: "", ...jobTotal(this.#books, asked, edge) },
      ]);
    const total = this.#sum();
    if (!isKept) return { total, unknown: isNarrowed(asked) ? noSums : unknown(this.#books, range) };
    this.#add("unknown", range, (edge) =>
      this.#hasUnknown() ? [{ key: "", ...unknown(this.#books, edge) }] : [],
    );
    return { total, unknown: this.#sum() };
  }

  #sum = (): ReportSums => sumsIn(this.#books.database.prepare(`SELECT ${sums} FROM temp.part`).get());

  #page(most: number | undefined, skip: number): Pick<ReportResult, "lines" | "others"> {
    const { database } = this.#books;
    const lines: ReportLine[] = [];
    const [where, given] =
      most === undefined
        ? ["ORDER BY key", []]
        : ["WHERE place > ? AND place <= ? AND isShown ORDER BY place", [skip, skip + most]];
    for (const row of database
      .prepare(`SELECT key, ${fields.join(", ")} FROM temp.found ${where}`)
      .iterate(...given))
      lines.push(lineIn(row));
    if (most === undefined) return { lines };
    const left = database
      .prepare(`SELECT count(*) AS n, ${sums} FROM temp.found WHERE place > ? AND isShown`)
      .get(skip + most);
    const n = Number(left?.["n"]);
    return { lines, ...(n > 0 ? { others: { n, sums: sumsIn(left) } } : {}) };
  }

  /**
   * Fills the table `part` with sums of whole months, and with rows for what these have too much or too little at both ends of the period:
   * sums can be taken away from each other, so at most half a month is read at each end, and some hours where the period begins with a month
   * of the place. `key` absent: with the rows alone.
   */
  #add(
    key: KeptKey | undefined,
    { from, to, ...rows }: RowRange,
    read: (edge: RowRange) => Iterable<ReportLine>,
  ): void {
    const { database } = this.#books;
    database.exec("DELETE FROM temp.part");
    const put = database.prepare(`INSERT INTO temp.part VALUES (?, ${fields.map(() => "?").join(", ")})`);
    const add = (edge: Pick<RowRange, "from" | "to">, sign: 1 | -1): void => {
      for (const line of read({ ...edge, ...rows }))
        put.run(line.key, ...fields.map((field) => sign * line[field]));
    };
    // After the last row there is nothing to take away: today's report of this month reads its sums.
    const first = nearestMonth(from);
    const end = this.#isPastEnd(to) ? monthOf(to) + 1 : nearestMonth(to);
    if (key === undefined || first >= end) return add({ from, to }, 1);
    const whole = database.prepare(
      `INSERT INTO temp.part SELECT value, ${fields.join(", ")} FROM span_sum WHERE key = ? AND span >= ? AND span < ?`,
    );
    for (const [begin, after] of spansBetween(first, end)) whole.run(key, begin, after);
    const begins = beginningOf(first);
    const ends = beginningOf(end);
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
    const found = this.#books.database
      .prepare("SELECT min(at) AS first, max(at) AS last FROM row WHERE seq > ? AND seq <= ?")
      .get(after, upTo);
    const put = this.#books.database.prepare(
      `INSERT INTO span_sum VALUES (?, ?, ?, ${fields.map(() => "?").join(", ")})
       ON CONFLICT (key, span, value) DO UPDATE SET ${fields.map((field) => `${field} = ${field} + excluded.${field}`).join(", ")}`,
    );
    for (let month = monthOf(Number(found?.["first"])); month <= monthOf(Number(found?.["last"])); month++) {
      const range = { from: beginningOf(month), to: beginningOf(month + 1), after, upTo };
      const keep = (key: KeptKey, lines: Iterable<ReportLine>): void => {
        for (const line of lines)
          for (const span of [month, quarterOf(month)])
            put.run(key, span, line.key, ...fields.map((field) => line[field]));
      };
      withFacts(this.#books, range, () => {
        for (const by of reportKeys) keep(by, jobLines(this.#books, { by }));
        keep("total", [{ key: "", ...jobTotal(this.#books, {}) }].filter(isSomething));
      });
      keep("unknown", [{ key: "", ...unknown(this.#books, range, "seq") }].filter(isSomething));
      keep("transaction", moneyLines(this.#books, {}, range, "seq"));
    }
  }

  /** Last row that is counted. A ledger that came from a backup, or from another box, may have another row there: then all is counted anew. */
  #counted(): number {
    const { database } = this.#books;
    const row = database.prepare("SELECT seq, hash FROM counted").get();
    if (row === undefined) return 0;
    const here = this.#hashOf(Number(row["seq"]));
    const kept = row["hash"];
    if (here !== null && kept !== null && Buffer.from(here).equals(kept as Uint8Array))
      return Number(row["seq"]);
    database.exec("BEGIN IMMEDIATE; DELETE FROM span_sum; DELETE FROM counted; COMMIT");
    return 0;
  }

  #hashOf(seq: number): Uint8Array | null {
    const row = this.#books.database.prepare("SELECT hash FROM row WHERE seq = ?").get(seq);
    return (row?.["hash"] as Uint8Array | undefined) ?? null;
  }
}

/** Months since the year 0 in Greenwich: a ledger knows no time zones, and each site may have its own. */
const monthOf = (at: number): number => dateOf(at).getUTCFullYear() * 12 + dateOf(at).getUTCMonth();
const beginningOf = (month: number): number =>
  momentOf(
    `${String(Math.floor(month / 12)).padStart(4, "0")}-${String((month % 12) + 1).padStart(2, "0")}-01T00:00:00Z`,
  );
const nearestMonth = (at: number): number => {
  const month = monthOf(at);
  return at - beginningOf(month) <= beginningOf(month + 1) - at ? month : month + 1;
};

/** Number of the first quarter: quarters come after all months. */
const firstQuarter = 1_000_000;
const quarterOf = (month: number): number => firstQuarter + Math.floor(month / 3);

/** Whole quarters, and the months before and after them; each from its first span to the one after its last. */
function spansBetween(first: number, end: number): (readonly [number, number])[] {
  const begins = Math.ceil(first / 3);
  const ends = Math.floor(end / 3);
  if (begins >= ends) return [[first, end]];
  return [
    [first, begins * 3],
    [firstQuarter + begins, firstQuarter + ends],
    [ends * 3, end],
  ];
}
