// Sums of a period: jobs, pages, charges and payments.
import type { UserId } from "../domain/ids.ts";
import type { JobRow } from "../domain/ledger.ts";
import { type ExplainedPaper, explainedBy } from "../domain/unexplained-pages.ts";
import type { BooksFile } from "./books.ts";
import { ofUsers } from "./queries.ts";

export interface Takings {
  /** That printed something. */
  readonly jobs: number;
  /** Impressions. */
  readonly mono: number;
  readonly color: number;
  /** Less what was given back in that time, which may be more. */
  readonly charged: number;
  readonly paidIn: number;
}

/** Paper that the ledger has at some printers after `from` (ms since 1970), oldest first. */
export function printed(books: BooksFile, printers: readonly string[], from: number): ExplainedPaper[] {
  const rows = books.guard(() =>
    books.database
      .prepare(
        `SELECT json FROM row
         WHERE at > ? AND kind = 'job' AND json_extract(json, '$.printer') IN (SELECT value FROM json_each(?)) ORDER BY +at`,
      )
      .all(from, JSON.stringify(printers)),
  );
  return rows.flatMap(({ json }) => explainedBy(JSON.parse(String(json)) as JobRow) ?? []);
}

/** Sums the period from `from` on, before `to`; ms since 1970. `users`: of these people only. */
export function takings(books: BooksFile, from: number, to: number, users?: readonly UserId[]): Takings {
  const sum = (path: string, kind: string): string =>
    `coalesce(sum(json_extract(json, '${path}')) FILTER (WHERE kind = '${kind}'), 0)`;
  const found = books.guard(() =>
    books.database
      .prepare(
        `SELECT count(*) FILTER (WHERE kind = 'job' AND json_extract(json, '$.impressions') > 0) AS jobs,
           ${sum("$.impressions", "job")} AS impressions, ${sum("$.impressionsColor", "job")} AS color, ${sum("$.charged", "job")} AS charged,
           ${sum("$.legs[0].amount", "refund")} AS refunded, ${sum("$.legs[0].amount", "top-up")} AS paidIn
         FROM row WHERE at >= ? AND at < ? AND kind IN ('job', 'refund', 'top-up')${users ? ` AND ${ofUsers}` : ""}`,
      )
      .get(from, to, ...(users ? [JSON.stringify(users)] : [])),
  );
  const number = (name: string): number => Number(found?.[name] ?? 0);
  return {
    jobs: number("jobs"),
    mono: number("impressions") - number("color"),
    color: number("color"),
    charged: number("charged") - number("refunded"),
    paidIn: number("paidIn"),
  };
}
