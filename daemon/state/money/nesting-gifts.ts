// Works out what a group's new parents or department give to people, for re-authentication and approvals.
import { yearlyAmount } from "#domain/money/grant-plan.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { groupsOf } from "../people/groups.ts";
import { calendarOf } from "../place-time.ts";
import { readTable } from "../storage/tables.ts";
import type { KeyReader } from "../storage/transaction-view.ts";
import { findPlanOfGroups } from "./grant-plans.ts";

export interface NestingGifts {
  /** How much more each present member gets in a year by regular grants, at most. */
  readonly toMembers: number;
  /** The same for each person of a department that the group did not name before. */
  readonly toDepartment: number;
  /** Whether the establishment begins to pay for somebody. */
  readonly unlimited: boolean;
}

export function measureNestingGifts(
  view: KeyReader,
  before: Pick<Unit, "parents" | "department"> | undefined,
  after: Pick<Unit, "name" | "parents" | "department">,
): NestingGifts {
  const termsUnder = (parents: readonly string[] = []) => {
    const groups = [after.name, ...groupsOf(view, { groups: parents })];
    const payers = readTable(view, "group-payers");
    return {
      grant: yearlyAmount(findPlanOfGroups(view, groups), calendarOf(view)),
      isFree: groups.some((group) => payers.get(foldForSearch(group))?.pays === "establishment"),
    };
  };
  const old = termsUnder(before?.parents);
  const current = termsUnder(after.parents);
  const hasNewPeople = Boolean(after.department) && after.department !== before?.department;
  return {
    toMembers: Math.max(0, current.grant - old.grant),
    toDepartment: hasNewPeople ? current.grant : 0,
    unlimited: current.isFree && (hasNewPeople || !old.isFree),
  };
}
