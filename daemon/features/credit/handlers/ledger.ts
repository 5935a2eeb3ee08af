// The ledger: dumped, verified, one user's statement.
import { type RowId, userAccount } from "../../../domain/ids.ts";
import type { ledgerRoutes } from "../routes/ledger.ts";
import type { Handlers } from "../../../http/handler.ts";
import { withFormer } from "../../../http/find-user.ts";
import { actorName, ofJob, statementRows } from "../statement.ts";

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
