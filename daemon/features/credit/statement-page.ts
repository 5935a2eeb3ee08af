// Reads one page of a user's statement, for an operator.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { type RowId, rowId, takeBackCommandId, userAccount } from "#domain/ids.ts";
import { isSettlement } from "#domain/money/settlement.ts";
import { listOwnAccounts, type User } from "#domain/people/user.ts";
import type { Call } from "#http/handler.ts";
import type { Language } from "#words/index.ts";
import { bookBeforeStatement } from "./grant-timer.ts";
import type { ledgerRoutes, StatementRow } from "./routes/ledger.ts";
import { actorName, jobDetailsOf, toStatementRows } from "./statement-view.ts";

type StatementQuery = Call<(typeof ledgerRoutes)["GET /api/v1/ledger/statements/{login}"]>["query"];

export async function readStatementPage(
  core: Core,
  user: User,
  query: StatementQuery,
  language: Language,
): Promise<{ login: string; rows: StatementRow[]; next?: RowId }> {
  await bookBeforeStatement(core, user.id);
  const account = userAccount(user.id);
  const { after, limit } = query;
  const before = after === undefined ? {} : { before: after as RowId };
  // the extra row shows whether there is a next page
  const rows = core.books.statement(account, { limit: limit + 1, joined: user.joinedFrom, ...before });
  const page = rows.slice(0, limit);
  const last = page.at(-1);
  const newest = after === undefined ? page[0] : undefined;
  const ownersOfUndoable = new Map<string, string>(
    page
      .filter((row) => isSettlement(row, { isLast: row === newest, isClosed: user.closed }))
      .filter(({ id }) => !core.books.entry(rowId(takeBackCommandId(id), 0)))
      .map((row) => [row.id, row.user]),
  );
  const displayRows = toStatementRows(core, language, page, ...listOwnAccounts(user)).map((row) => ({
    ...row,
    by: actorName(core, row.by),
    ...jobDetailsOf(core, row),
    ...defined({ undoFor: ownersOfUndoable.get(row.id) }),
  }));
  return {
    login: user.login,
    rows: displayRows,
    ...(rows.length > limit && last ? { next: last.id } : {}),
  };
}
