// Reads the prints that a new rule is tried on, newest first.
import type { JobRow } from "../domain/ledger.ts";
import { type RuleTrial, type TrialQuery, tryRule } from "../domain/rule-trial.ts";
import type { BooksFile } from "./books.ts";

/** Prints that are read: some seconds. More are a month of a large university, whose newest say enough. */
const mostRead = 200_000;

/** `from`: ms since 1970. */
export const ruleTrial = (books: BooksFile, asked: TrialQuery, from: number): RuleTrial =>
  books.guard(() => {
    const rows = books.database
      .prepare(
        `SELECT row.json FROM job_report JOIN row ON row.seq = job_report.seq
         WHERE job_report.at >= ? AND mono + color > 0 ORDER BY job_report.at DESC LIMIT ?`,
      )
      .iterate(from, mostRead);
    return tryRule(asked, parsed(books, rows));
  });

function* parsed(books: BooksFile, rows: Iterable<Record<string, unknown>>): Generator<JobRow> {
  for (const { json } of rows) yield books.row(json) as JobRow;
}
