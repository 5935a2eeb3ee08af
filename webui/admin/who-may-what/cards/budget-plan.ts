// Works out how the budgets of departments must change so that a group's payer is the one that was chosen.
import { foldForSearch, includesGroup } from "#words/index.ts";
import type { Budget, Card } from "./overview.ts";

type Group = Pick<Card, "name" | "parents" | "people" | "departments" | "budgetUsers">;

export interface BudgetPlan {
  /** The groups that each of these budgets is to pay for. */
  readonly groups: ReadonlyMap<Budget, readonly string[]>;
  /** The budgets that stay open to the group, although it pays from its credit. */
  readonly open: readonly Budget[];
}

export const ofDepartments = (budgets: readonly Budget[]): Budget[] =>
  budgets.filter(({ kind }) => kind === "department");
const namesAny = (groups: readonly string[], names: readonly string[]): boolean =>
  names.some((name) => includesGroup(groups, name));

/** Every department's budget is to pay for the group, also where it has no member yet. */
export function planAdmission({ name, parents }: Group, budgets: readonly Budget[]): BudgetPlan {
  const closed = ofDepartments(budgets).filter(
    (each) => each.groups && !namesAny(each.groups, [name, ...parents]),
  );
  return { groups: new Map(closed.map((each) => [each, [...(each.groups ?? []), name]])), open: [] };
}

/**
 * No department's budget is to pay for the group. One that pays for everybody is kept for the groups that `listKept`
 * gives, and stays as it is if there are none.
 */
export function planWithdrawal(
  { name, parents, budgetUsers }: Group,
  budgets: readonly Budget[],
  listKept: (budget: Budget) => readonly string[],
): BudgetPlan {
  const used = new Set(budgetUsers.map(({ purse }) => purse));
  const groups = new Map<Budget, readonly string[]>();
  const open: Budget[] = [];
  for (const budget of ofDepartments(budgets)) {
    if (budget.groups ? !namesAny(budget.groups, [name, ...parents]) : !used.has(budget.purse)) continue;
    const kept = (budget.groups ?? listKept(budget)).filter((group) => !includesGroup([name], group));
    if ((!budget.groups && kept.length === 0) || namesAny(kept, parents)) open.push(budget);
    else groups.set(budget, kept);
  }
  return { groups, open };
}

/** Finds the budgets of a group's departments, the departments that have none, and the people without a department. */
export function matchDepartments({ departments, people }: Group, budgets: readonly Budget[]) {
  const byName = new Map(ofDepartments(budgets).map((budget) => [foldForSearch(budget.name), budget]));
  return {
    budgets: [...new Set(departments.flatMap(({ name }) => byName.get(foldForSearch(name)) ?? []))],
    lacking: departments.filter(({ name }) => !byName.has(foldForSearch(name))),
    unplaced: departments.reduce((rest, each) => rest - each.people, people),
  };
}

export function countBudgetUsers(
  { budgetUsers }: Pick<Group, "budgetUsers">,
  budgets: readonly Budget[],
): number {
  const purses = new Set<string>(budgets.map(({ purse }) => purse));
  return budgetUsers.reduce((sum, { purse, people }) => (purses.has(purse) ? sum + people : sum), 0);
}
