// Measures requests that raise regular grants, for the approval rule.
import { type GrantPlan, planFor, yearlyAmount } from "../../domain/grant-plan.ts";
import type { UserId } from "../../domain/ids.ts";
import { money } from "../../domain/money.ts";
import { plain } from "../../domain/plain.ts";
import { type ActSize, sumOf } from "../../http/approvals/act-size.ts";
import type { Core } from "../../core.ts";

/** A regular grant for a group, by what it gives in a year. One that gives no more than before is never held back. */
export function raising(
  { accounting }: Core,
  group: string,
  plan: Pick<GrantPlan, "amount" | "span">,
): ActSize | undefined {
  if (yearlyAmount(plan) <= yearlyAmount(planFor(accounting.query({ name: "grant-plans" }), [group])))
    return undefined;
  const named = accounting
    .query({ name: "units", kind: "group" })
    .filter(({ unit }) => plain(unit.name) === plain(group));
  const people = named.reduce((sum, { members }) => sum + members, 0);
  // A group without members is filled later, perhaps one by one.
  return { kind: "grant", people, amount: money(yearlyAmount(plan) * Math.max(1, people)) };
}

/** People who join groups, by how much more their regular grants give in a year. */
export function joining(
  { accounting }: Core,
  users: readonly string[],
  groups: readonly string[],
): ActSize | undefined {
  const plans = accounting.query({ name: "grant-plans" });
  const after = yearlyAmount(planFor(plans, groups));
  const raises = users
    .map(
      (id) =>
        after - yearlyAmount(planFor(plans, accounting.query({ name: "user", id: id as UserId })?.groups)),
    )
    .filter((raise) => raise > 0);
  return raises.length === 0 ? undefined : { kind: "grant", people: raises.length, amount: sumOf(raises) };
}
