// Exports a user's full statement or print history as CSV.

import type { MyEndedJobView, MyStatementRow } from "#features/jobs/routes/my-history.ts";
import { callApi } from "#shared/api.ts";
import type { Words } from "#shared/languages/words.tsx";
import { type Cell, toCsv } from "#shared/tables/csv.ts";
import { defined } from "#words/defined.ts";
import { movementLabelOf } from "#words/money/movement-label.ts";
import { reviewSentence, stopReasonsSentence } from "#words/reasons.ts";

type StatementQuery = { readonly search?: string; readonly printed?: boolean };

/** The API's limit on rows per response. */
const pageSize = 200;

/**
 * Fetches every page of a paginated API list, newest first, and reports the number of rows so far to
 * `onProgress`.
 */
async function fetchAllPages<R extends { readonly id: string }>(
  fetchPage: (page: { readonly before?: string; readonly limit: number }) => Promise<readonly R[]>,
  onProgress: (rows: number) => void,
): Promise<readonly R[]> {
  const all: R[] = [];
  for (let before: string | undefined; ;) {
    const rows = await fetchPage({ ...defined({ before }), limit: pageSize });
    all.push(...rows);
    onProgress(all.length);
    before = rows.at(-1)?.id;
    if (rows.length < pageSize || before === undefined) return all;
  }
}

/** Fetches the user's whole statement, reporting the number of rows so far to `onProgress`. */
export const fetchWholeStatement = (onProgress: (rows: number) => void): Promise<readonly MyStatementRow[]> =>
  fetchAllPages(
    async (page) => (await callApi("GET /api/v1/me/statement", { query: page })).rows,
    onProgress,
  );

/** Fetches all of the user's ended jobs that match `filter`. */
export const fetchWholeHistory = (
  filter: StatementQuery,
  onProgress: (rows: number) => void,
): Promise<readonly MyEndedJobView[]> =>
  fetchAllPages(
    async (page) => (await callApi("GET /api/v1/me/history", { query: { ...filter, ...page } })).jobs,
    onProgress,
  );

/** Writes the rows of a statement as CSV, with amounts in whole units of the currency. */
export function toStatementCsv(
  { say, date, language, printerName }: Words,
  rows: readonly MyStatementRow[],
): string {
  const heads = [
    "at",
    "kind",
    "document",
    "printer",
    "pages",
    "reason",
    "amount",
    "refunded",
    "balance",
  ] as const;
  const toCells = ({
    at,
    kind,
    title = "",
    printer = "",
    lines,
    reason = "",
    amount,
    refunded = 0,
    balance,
    means,
    origin,
    purpose,
  }: MyStatementRow): Cell[] => [
    date(at),
    say(movementLabelOf({ kind, amount, means, origin, purpose })),
    title,
    printerName(printer),
    lines.reduce((sum, line) => sum + line.impressions, 0),
    reason,
    amount / 10_000,
    refunded / 10_000,
    balance / 10_000,
  ];
  return toCsv(language, [heads.map((head) => say(`portal.file.${head}`)), ...rows.map(toCells)]);
}

/** Writes ended jobs as CSV, with a column for each custom field that any of them has. */
export function toHistoryCsv(words: Words, jobs: readonly MyEndedJobView[]): string {
  const { say, date, language, printerName } = words;
  const hasMoney = words.charges || jobs.some(({ charged }) => charged);
  const heads = [
    "at",
    "document",
    "printer",
    "pages",
    "reason",
    ...(hasMoney ? (["amount", "refunded"] as const) : []),
  ] as const;
  const hasOffered = jobs.some(({ offered }) => offered);
  const fields = [...new Set(jobs.flatMap(({ fields: all = {} }) => Object.keys(all)))];
  const toCells = (job: MyEndedJobView): Cell[] => [
    job.endedAt === undefined ? "" : date(job.endedAt),
    job.title,
    printerName(job.printer ?? ""),
    job.impressions ?? 0,
    describeEnding(words, job),
    ...(hasMoney ? [(job.charged ?? 0) / 10_000, (job.refunded ?? 0) / 10_000] : []),
    ...(hasOffered ? [(job.offered?.amount ?? 0) / 10_000] : []),
    ...fields.map((name) => job.fields?.[name] ?? ""),
  ];
  return toCsv(language, [
    [
      ...heads.map((head) => say(`portal.file.${head}`)),
      ...(hasOffered ? [say("offer.column")] : []),
      ...fields,
    ],
    ...jobs.map(toCells),
  ]);
}

/**
 * Returns the translation key of the text to show for a job that was not printed. The ledger does not keep
 * the title of such a job.
 */
export const unprintedTextKeyOf = ({ state, reason, unproven }: MyEndedJobView) =>
  reason === "retention"
    ? "portal.history.too-late"
    : state === "canceled"
      ? "job.deleted"
      : unproven
        ? "job.stopped"
        : "job.not-printed";

/** Says why a job stopped part-way, or which option its printer ignored. Returns "" if nothing was printed. */
export const describeStopReason = (
  language: Words["language"],
  { reason, impressions = 0 }: MyEndedJobView,
): string => (impressions === 0 ? "" : stopReasonsSentence(language, reason));

/** Says who printed a job for its owner, to whom every program is the front desk. */
export function describeReleaser(
  say: Words["say"],
  { releasedBy: name, releasedByProgram }: MyEndedJobView,
): string | undefined {
  return releasedByProgram ? say("job.released-by-desk") : name && say("job.released-by", { name });
}

function describeEnding({ say, language }: Words, job: MyEndedJobView): string {
  if (!job.impressions && !job.ordered) return say(unprintedTextKeyOf(job));
  return [
    describeReleaser(say, job) ?? "",
    describeStopReason(language, job),
    job.review === undefined ? "" : (reviewSentence(language, job.review) ?? ""),
  ]
    .filter((text) => text !== "")
    .join("; ");
}
