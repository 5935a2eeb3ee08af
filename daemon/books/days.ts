// Sums of a period: jobs, pages, charges and payments.
import type { UserId } from "../domain/ids.ts";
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

/** Pages that some printers put out for jobs. */
export interface PrintedPages {
  /** Impressions as a printer's own counter may show them: with the blank backs of sheets printed on both sides. */
  readonly impressions: number;
  readonly color: number;
  readonly sheets: number;
}

/** After `from`, up to and with `to`; ms since 1970. */
export function printed(books: BooksFile, printers: readonly string[], from: number, to: number): PrintedPages {
  const field = (path: string): string => `coalesce(json_extract(json, '${path}'), 0)`;
  const [sides, sheets] = [field("$.impressions"), field("$.sheets")];
  const found = books.guard(() =>
    books.database
      .prepare(
        `SELECT sum(max(${sides}, ${field("$.evidence.impressions")}, iif(${sheets} < ${sides}, 2 * ${sheets}, 0))) AS impressions,
           sum(${field("$.impressionsColor")}) AS color, sum(max(${sheets}, ${field("$.evidence.sheets")})) AS sheets
         FROM row WHERE at > ? AND at <= ? AND kind = 'job' AND json_extract(json, '$.printer') IN (SELECT value FROM json_each(?))`,
      )
      .get(from, to, JSON.stringify(printers)),
  );
  const number = (name: string): number => Number(found?.[name] ?? 0);
  return { impressions: number("impressions"), color: number("color"), sheets: number("sheets") };
}

/** Sums the period from `from` on, before `to`; ms since 1970. `users`: of these people only. */
export function takings(books: BooksFile, from: number, to: number, users?: readonly UserId[]): Takings {
  const sum = (path: string, kind: string): string => `coalesce(sum(json_extract(json, '${path}')) FILTER (WHERE kind = '${kind}'), 0)`;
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
