// Builds the parts of ledger rows: the legs (one for each account whose balance changes) and the fields that
// describe the user.

import { defined } from "#domain/defined.ts";
import type { AccountId } from "#domain/ids.ts";
import type { Account } from "#domain/money/account.ts";
import type { Leg, MoneyRow } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";

/** The leg on the account of a user or a budget. */
export const customerLeg = (after: Account, amount: Money): Leg => ({
  account: after.id,
  currency: "money",
  amount,
  n: after.n,
  balance: after.balance,
});

/** The balancing leg, on an account that belongs to no user. Avoids an amount of -0. */
export const contraLeg = (account: AccountId, amount: Money): Leg => ({
  account,
  currency: "money",
  amount: amount === 0 ? 0 : -amount,
});

/**
 * A row keeps the user's department of its time, so that it stays correct when they move. A charge passes the
 * department, activity and purse that were validated for it.
 */
export const toRowUserFields = (
  user: User,
  { department, activity, purse }: Pick<MoneyRow, "department" | "activity" | "purse"> = user,
): Pick<MoneyRow, "user" | "login" | "department" | "activity" | "purse"> => ({
  user: user.id,
  login: user.login,
  ...defined({ department, activity, purse }),
});
