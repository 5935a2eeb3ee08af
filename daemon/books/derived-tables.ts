// Checks the tables that repeat parts of the ledger's rows for statements and reports. The hash chain does not
// cover them.
import type { LongWork } from "#domain/long-work.ts";
import { type AlertRow, isPosted, type JobRow, type Row } from "#domain/money/ledger.ts";
import { toCanonicalJson } from "./hash-chain.ts";
import { toReportLine } from "./job-report.ts";
import type { BooksFile } from "./ledger-database.ts";
import { iterateStoredRows } from "./queries.ts";
import { paidSql } from "./reports/charge-sums.ts";

/** Describes the first row that a table repeats wrongly. The rows themselves must have been verified. */
export function* findDerivedDamage(books: BooksFile): LongWork<string | undefined> {
  for (const { seq, id, json } of iterateStoredRows(books)) {
    if (!books.guard(() => isRepeatedRightly(books, seq, JSON.parse(json) as Row)))
      return `Row ${seq} (${id}): the tables for statements and reports say something else than its text.`;
    yield;
  }
  return undefined;
}

function isRepeatedRightly(books: BooksFile, seq: number, row: Row): boolean {
  if (row.kind === "job") return hasReportLine(books, seq, row);
  if (row.kind === "alert") return hasAlert(books, seq, row);
  const leg = "SELECT amount FROM leg WHERE account = ? AND currency = ? AND seq = ? AND place = ?";
  return (isPosted(row) ? row.legs : []).every(
    ({ account, currency, amount }, place) =>
      books.prepareOnce(leg).get(account, currency, seq, place)?.amount === amount,
  );
}

const paidForJobSql = `SELECT ${paidSql.charged} AS charged, ${paidSql.budgets} AS budgets FROM row WHERE reservation = ? AND kind = 'charge'`;

function hasReportLine(books: BooksFile, seq: number, row: JobRow): boolean {
  if (!row.report) return true;
  const stored = books.prepareOnce("SELECT * FROM job_report WHERE seq = ?").get(seq);
  const paid = books.prepareOnce(paidForJobSql).get(row.reservation ?? `job.${row.job}`) ?? {};
  // An earlier release wrote lines without these columns.
  const defaults: Record<string, unknown> = { service: null, budgets: 0, establishment: 0 };
  return Object.entries(toReportLine(row, row.report)).every(
    ([column, value]) =>
      stored &&
      ([value, paid[column], defaults[column]].includes(stored[column]) || isSameJson(value, stored[column])),
  );
}

/** A line is written before its row's keys are sorted. */
function isSameJson(a: unknown, b: unknown): boolean {
  try {
    return toCanonicalJson(JSON.parse(String(a))) === toCanonicalJson(JSON.parse(String(b)));
  } catch {
    return false;
  }
}

function hasAlert(books: BooksFile, seq: number, { device, cause, supply, since, until }: AlertRow): boolean {
  const sql =
    "SELECT 1 FROM alert WHERE began = ? AND kind = ? AND name = ? AND cause = ? AND supply IS ? AND since = ?";
  return (
    until !== undefined ||
    books.prepareOnce(sql).get(seq, device.kind, device.name, cause, supply ?? null, since) !== undefined
  );
}
