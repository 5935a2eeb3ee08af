// Adds up and ranks a report's lines in temporary tables. Only the page that is asked for leaves SQLite: the
// lines of 50,000 users would take most of a report's time, and exhaust the thread's memory.
import type { DatabaseSync } from "node:sqlite";
import type { ReportLine, ReportResult, ReportSums, SumsQuery } from "#domain/reports/report.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { type LinesSql, sumColumnsSql, sumFields, toReportLine, toReportSums } from "./report-queries.ts";

export const buildAddToSumsSql = (fields = sumFields): string =>
  `ON CONFLICT DO UPDATE SET ${fields.map((field) => `${field} = ${field} + excluded.${field}`).join(", ")}`;
const totalSavedSql = "(savedNotReleased + savedBlack + savedTwoSided + savedCheaper)";
const isShownSql = `(mono + color <> 0 OR scans <> 0 OR charged <> 0 OR budgets <> 0 OR unpaid <> 0 OR establishment <> 0
  OR unprinted > 0 OR ${totalSavedSql} > 0)`;

/** A table with one line of sums for each key. */
export class SummedLines {
  protected readonly database: DatabaseSync;
  protected readonly table: string;

  constructor(database: DatabaseSync, name: string) {
    this.database = database;
    this.table = `temp.${name}`;
    const columns = sumFields.map((field) => `${field} INTEGER DEFAULT 0`).join(", ");
    database.exec(`CREATE TABLE ${this.table} (key TEXT PRIMARY KEY, ${columns}) WITHOUT ROWID`);
  }

  clear(): void {
    this.database.exec(`DELETE FROM ${this.table}`);
  }

  /** Adds lines to those with the same keys, or subtracts them. */
  add(lines: readonly ReportLine[] | LinesSql, sign: 1 | -1 = 1): void {
    if ("sql" in lines) {
      const { sql, fields, named = {}, positional = [] } = lines;
      const signed = fields.map((field) => (sign < 0 ? `-${field}` : field)).join(", ");
      this.database
        .prepare(`INSERT INTO ${this.table} (key, ${fields.join(", ")})
           SELECT key, ${signed} FROM (${sql}) WHERE true ${buildAddToSumsSql(fields)}`)
        .run(named, ...positional);
      return;
    }
    const insert = this.database.prepare(
      `INSERT INTO ${this.table} VALUES (?, ${sumFields.map(() => "?").join(", ")}) ${buildAddToSumsSql()}`,
    );
    for (const line of lines) insert.run(line.key, ...sumFields.map((field) => sign * line[field]));
  }

  /** Adds up the lines whose keys differ only in capitals and accents. */
  mergeSpellings(): void {
    const lines = this.list();
    const spellings = new Map(lines.map(({ key }) => [foldForSearch(key), key]));
    if (spellings.size === lines.length) return;
    this.clear();
    this.add(lines.map((line) => ({ ...line, key: spellings.get(foldForSearch(line.key)) ?? line.key })));
  }

  sum(): ReportSums {
    return toReportSums(this.database.prepare(`SELECT ${sumColumnsSql} FROM ${this.table}`).get());
  }

  /** Lists the lines that are not all zero in the order of their keys: all, or those of `keys`. */
  list(keys?: readonly string[]): ReportLine[] {
    const select = this.database.prepare(
      `SELECT * FROM ${this.table} WHERE (${sumFields.join(" OR ")})
       ${keys ? "AND key IN (SELECT value FROM json_each(?))" : ""} ORDER BY key`,
    );
    return Array.from(keys ? select.iterate(JSON.stringify(keys)) : select.iterate(), toReportLine);
  }
}

/** The shown lines that come after a place in the ranking. */
interface Remainder {
  readonly after: number;
  readonly n: number;
  readonly sums: ReportSums;
}

/** Lines that are read page by page, those with the most pages or the highest cost first. */
export class RankedLines extends SummedLines {
  /** All shown lines, from which a first page is subtracted. */
  #shown: Remainder | undefined;
  /** What the last page left. An export asks for the next page, and then nothing is summed again. */
  #remainder: Remainder | undefined;

  constructor(database: DatabaseSync, name: string) {
    super(database, name);
    database.exec(`CREATE TABLE ${this.table}_rank (place INTEGER PRIMARY KEY, key TEXT)`);
  }

  /** Ranks the lines that a report shows, and returns the sum of all lines. */
  rank(order: SumsQuery["order"]): ReportSums {
    const { database, table } = this;
    database.exec(`DELETE FROM ${table}_rank`);
    const { changes } = database
      .prepare(
        `INSERT INTO ${table}_rank (key) SELECT key FROM ${table} WHERE ${isShownSql}
         ORDER BY ${order === "cost" ? "charged + unpaid + establishment DESC," : ""} mono + color DESC, ${totalSavedSql} DESC, key`,
      )
      .run();
    const total = this.sum();
    const hidden = database.prepare(`SELECT ${sumColumnsSql} FROM ${table} WHERE NOT ${isShownSql}`).get();
    this.#remainder = undefined;
    this.#shown = { after: 0, n: Number(changes), sums: subtractLines(total, [toReportSums(hidden)]) };
    return total;
  }

  readPage(skip: number, maxLines: number): Pick<ReportResult, "lines" | "others"> {
    const rows = this.#selectAfter("line.*", "ORDER BY place LIMIT ?").iterate(skip, maxLines);
    const lines = Array.from(rows, toReportLine);
    const before =
      [this.#shown, this.#remainder].find((each) => each?.after === skip) ?? this.#sumAfter(skip);
    const others = { n: before.n - lines.length, sums: subtractLines(before.sums, lines) };
    this.#remainder = { after: skip + maxLines, ...others };
    return { lines, ...(others.n > 0 ? { others } : {}) };
  }

  #sumAfter(after: number): Remainder {
    const row = this.#selectAfter(`count(*) AS n, ${sumColumnsSql}`).get(after);
    return { after, n: Number(row?.["n"]), sums: toReportSums(row) };
  }

  #selectAfter(columns: string, ending = "") {
    return this.database.prepare(
      `SELECT ${columns} FROM ${this.table}_rank CROSS JOIN ${this.table} AS line USING (key) WHERE place > ? ${ending}`,
    );
  }
}

function subtractLines(total: ReportSums, lines: readonly ReportSums[]): ReportSums {
  const rest = { ...total };
  for (const field of sumFields) for (const line of lines) rest[field] -= line[field];
  return rest;
}
