// Presents rows of the ledger as the statement of one account.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { AccountId, BoxId, JobId } from "#domain/ids.ts";
import type { PriceLine } from "#domain/jobs/charges/price.ts";
import { listPrintedPapers, type PrintedPaper } from "#domain/jobs/paper/printed-papers.ts";
import { purposeOf, unpaidOriginOf } from "#domain/money/credit-origin.ts";
import { type JobRow, joiningActPrefix, type MoneyRow, movementOfRow } from "#domain/money/ledger.ts";
import { byNameOf, findNameByLogin } from "#http/person-names.ts";
import type { Language } from "#words/index.ts";
import { usualPaper } from "#words/place-usage.ts";
import { toShownSize } from "#words/printing/papers.ts";
import { describeMovementReason } from "./credit-breakdown-view.ts";
import type { StatementRow } from "./routes/ledger.ts";
import { transferArrow } from "./transfers.ts";

/** Extracts the movements of an account, or of a person's joined accounts, from ledger rows. */
export const toStatementRows = (
  core: Pick<Core, "accounting">,
  language: Language,
  rows: readonly MoneyRow[],
  ...accounts: readonly AccountId[]
): StatementRow[] =>
  rows.flatMap((row) =>
    row.legs
      .filter((leg) => accounts.includes(leg.account) && leg.currency === "money")
      .map((leg) => ({
        id: row.id,
        at: row.at,
        // A negative top-up is a reversed payment, shown as an adjustment.
        kind: row.kind === "top-up" && leg.amount < 0 ? "adjustment" : row.kind,
        amount: leg.amount,
        balance: leg.balance ?? 0,
        n: leg.n ?? 0,
        by: row.by.name,
        ...namesInRow(core, row),
        ...defined({
          reason: describeMovementReason(language, row),
          means: row.means,
          job: row.job,
          origin: unpaidOriginOf(row),
          purpose: purposeOf(row),
        }),
      })),
  );

/**
 * Returns the names of the people whom a ledger row mentions by login: its author, and both sides of a
 * transfer.
 */
export function namesInRow(
  core: Pick<Core, "accounting">,
  row: MoneyRow,
): Pick<StatementRow, "byName" | "transferNames"> {
  const isBetweenPeople = movementOfRow(row) === "transfer" && !row.id.startsWith(joiningActPrefix);
  const logins = isBetweenPeople ? row.reason?.split(transferArrow) : undefined;
  const names = logins?.map((login) => findNameByLogin(core, login, row.at) ?? login);
  return {
    ...byNameOf(core, row.by, row.at),
    ...defined({ transferNames: names?.join(transferArrow) }),
  };
}

/** Returns an actor's display name, replacing a box's id with its name. */
export const actorName = ({ accounting }: Pick<Core, "accounting">, by: string): string =>
  accounting.query({ name: "box", id: by as BoxId })?.name ?? by;

/**
 * Returns the job's title and printer for a charge or refund row. Only a charge also gets `refunded`, the
 * amount returned for unprinted pages.
 */
export function jobDetailsOf(
  core: Core,
  { job: id, kind }: { readonly job?: string; readonly kind: string },
): Pick<StatementRow, "title" | "printer" | "refunded"> {
  const job = id === undefined ? undefined : core.books.endedJob(id as JobId);
  if (!job) return {};
  return {
    title: job.title,
    ...defined({ printer: job.printer }),
    ...(job.refunded === undefined || kind !== "charge" ? {} : { refunded: job.refunded }),
  };
}

/** Lists a charge's price lines. */
export function listPriceLines(
  { books }: Pick<Core, "books">,
  row: Pick<MoneyRow, "lines" | "job"> | undefined,
): PriceLine[] {
  const { lines = [], job } = row ?? {};
  const service = usualPaper() === "letter" && job ? books.endedJob(job)?.service : undefined;
  return lines.map((line) => ({ ...line, size: toShownSize(line.size, service) }));
}

export function toPapersField(job: Pick<JobRow, "service" | "lines" | "report">): {
  printedPapers?: PrintedPaper[];
} {
  const papers = listPrintedPapers(job).map((each) => ({
    ...each,
    size: toShownSize(each.size, job.service),
  }));
  return papers.length > 0 ? { printedPapers: papers } : {};
}
