// Finds what is left of a quota of money that can become a budget.
import type { ConvertibleQuota } from "#domain/limits/budget.ts";
import type { BudgetOwner } from "#domain/limits/purse.ts";
import { money } from "#domain/money/money.ts";
import { budgetOf, titleOfBudget } from "../money/budgets.ts";
import type { KeyReader } from "../storage/transaction-view.ts";
import { limitsOfOwner, quotaAccountOf } from "./remaining-quota.ts";

/** Undefined if the owner has a budget already, or no quota that caps money. */
export function findConvertibleQuota(
  view: KeyReader,
  owner: BudgetOwner,
  today: number,
): ConvertibleQuota | undefined {
  const cap = limitsOfOwner(view, owner).find(({ unit, quota }) => unit === "amount" && !quota.offered);
  if (!cap || budgetOf(view, owner)) return undefined;
  return {
    owner,
    title: titleOfBudget(view, owner),
    limit: money(cap.limit),
    left: money(Math.max(0, quotaAccountOf(view, today, owner, cap).balance)),
    span: cap.quota.span,
  };
}
