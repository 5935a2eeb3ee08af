// Finds the regular grant of a person's groups.
import { type GrantPlan, pickMostGenerous } from "#domain/money/grant-plan.ts";
import type { Membership } from "#domain/people/group-nesting.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { groupsOf } from "../people/groups.ts";
import { calendarOf } from "../place-time.ts";
import { readTable } from "../storage/tables.ts";
import type { KeyReader } from "../storage/transaction-view.ts";

/** Returns the most generous plan of these groups. */
export function findPlanOfGroups(view: KeyReader, groups: readonly string[]): GrantPlan | undefined {
  const plans = readTable(view, "grant-plans");
  return pickMostGenerous(
    groups.flatMap((group) => plans.get(foldForSearch(group)) ?? []),
    calendarOf(view),
  );
}

export const findPlanOfMember = (view: KeyReader, member: Membership | undefined): GrantPlan | undefined =>
  readTable(view, "grant-plans").isEmpty ? undefined : findPlanOfGroups(view, groupsOf(view, member));
