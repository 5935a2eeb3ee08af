// Dry-runs a new print rule against past jobs from the ledger, newest first.

import { type RuleTrial, type TrialQuery, tryRule } from "#domain/limits/rule-trial.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import type { BooksFile } from "../ledger-database.ts";

/**
 * Maximum number of past jobs on which a rule is tried out. Reading this many takes a few seconds. It is
 * about a month of jobs at a large university, which is a large enough sample.
 */
const maxJobsRead = 200_000;

/** Tries a rule on the jobs printed since `from` (ms since 1970). */
export const runRuleTrial = (books: BooksFile, query: TrialQuery, from: number): RuleTrial =>
  books.guard(() => {
    const rows = books.database
      .prepare(
        `SELECT row.json FROM job_report JOIN row ON row.seq = job_report.seq
         WHERE job_report.at >= ? AND mono + color > 0 ORDER BY job_report.at DESC LIMIT ?`,
      )
      .iterate(from, maxJobsRead);
    return tryRule(query, parseJobRows(books, rows));
  });

function* parseJobRows(books: BooksFile, rows: Iterable<Record<string, unknown>>): Generator<JobRow> {
  for (const { json } of rows) yield books.row(json) as JobRow;
}
