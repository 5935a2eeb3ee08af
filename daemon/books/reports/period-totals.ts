// Sums of a period: jobs, pages and charges.
import type { UserId } from "#domain/ids.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { type ExplainedPaper, toExplainedPaper } from "#domain/printers/unexplained-pages.ts";
import type { ReportSums } from "#domain/reports/report.ts";
import type { BooksFile } from "../ledger-database.ts";
import { buildPagesSql, sumCharges } from "./charge-sums.ts";

export interface Takings extends Pick<ReportSums, "jobs" | "mono" | "color"> {
  /** Charges minus the period's refunds; can be negative. */
  readonly charged: number;
}

/**
 * Lists the paper that jobs used on these printers after `from` (ms since 1970), according to the ledger,
 * oldest first.
 */
export function listPrintedPaper(
  books: BooksFile,
  printers: readonly string[],
  from: number,
): ExplainedPaper[] {
  const rows = books.guard(() =>
    books.database
      .prepare(
        `SELECT json FROM row
         WHERE at > ? AND kind = 'job' AND json_extract(json, '$.printer') IN (SELECT value FROM json_each(?)) ORDER BY +at`,
      )
      .all(from, JSON.stringify(printers)),
  );
  return rows.flatMap(({ json }) => toExplainedPaper(JSON.parse(books.checked(json)) as JobRow) ?? []);
}

/**
 * Sums the period from `from` (inclusive) to `to` (exclusive), in ms since 1970, optionally only for `users`.
 */
export function sumTakings(books: BooksFile, from: number, to: number, users?: readonly UserId[]): Takings {
  const where = `at >= :from AND at < :to${users ? " AND json ->> 'user' IN (SELECT value FROM json_each(:users))" : ""}`;
  const values = { from, to, ...(users ? { users: JSON.stringify(users) } : {}) };
  const found = books.guard(() =>
    books.database
      .prepare(
        `SELECT count(*) AS jobs, sum(sides) AS impressions, sum(colorSides) AS color
         FROM ${buildPagesSql(where)}`,
      )
      .get(values),
  );
  const number = (name: string): number => Number(found?.[name] ?? 0);
  return {
    jobs: number("jobs"),
    mono: number("impressions") - number("color"),
    color: number("color"),
    charged: sumCharges(books, { where, values }),
  };
}
