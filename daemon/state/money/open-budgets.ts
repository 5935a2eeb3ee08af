// Finds the groups that pay from their own credit, but whose members can also spend a department's budget
// because it pays for everybody there, or for a group that they are in.
import { foldForSearch } from "#domain/search-text.ts";
import { makeUpUser } from "../people/person-kinds.ts";
import type { UnitLabel } from "../people/unit-labels.ts";
import { readWholeNesting } from "../people/units.ts";
import type { StateReader } from "../storage/reader.ts";
import { readTable } from "../storage/tables.ts";
import { budgetOf, titleOfBudget } from "./budgets.ts";
import { findPresetPurse, isBudgetMember } from "./purse-choice.ts";

export interface OpenBudgets {
  readonly group: string;
  readonly people: number;
  /** The titles of the departments. */
  readonly budgets: readonly string[];
}

/** A group lives on its credit if that is set as its payer, or if it has no payer and is given credit regularly. */
export function listOpenBudgets(state: StateReader): readonly OpenBudgets[] {
  const payers = readTable(state, "group-payers");
  const groups = [
    ...payers.values().flatMap(({ pays, owner }) => (pays === "credit" ? [owner.name] : [])),
    ...readTable(state, "grant-plans")
      .values()
      .flatMap(({ group }) => (payers.get(foldForSearch(group)) ? [] : [group])),
  ];
  return groups.flatMap((group) => {
    const budgets = new Set<string>();
    let people = 0;
    for (const label of state.people.labels.findInUnit(
      { kind: "group", name: group },
      readWholeNesting(state),
    )) {
      const title = findOpenBudget(state, label);
      if (title === undefined) continue;
      budgets.add(title);
      people += label.members;
    }
    return people > 0 ? [{ group, people, budgets: [...budgets].sort() }] : [];
  });
}

/** Leaves out people for whom another group has a budget or the establishment pay. */
function findOpenBudget(
  state: StateReader,
  { members, departmentName: name, key }: UnitLabel,
): string | undefined {
  const budget =
    members > 0 && name !== undefined ? budgetOf(state, { kind: "department", name }) : undefined;
  if (!budget) return undefined;
  // An activity that they may choose does not close the department's budget to them.
  const member = makeUpUser({ ...JSON.parse(key), optionalActivities: [] });
  const { purse, because } = findPresetPurse(state, member, undefined);
  const isOpen = budget.groups
    ? purse === "credit" && because === "group" && isBudgetMember(state, member, budget.owner)
    : purse === "credit" || because === "department";
  return isOpen ? titleOfBudget(state, budget.owner) : undefined;
}
