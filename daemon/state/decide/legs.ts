// Legs and names of the ledger's rows.
import type { Account } from "../../domain/account.ts";
import { defined } from "../../domain/defined.ts";
import type { AccountId } from "../../domain/ids.ts";
import type { Leg, MoneyRow } from "../../domain/ledger.ts";
import type { Money } from "../../domain/money.ts";
import type { User } from "../../domain/user.ts";

/** The customer's side of a row: what moved, and the account's counter and balance after it. */
export const customerLeg = (after: Account, amount: Money): Leg => ({
  account: after.id,
  currency: "money",
  amount,
  n: after.n,
  balance: after.balance,
});

/** Leg that balances an amount of money on another account; never -0. */
export const contraLeg = (account: AccountId, amount: Money): Leg => ({
  account,
  currency: "money",
  amount: amount === 0 ? 0 : -amount,
});

/** User of a row, with the department of that day: history keeps it when they move. A charge passes the units that were checked for it. */
export const whose = (
  user: User,
  { department, activity }: Pick<MoneyRow, "department" | "activity"> = user,
): Pick<MoneyRow, "user" | "login" | "department" | "activity"> => ({
  user: user.id,
  login: user.login,
  ...defined({ department, activity }),
});
