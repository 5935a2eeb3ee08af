// Books the refund of a charge that a budget paid. The money goes back to that budget, never to the person.

import { dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import { revenueAccount, userAccount } from "#domain/ids.ts";
import { type BudgetOwner, budgetAccount } from "#domain/limits/purse.ts";
import { postAmount } from "#domain/money/account.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { type Money, zero } from "#domain/money/money.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { storedBudgetAccount } from "#state/money/budgets.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { countObserverTakings } from "../boxes/observers.ts";
import { contraLeg, customerLeg } from "../money/legs.ts";
import type { MovementRequest } from "../money/movement.ts";
import { loginOf } from "../users.ts";
import { bookDueRefill, reopenBudget } from "./budget-booking.ts";

/** Answers with the person's own balance, as every refund does. It has not changed. */
export function refundToBudget(
  { id, by, user, amount, reason }: MovementRequest,
  view: View,
  owner: BudgetOwner,
  fields: Partial<Pick<MoneyRow, "corrects" | "job" | "department" | "activity" | "purse" | "pages">>,
): { balance: Money } | Refusal {
  if (id === undefined) return badInput("id", "key");
  if (reason.trim() === "") return badInput("reason", "too-short", { n: 1 });
  const refused =
    amount > 0 && countObserverTakings(view, { amount, now: view.at, takingsLimit: dailyTakingsLimit });
  if (refused) return refused;
  if (amount > 0) reopenBudget(view, owner);
  const account = budgetAccount(owner);
  const after = postAmount(bookDueRefill(view, account) ?? storedBudgetAccount(view, account), amount);
  view.put(keys.account(account), after);
  view.append(id, {
    kind: "refund",
    by,
    reason,
    legs: [customerLeg(after, amount), contraLeg(revenueAccount, amount)],
    user,
    login: loginOf(view, user),
    ...fields,
  });
  return { balance: view.get(keys.account(userAccount(user)))?.balance ?? zero };
}
