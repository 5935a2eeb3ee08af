// Says who pays for an ended job once it is moved to another activity.
import { budgetOwnerOf, type Purse, toBudgetName } from "#domain/limits/purse.ts";
import type { User } from "#domain/people/user.ts";
import type { KeyReader } from "../storage/transaction-view.ts";
import { budgetOf } from "./budgets.ts";
import { chargesNothing, findPresetPurse, listOwnPurses } from "./purse-choice.ts";

const isActivityBudget = (purse: Purse | undefined): boolean => budgetOwnerOf(purse)?.kind === "activity";

/**
 * The budget of the new activity takes the job over if it pays by default, or if the budget of another activity paid.
 * An activity's budget otherwise hands the job to whoever pays outside activities. A person hands it to the
 * establishment, if that pays for their prints on the activity today. Any other payer stays.
 * `activity` is "" for none.
 */
export function findPayerUnder(view: KeyReader, user: User, payer: Purse, activity: string): Purse {
  const budget =
    activity === "" || chargesNothing(view)
      ? undefined
      : budgetOf(view, { kind: "activity", name: activity });
  if (budget && (budget.pays || isActivityBudget(payer) || user.optionalActivities?.includes(activity)))
    return toBudgetName(budget.owner);
  const leavesCredit = payer === "credit" && activity !== "" && !chargesNothing(view);
  if (leavesCredit && findPresetPurse(view, user, activity).purse === "establishment") return "establishment";
  if (!isActivityBudget(payer)) return payer;
  const purses = [findPresetPurse(view, user, undefined).purse, ...listOwnPurses(view, user)];
  return purses.find((purse) => !isActivityBudget(purse)) ?? "establishment";
}
