// Handlers that dump and verify the ledger, and return a user's statement.
import { type RowId, userAccount } from "../../../domain/ids.ts";
import { withCurrentOrFormerUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { ledgerRoutes } from "../routes/ledger.ts";
import { actorName, jobDetailsOf, toStatementRows } from "../statement-view.ts";

export const ledgerHandlers: Handlers<typeof ledgerRoutes> = {
  "GET /api/v1/ledger/rows": ({ books }) => books.dump(),

  "GET /api/v1/ledger/verification": async (core) => await core.books.verify(),

  "POST /api/v1/ledger/verification": ({ books, log }) => {
    void (async () => books.verify())().catch((error: unknown) =>
      log.error("the books could not be verified", { error }),
    );
    return books.verification();
  },

  "GET /api/v1/ledger/verification/progress": ({ books }) => books.verification(),

  "GET /api/v1/ledger/statements/{login}": (core, { params, query, language }) =>
    withCurrentOrFormerUser(core, params.login, (user) => {
      const account = userAccount(user.id);
      const { after, limit } = query;
      const before = after === undefined ? {} : { before: after as RowId };
      // the extra row shows whether there is a next page
      const rows = core.books.statement(account, { limit: limit + 1, ...before });
      const page = rows.slice(0, limit);
      const last = page.at(-1);
      const displayRows = toStatementRows(language, page, account).map((row) => ({
        ...row,
        by: actorName(core, row.by),
        ...jobDetailsOf(core, row),
      }));
      return {
        login: user.login,
        rows: displayRows,
        ...(rows.length > limit && last ? { next: last.id } : {}),
      };
    }),
};
