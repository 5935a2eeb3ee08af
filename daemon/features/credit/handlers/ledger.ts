// The ledger: dumped, verified, one user's statement.
import { defined } from "../../../domain/defined.ts";
import { type AccountId, type BoxId, type JobId, type RowId, userAccount } from "../../../domain/ids.ts";
import type { MoneyRow } from "../../../domain/ledger.ts";
import type { Language } from "../../../words/index.ts";
import type { StatementRow, ledgerRoutes } from "../routes/ledger.ts";
import { reasonOf } from "../credit-parts.ts";
import type { Handlers } from "../../../http/handler.ts";
import { withFormer } from "../../../http/find-user.ts";
import type { Core } from "../../../core.ts";

export const ledgerHandlers: Handlers<typeof ledgerRoutes> = {
  "GET /api/v1/ledger/rows": ({ books }) => books.dump(),

  "GET /api/v1/ledger/verification": async (deps) => await deps.books.verify(),

  "POST /api/v1/ledger/verification": ({ books, log }) => {
    void (async () => books.verify())().catch((error: unknown) =>
      log.error("the books could not be verified", { error }),
    );
    return books.verification();
  },

  "GET /api/v1/ledger/verification/progress": ({ books }) => books.verification(),

  "GET /api/v1/ledger/statements/{login}": (deps, { params, query, language }) =>
    withFormer(deps, params.login, (user) => {
      const account = userAccount(user.id);
      const { after, limit } = query;
      const before = after === undefined ? {} : { before: after as RowId };
      const rows = deps.books.statement(account, { limit: limit + 1, ...before }); // one more than asked tells of a next page
      const page = rows.slice(0, limit);
      const last = page.at(-1);
      const named = statementRows(language, page, account).map((row) => ({
        ...row,
        by: actorName(deps, row.by),
        ...ofJob(deps, row),
      }));
      return { login: user.login, rows: named, ...(rows.length > limit && last ? { next: last.id } : {}) };
    }),
};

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
  accounting.ask({ name: "box", id: by as BoxId })?.name ?? by;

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
