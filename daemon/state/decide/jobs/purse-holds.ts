// Finds the account of the purse that pays for a job, and sets the job's price aside on it.
import { type Account, reserve, spendableCredit } from "../../../domain/money/account.ts";
import { defined } from "../../../domain/defined.ts";
import type { Money } from "../../../domain/money/money.ts";
import { type BudgetOwner, budgetOwnerOf, type Purse, payingAccount } from "../../../domain/limits/purse.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Hold } from "../../../domain/jobs/reservation.ts";
import type { User } from "../../../domain/people/user.ts";
import { unitOfBudget } from "../../budgets.ts";
import { copyRecallsFrom, featureLevelOf } from "../../feature-levels.ts";
import { keys } from "../../keys.ts";
import { findPresetPurse } from "../../purse-choice.ts";
import type { View } from "../../transaction-view.ts";
import { bookDueRefill } from "../limits/budget-booking.ts";
import { bookDueGrants } from "../money/grant-booking.ts";

/**
 * Returns the account that pays for a user's job, after booking the grants or refills that are due. Undefined
 * for the establishment, and for an account that is gone.
 */
export function openPurse(view: View, user: User, purse: Purse | undefined): Account | undefined {
  const id = payingAccount(user.id, purse);
  if (id === undefined) return undefined;
  if (budgetOwnerOf(purse)) return bookDueRefill(view, id);
  const account = view.get(keys.account(id));
  return account && bookDueGrants(view, user, account);
}

/** Sets an amount aside in a purse. Nothing is set aside where the establishment pays. */
export function holdInPurse(
  view: View,
  user: User,
  purse: Purse | undefined,
  amount: Money,
): readonly Hold[] | Refusal {
  if (purse === "establishment") return [];
  const account = openPurse(view, user, purse);
  if (!account) return refuse("account-closed");
  const held = reserve(account, amount);
  const owner = budgetOwnerOf(purse);
  if (isRefusal(held)) return owner ? refuseBudget(view, user, { owner, account, amount }) : held;
  view.put(keys.account(account.id), held);
  return [{ account: account.id, amount }];
}

/**
 * For pages that are made already: has the box recall what a purse has lent before some of them go unpaid
 * (`daemon/offline/lent-credit.ts`). The command then comes again, marked as `recalled`.
 */
export function checkPurseAtHand(
  view: View,
  { recalled }: { readonly recalled?: true },
  { user, purse, amount }: { readonly user: User; readonly purse: Purse | undefined; readonly amount: Money },
): Refusal | undefined {
  if (recalled || featureLevelOf(view.get(keys.meta)) < copyRecallsFrom) return undefined;
  const account = openPurse(view, user, purse);
  const isLent = account?.limited && account.allowances > 0 && amount > spendableCredit(account);
  if (!isLent) return undefined;
  return refuse(budgetOwnerOf(purse) ? "budget-reached" : "account-limit-reached", { recall: account.id });
}

interface Shortfall {
  readonly owner: BudgetOwner;
  readonly account: Account;
  readonly amount: Money;
}

/** Refuses a job that a budget cannot pay. Names the budget and its head, and says if the user may pay instead. */
function refuseBudget(view: Pick<View, "get">, user: User, { owner, account, amount }: Shortfall): Refusal {
  const { title = owner.name, manager } = unitOfBudget(view, owner);
  const left = spendableCredit(account);
  const missing = amount - left + (account.lent ? 0 : (account.owed ?? 0));
  return refuse("budget-reached", {
    name: title,
    account: account.id,
    left,
    missing,
    ...defined({
      manager: manager && view.get(keys.user(manager))?.name,
      allowsCredit: findPresetPurse(view, user, undefined).allowsCredit ? 1 : undefined,
      lent: !account.lent && account.allowances >= missing ? account.allowances : undefined,
    }),
  });
}
