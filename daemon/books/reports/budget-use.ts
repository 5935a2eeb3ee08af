// Reads from the ledger who spent a budget's money, and its last movements. No title of a document is returned.
import type { AccountId, UserId } from "#domain/ids.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import type { SumsQuery } from "#domain/reports/report.ts";
import type { BooksFile } from "../ledger-database.ts";
import { readStatement } from "../queries.ts";
import { isOnAccountSql, sumChargesBy } from "./charge-sums.ts";

export interface BudgetUse {
  /** Each person's charges less refunds, the largest first. */
  readonly spenders: readonly { readonly user: UserId; readonly amount: number }[];
  /** Newest first. `amount` is the change of the budget's balance. */
  readonly movements: readonly (Pick<MoneyRow, "id" | "at" | "kind" | "user"> & {
    readonly amount: number;
  })[];
}

const maxMovements = 20;

/** The period (ms since 1970, without `to` itself) limits the sums, not the movements. */
export function readBudgetUse(
  books: BooksFile,
  account: AccountId,
  { from, to }: Pick<SumsQuery, "from" | "to">,
): BudgetUse {
  const sums = sumChargesBy(books, "json ->> 'user'", {
    where: `${isOnAccountSql} AND +at >= :from AND +at < :to`,
    values: { account, from, to },
  });
  return {
    spenders: sums.map(({ key, charged }) => ({ user: key as UserId, amount: charged })),
    movements: readStatement(books, account, { limit: maxMovements }).map(({ id, at, kind, user, legs }) => ({
      id,
      at,
      kind,
      user,
      amount: legs.find((leg) => leg.account === account)?.amount ?? 0,
    })),
  };
}
