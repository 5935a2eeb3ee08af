// Corrects a user's credit by an amount, or to a balance.
import type { Core } from "#core.ts";
import { type Money, money } from "#domain/money/money.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { withActiveOrClosedUser } from "#http/find-user.ts";

interface Correction {
  readonly amount?: Money;
  readonly balance?: Money;
}

/** Returns by how much a correction would change the credit now. */
export function amountOfCorrection(core: Core, login: string, { amount, balance }: Correction): Money {
  if (balance === undefined) return amount ?? money(0);
  const credit = withActiveOrClosedUser(core, login, ({ id }) =>
    core.accounting.query({ name: "user-credit", user: id }),
  );
  return money(!credit || isRefusal(credit) ? 0 : balance - credit.balance);
}

/** Returns the fields of the command `adjust` that say how much it books. */
export function toCorrectionFields(
  { accounting }: Core,
  { amount, balance }: Correction,
): { readonly amount: Money; readonly toBalance?: Money } | Refusal {
  if (balance === undefined) return amount === undefined ? badInput("amount", "missing") : { amount };
  if (amount !== undefined) return badInput("balance", "amount-or-balance");
  if (!accounting.query({ name: "every-box-updated" })) return refuse("upgrade-under-way");
  return { amount: money(0), toBalance: balance };
}
