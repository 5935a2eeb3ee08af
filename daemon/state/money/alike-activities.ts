// A site may have thousands of activities that differ only in their names and in the money of their budgets. While that
// money pays for a page, the samples of all their members are decided with the same made-up activities.
import { testsQuota } from "#domain/limits/print-rule.ts";
import { budgetOwnerOf } from "#domain/limits/purse.ts";
import { spendableCredit } from "#domain/money/account.ts";
import { everyActivity } from "#domain/people/organisational-unit.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { quotaOf } from "../limits/remaining-quota.ts";
import type { SampleSite } from "../release/sample-site.ts";
import { readTable } from "../storage/tables.ts";
import { budgetOf, unitOfBudget } from "./budgets.ts";
import { readBudget } from "./purse-funds.ts";

export interface Replacement {
  readonly real: string;
  /** The name of a made-up activity, or `real` if a setting tells that one from others. */
  readonly standIn: string;
  /** The highest price of a page for which both are decided alike. */
  readonly maxPrice: number;
}

/** Makes the function that replaces the activity at a place in a person's list. Make a new one for each query. */
export function createActivityReplacer(site: SampleSite): (real: string, place: number) => Replacement {
  const { state, rules } = site;
  const payers = readTable(state, "group-payers").values();
  const named = new Set(
    [
      everyActivity,
      ...rules.flatMap(({ action }) => (action.do === "activity" ? action.activity : [])),
      ...payers.flatMap(({ pays }) => budgetOwnerOf(pays)?.name ?? []),
    ].map(foldForSearch),
  );
  // With such a rule, the price of a sample is not the highest that its kind of person can meet.
  const mayPriceVary = rules.some(({ when }) => testsQuota(when));
  return (real, place) => {
    const owner = { kind: "activity", name: real } as const;
    const budget = mayPriceVary || named.has(foldForSearch(real)) ? undefined : budgetOf(state, owner);
    const unit = budget && unitOfBudget(state, owner);
    if (!unit || unit.closed || budget.owner.name !== real || budget.share || quotaOf(state, owner))
      return { real, standIn: real, maxPrice: Number.POSITIVE_INFINITY };
    const account = readBudget(state, budget).payable;
    const maxPrice = account.limited ? spendableCredit(account) : Number.POSITIVE_INFINITY;
    return { real, standIn: site.makeUpActivity(place, unit, budget), maxPrice };
  };
}
