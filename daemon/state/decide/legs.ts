// Builds the legs and user fields of ledger rows.
import type { Account } from "../../domain/account.ts";
import { defined } from "../../domain/defined.ts";
import type { AccountId } from "../../domain/ids.ts";
import type { Leg, MoneyRow } from "../../domain/ledger.ts";
import type { Money } from "../../domain/money.ts";
import type { User } from "../../domain/user.ts";

/** The user's leg of a row: the amount, and the account's counter and balance afterwards. */
export const customerLeg = (after: Account, amount: Money): Leg => ({
  account: after.id,
  currency: "money",
  amount,
  n: after.n,
  balance: after.balance,
});

/** The balancing leg on a contra account. Avoids -0. */
export const contraLeg = (account: AccountId, amount: Money): Leg => ({
  account,
  currency: "money",
  amount: amount === 0 ? 0 : -amount,
});

/**
 * Returns a row's user fields, with the current department so that history survives a move. A charge passes
 * the department and activity validated for it.
 */
export const toRowUserFields = (
  user: User,
  { department, activity }: Pick<MoneyRow, "department" | "activity"> = user,
): Pick<MoneyRow, "user" | "login" | "department" | "activity"> => ({
  user: user.id,
  login: user.login,
  ...defined({ department, activity }),
});
