// Presents rows of the ledger as the statement of one account.
import { defined } from "../../domain/defined.ts";
import type { AccountId, BoxId, JobId } from "../../domain/ids.ts";
import type { MoneyRow } from "../../domain/ledger.ts";
import type { Language } from "../../words/index.ts";
import type { StatementRow } from "./routes/ledger.ts";
import { reasonOf } from "./credit-parts.ts";
import type { Core } from "../../core.ts";

/** Movements of one account, from whole rows. */
export const statementRows = (
  language: Language,
  rows: readonly MoneyRow[],
  account: AccountId,
): StatementRow[] =>
  rows.flatMap((row) =>
    row.legs
      .filter((leg) => leg.account === account && leg.currency === "money")
      .map((leg) => ({
        id: row.id,
        at: row.at,
        // A payment that was taken back.
        kind: row.kind === "top-up" && leg.amount < 0 ? "adjustment" : row.kind,
        amount: leg.amount,
        balance: leg.balance ?? 0,
        n: leg.n ?? 0,
        by: row.by.name,
        ...defined({ reason: reasonOf(language, row), means: row.means, job: row.job }),
      })),
  );

/** Name of an actor as people read it: a box has one beside its id. */
export const actorName = ({ accounting }: Pick<Core, "accounting">, by: string): string =>
  accounting.query({ name: "box", id: by as BoxId })?.name ?? by;

/** A charge, and what was given back of it, are known by what was printed; what never came out went back with the charge alone. */
export function ofJob(
  deps: Core,
  { job: id, kind }: { readonly job?: string; readonly kind: string },
): Pick<StatementRow, "title" | "printer" | "refunded"> {
  const job = id === undefined ? undefined : deps.books.endedJob(id as JobId);
  if (!job) return {};
  return {
    title: job.title,
    ...defined({ printer: job.printer }),
    ...(job.refunded === undefined || kind !== "charge" ? {} : { refunded: job.refunded }),
  };
}
