// Lists what stands under activities in a period, job by job. It reads the `facts` that reports sum, so the entries of
// an activity add up to its line in a report.
import { defined } from "#domain/defined.ts";
import type { JobId, UserId } from "#domain/ids.ts";
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import {
  type ActivityEntriesQuery,
  type ActivityEntry,
  itemizeJob,
} from "#domain/reports/activity-statement.ts";
import type { BooksFile } from "../ledger-database.ts";
import { findActionRows, listJobCharges } from "../queries.ts";
import { buildFactsSql, buildFilter, readLastSeq, toRowRange } from "./report-queries.ts";

/** The refund with which a charge changed its payer belongs to the job, and cancels against the new charge. */
const buildEntriesSql = (facts: string, where: string): string => `
  SELECT activity, json ->> 'job' AS job, kind = 'refund' AND json ->> 'movedTo' IS NULL AS isRefund,
    min(own.at) AS at, min(seq) AS seq, max(user) AS user, sum(pages) AS pages, sum(amount) AS amount
  FROM (SELECT seq, at, activity, user, mono + color AS pages, charged + unpaid + establishment AS amount
    FROM ${facts} ${where}) AS own CROSS JOIN row USING (seq)
  WHERE activity IS NOT NULL
  GROUP BY activity, coalesce(json ->> 'job', seq), isRefund, iif(kind = 'charge' AND own.pages <> 0, seq, 0)
  HAVING sum(pages) <> 0 OR sum(amount) <> 0
  ORDER BY activity, min(own.at), min(seq) LIMIT :maxLines OFFSET :skip`;

/** Returns one page of entries, by activity and then by date. */
export const listActivityEntries = (
  books: BooksFile,
  { maxLines, skip = 0, ...query }: ActivityEntriesQuery,
): { readonly entries: readonly ActivityEntry[]; readonly upTo: number } =>
  books.guard(() => {
    const range = toRowRange(query);
    const upTo = Math.min(range.upTo, readLastSeq(books));
    const { where, given } = buildFilter(query);
    const found = books.database
      .prepare(buildEntriesSql(buildFactsSql(books, range), where))
      .all({ ...range, ...given, upTo, maxLines, skip });
    return { entries: found.map((sums) => toEntry(books, sums)), upTo };
  });

function toEntry(books: BooksFile, sums: Record<string, unknown>): ActivityEntry {
  const stored = books.prepareOnce("SELECT json FROM row WHERE seq = ?").get(Number(sums["seq"]));
  const first = books.row(stored?.["json"]) as JobRow | MoneyRow;
  const job = first.kind === "job" ? first : findJobRow(books, first.job);
  const [activity, isRefund] = [String(sums["activity"]), Boolean(sums["isRefund"])];
  const total = { pages: Number(sums["pages"]), amount: Number(sums["amount"]) };
  // Only its charge tells of a print that was reported after its job had ended.
  const lines = first.kind === "charge" ? first.lines : (job?.lines ?? findPriceLines(books, job));
  const written = (job ?? first).activity;
  return {
    activity,
    isRefund,
    at: Number(sums["at"]),
    endedAt: (job ?? first).at,
    service: job?.service ?? "print",
    isNamed: (job?.login ?? first.login) !== "",
    title: job?.title || first.title || "",
    ...defined({
      job: first.job,
      user: (sums["user"] ?? undefined) as UserId | undefined,
      movedFrom: written === activity ? undefined : written,
    }),
    items: isRefund ? [{ kind: "refund", ...total }] : itemizeJob(total, { ...job, ...defined({ lines }) }),
  };
}

const findJobRow = (books: BooksFile, id: JobId | undefined): JobRow | undefined =>
  id && findActionRows(books, `job.${id}`).find((row): row is JobRow => row.kind === "job");

const findPriceLines = (books: BooksFile, job: JobRow | undefined): MoneyRow["lines"] =>
  job && listJobCharges(books, job.job).find(({ lines }) => lines)?.lines;
