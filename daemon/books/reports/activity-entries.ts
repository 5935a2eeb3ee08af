// Lists what stands under activities in a period, job by job. It reads the `facts` that reports sum, so the entries of
// an activity add up to its line in a report.
import { defined } from "#domain/defined.ts";
import type { JobId, UserId } from "#domain/ids.ts";
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import {
  type ActivityEntriesQuery,
  type ActivityEntry,
  itemizeJob,
  withOwnMoney,
} from "#domain/reports/activity-statement.ts";
import type { BooksFile } from "../ledger-database.ts";
import { findActionRows, listJobCharges } from "../queries.ts";
import { buildFactsSql, buildFilter, readLastSeq, toRowRange } from "./report-queries.ts";

/**
 * The refund with which a charge changed its payer belongs to the job, and cancels against the new charge. In a later
 * month than the job's, only the change in own money is left of the two. A print that only its charge tells of is an
 * entry of its own. Its pages and its money are two facts of one row.
 */
const buildEntriesSql = (facts: string, where: string): string => `
  SELECT activity, kind = 'refund' AND json ->> 'movedTo' IS NULL AS isRefund,
    min(own.at), min(seq), max(user), sum(pages), sum(amount), sum(ownMoney)
  FROM (SELECT seq, activity, min(at) AS at, max(user) AS user, sum(mono + color) AS pages,
      sum(charged + unpaid + establishment) AS amount, sum(charged - budgets) AS ownMoney
    FROM ${facts} ${where} GROUP BY seq, activity HAVING activity IS NOT NULL) AS own CROSS JOIN row USING (seq)
  GROUP BY activity, coalesce(json ->> 'job', seq), isRefund, iif(kind = 'charge' AND own.pages <> 0, seq, 0)
  HAVING sum(pages) <> 0 OR sum(amount) <> 0 OR sum(ownMoney) <> 0
  ORDER BY activity, min(own.at), min(seq)`;

const emptyEntriesSql = `CREATE TEMP TABLE IF NOT EXISTS activity_entry (activity, isRefund, at, seq, user, pages, amount, ownMoney);
  DELETE FROM activity_entry`;

/** For each connection, the query whose results are cached in the table `activity_entry`. Later pages reuse them. */
const heldQueries = new WeakMap<BooksFile, string>();

/** Returns one page of entries, by activity and then by date. */
export const listActivityEntries = (
  books: BooksFile,
  { maxLines, skip = 0, ...query }: ActivityEntriesQuery,
): { readonly entries: readonly ActivityEntry[]; readonly upTo: number } =>
  books.guard(() => {
    const { database } = books;
    const range = toRowRange(query);
    const upTo = Math.min(range.upTo, readLastSeq(books));
    const { where, given } = buildFilter(query);
    const values = { ...range, ...given, upTo };
    const id = JSON.stringify([where, values]);
    if (skip === 0 || heldQueries.get(books) !== id) {
      heldQueries.delete(books);
      database.exec(emptyEntriesSql);
      database
        .prepare(`INSERT INTO activity_entry ${buildEntriesSql(buildFactsSql(books, range), where)}`)
        .run(values);
      heldQueries.set(books, id);
    }
    const found = database
      .prepare("SELECT * FROM activity_entry WHERE rowid > ? ORDER BY rowid LIMIT ?")
      .all(skip, maxLines);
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
  const vat = defined({ vatRate: job?.vatRate ?? (first.kind === "job" ? undefined : first.vat?.permille) });
  const items = isRefund
    ? [{ kind: "refund" as const, ...total }]
    : itemizeJob(total, { ...job, ...defined({ lines }) });
  return {
    activity,
    isRefund,
    at: Number(sums["at"]),
    endedAt: (job ?? first).at,
    service: job?.service ?? "print",
    isNamed: (job?.login ?? first.login) !== "",
    title: job?.confidential ? "" : job?.title || first.title || "",
    ...defined({
      job: first.job,
      user: (sums["user"] ?? undefined) as UserId | undefined,
      movedFrom: written === activity ? undefined : written,
    }),
    items: withOwnMoney(items, Number(sums["ownMoney"])).map((item) => ({ ...item, ...vat })),
  };
}

const findJobRow = (books: BooksFile, id: JobId | undefined): JobRow | undefined =>
  id && findActionRows(books, `job.${id}`).find((row): row is JobRow => row.kind === "job");

const findPriceLines = (books: BooksFile, job: JobRow | undefined): MoneyRow["lines"] =>
  job && listJobCharges(books, job.job).find(({ lines }) => lines)?.lines;
