// Reads from the ledger who spent a budget's money, and its last movements. No title of a document is returned.
import type { AccountId, UserId } from "../domain/ids.ts";
import type { MoneyRow } from "../domain/money/ledger.ts";
import type { BooksFile } from "./ledger-database.ts";
import { readStatement } from "./queries.ts";

export interface BudgetUse {
  /** Each person's charges less refunds, the largest first. */
  readonly spenders: readonly { readonly user: UserId; readonly amount: number }[];
  /** Newest first. `amount` is the change of the budget's balance. */
  readonly movements: readonly (Pick<MoneyRow, "id" | "at" | "kind" | "user"> & {
    readonly amount: number;
  })[];
}

const maxMovements = 20;

/** `since` (ms since 1970) limits the sums, not the movements. */
export function readBudgetUse(books: BooksFile, account: AccountId, since: number): BudgetUse {
  const sums = books.guard(() =>
    books.database
      .prepare(
        `SELECT json_extract(json, '$.user') AS user, -sum(amount) AS spent FROM leg JOIN row USING (seq)
         WHERE account = ? AND currency = 'money' AND kind IN ('charge', 'refund') AND +at >= ?
         GROUP BY user HAVING spent != 0 ORDER BY spent DESC, user`,
      )
      .all(account, since),
  );
  return {
    spenders: sums.map(({ user, spent }) => ({ user: user as UserId, amount: Number(spent) })),
    movements: readStatement(books, account, { limit: maxMovements }).map(({ id, at, kind, user, legs }) => ({
      id,
      at,
      kind,
      user,
      amount: legs.find((leg) => leg.account === account)?.amount ?? 0,
    })),
  };
}
