// Writes a user's whole account, or all their prints, to a file.
import type { MyEndedJobView, MyStatementRow } from "../../daemon/features/jobs/routes/my-history.ts";
import { reviewSentence, stoppedSentence } from "../../daemon/words/reasons.ts";
import { ask } from "../shared/api.ts";
import { type Cell, csvOf } from "../shared/csv.ts";
import { defined } from "../shared/defined.ts";
import type { Words } from "../shared/words.tsx";

const kinds = ["charge", "refund", "top-up", "adjustment"] as const;
/** Returns the kind of a statement's row; an unknown one counts as an adjustment. */
const kindOf = (kind: string): (typeof kinds)[number] => kinds.find((each) => each === kind) ?? "adjustment";

interface Movement extends Pick<MyStatementRow, "kind" | "amount"> {
  readonly means?: MyStatementRow["means"] | undefined;
}

/** Names a movement. A reversal that adds credit undoes an earlier one. */
export const movementOf = ({ kind, amount, means }: Movement) =>
  means === "reversal" && amount > 0 ? "reinstated" : (means ?? kindOf(kind));

type StatementQuery = { readonly search?: string; readonly printed?: boolean };

/** Limit of rows in one answer. */
const atOnce = 200;

/** All of a list that is asked for piece by piece, newest first; `loaded` hears how many are there so far. */
async function whole<R extends { readonly id: string }>(
  piece: (page: { readonly before?: string; readonly limit: number }) => Promise<readonly R[]>,
  loaded: (rows: number) => void,
): Promise<readonly R[]> {
  const all: R[] = [];
  for (let before: string | undefined; ; ) {
    const rows = await piece({ ...defined({ before }), limit: atOnce });
    all.push(...rows);
    loaded(all.length);
    before = rows.at(-1)?.id;
    if (rows.length < atOnce || before === undefined) return all;
  }
}

/** Fetches all pages of the user's statement; `loaded` hears how many rows have come. */
export const wholeStatement = (loaded: (rows: number) => void): Promise<readonly MyStatementRow[]> =>
  whole(async (page) => (await ask("GET /api/v1/me/statement", { query: page })).rows, loaded);

/** Fetches all pages of the user's history. `asked`: what the page searches for. */
export const wholeHistory = (
  asked: StatementQuery,
  loaded: (rows: number) => void,
): Promise<readonly MyEndedJobView[]> =>
  whole(async (page) => (await ask("GET /api/v1/me/history", { query: { ...asked, ...page } })).jobs, loaded);

/** Writes the rows of a statement as CSV, with amounts in whole units of the currency. */
export function statementFile(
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
  const cells = ({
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
  }: MyStatementRow): Cell[] => [
    date(at),
    say(`money.${movementOf({ kind, amount, means })}`),
    title,
    printerName(printer),
    lines.reduce((sum, line) => sum + line.impressions, 0),
    reason,
    amount / 10_000,
    refunded / 10_000,
    balance / 10_000,
  ];
  return csvOf(language, [heads.map((head) => say(`portal.file.${head}`)), ...rows.map(cells)]);
}

/** Writes ended jobs as CSV, with a column for each extra field that any of them has. */
export function historyFile(words: Words, jobs: readonly MyEndedJobView[]): string {
  const { say, date, language, printerName } = words;
  const heads = ["at", "document", "printer", "pages", "reason", "amount", "refunded"] as const;
  const fields = [...new Set(jobs.flatMap(({ fields: all = {} }) => Object.keys(all)))];
  const cells = (job: MyEndedJobView): Cell[] => [
    job.endedAt === undefined ? "" : date(job.endedAt),
    job.title,
    printerName(job.printer ?? ""),
    job.impressions ?? 0,
    howEnded(words, job),
    (job.charged ?? 0) / 10_000,
    (job.refunded ?? 0) / 10_000,
    ...fields.map((name) => job.fields?.[name] ?? ""),
  ];
  return csvOf(language, [
    [...heads.map((head) => say(`portal.file.${head}`)), ...fields],
    ...jobs.map(cells),
  ]);
}

/** Text for documents that did not come out, of which the ledger keeps no title. */
export const endedKey = ({ state, reason }: MyEndedJobView) =>
  reason === "retention"
    ? "portal.history.too-late"
    : state === "canceled"
      ? "job.deleted"
      : "job.not-printed";

/** Reason why a print stopped on the way. */
export const stoppedBy = (
  language: Words["language"],
  { reason, impressions = 0 }: MyEndedJobView,
): string => (impressions === 0 ? "" : stoppedSentence(language, reason));

function howEnded({ say, language }: Words, job: MyEndedJobView): string {
  if ((job.impressions ?? 0) === 0) return say(endedKey(job));
  return [
    stoppedBy(language, job),
    job.review === undefined ? "" : (reviewSentence(language, job.review) ?? ""),
  ]
    .filter((text) => text !== "")
    .join("; ");
}
