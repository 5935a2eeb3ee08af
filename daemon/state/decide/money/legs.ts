// Builds the parts of ledger rows: the legs (one for each account whose balance changes) and the fields that
// describe the user.
import type { Account } from "../../../domain/money/account.ts";
import { defined } from "../../../domain/defined.ts";
import type { AccountId } from "../../../domain/ids.ts";
import type { Leg, MoneyRow } from "../../../domain/money/ledger.ts";
import type { Money } from "../../../domain/money/money.ts";
import type { User } from "../../../domain/people/user.ts";

/**
 * Builds the part of a ledger row (a leg) that changes the account of a user or a budget. It holds the amount, and the
 * account's counter `n` and balance after the change.
 */
export const customerLeg = (after: Account, amount: Money): Leg => ({
  account: after.id,
  currency: "money",
  amount,
  n: after.n,
  balance: after.balance,
});

/**
 * Builds the balancing side of a double-entry ledger row, on an account that belongs to no user. Avoids an
 * amount of -0.
 */
export const contraLeg = (account: AccountId, amount: Money): Leg => ({
  account,
  currency: "money",
  amount: amount === 0 ? 0 : -amount,
});

/**
 * Returns the fields of a ledger row that describe the user. They include the user's current department, so
 * that old rows stay correct when the user changes department. For a charge, the caller passes the department,
 * activity and purse that were validated for that charge.
 */
export const toRowUserFields = (
  user: User,
  { department, activity, purse }: Pick<MoneyRow, "department" | "activity" | "purse"> = user,
): Pick<MoneyRow, "user" | "login" | "department" | "activity" | "purse"> => ({
  user: user.id,
  login: user.login,
  ...defined({ department, activity, purse }),
});
