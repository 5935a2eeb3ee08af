// Computes how much money a request adds to recurring grants, to decide whether the request needs approval.

import type { Core } from "#core.ts";
import type { UserId } from "#domain/ids.ts";
import { type LongWork, mapInSteps } from "#domain/long-work.ts";
import { findGrantPlan, type GrantPlan, yearlyAmount } from "#domain/money/grant-plan.ts";
import { money } from "#domain/money/money.ts";
import type { Membership } from "#domain/people/group-nesting.ts";
import type { User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { sumBy } from "#domain/sum.ts";
import { type ActSize, sumMoney } from "#http/approvals/request-size.ts";

/**
 * Computes the yearly total of a group's new recurring free credit (regular grant), to decide whether the
 * change needs approval. Returns undefined, meaning that no approval is needed, if the new grant gives no
 * more per year than the old one.
 */
export function measureGrantRaise(
  { accounting }: Core,
  group: string,
  plan: Pick<GrantPlan, "amount" | "span">,
): ActSize | undefined {
  const calendar = accounting.query({ name: "calendar" });
  if (
    yearlyAmount(plan, calendar) <=
    yearlyAmount(findGrantPlan(accounting.query({ name: "grant-plans" }), [group], calendar), calendar)
  )
    return undefined;
  const matchingGroups = accounting
    .query({ name: "units", kind: "group" })
    .filter(({ unit }) => foldForSearch(unit.name) === foldForSearch(group));
  const people = sumBy(matchingGroups, ({ members }) => members);
  // Count an empty group as one member, because it could gain members later.
  return { kind: "grant", people, amount: money(yearlyAmount(plan, calendar) * Math.max(1, people)) };
}

/** Computes how much more recurring free credit users would receive in a year with other groups or departments. */
export function* measureGroupJoin(
  { accounting }: Core,
  users: readonly string[],
  changeOf: (user: User) => Membership | undefined,
): LongWork<ActSize | undefined> {
  const calendar = accounting.query({ name: "calendar" });
  const plans = accounting.query({ name: "grant-plans" });
  const yearlyGrant = (member: Membership): number =>
    yearlyAmount(findGrantPlan(plans, accounting.query({ name: "groups-of", member }), calendar), calendar);
  const raiseOf = (id: string): number => {
    const user = accounting.query({ name: "user", id: id as UserId });
    return user ? yearlyGrant({ ...user, ...changeOf(user) }) - yearlyGrant(user) : 0;
  };
  const raises = (yield* mapInSteps(users, raiseOf)).filter((raise) => raise > 0);
  return raises.length === 0 ? undefined : { kind: "grant", people: raises.length, amount: sumMoney(raises) };
}
