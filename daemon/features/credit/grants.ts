// Gives free credit to a user, and keeps the plans that give it regularly to a group.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { dateAt, firstDayOfNextSpan } from "#domain/calendar.ts";
import type { CommandId } from "#domain/ids.ts";
import { defaultLastDay } from "#domain/money/credit-origin.ts";
import type { GrantPlan, GrantPlans } from "#domain/money/grant-plan.ts";
import type { Money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { completeView } from "#http/complete-view.ts";
import type { Call } from "#http/handler.ts";
import type { Outcome } from "#state/commands.ts";
import { todayOf } from "#upkeep/clock-check.ts";
import { bookCredit, checkNewCredit } from "./credit-booking.ts";
import type { GrantPlanView, grantRoutes } from "./routes/grants.ts";

type GrantRequest = Call<(typeof grantRoutes)["POST /api/v1/users/{login}/grants"]>["body"];
type PlanRequest = Call<(typeof grantRoutes)["PUT /api/v1/grants/{group}"]>["body"];

/** Gives a user free credit that is valid through the day `until`, in the site's time zone. */
export async function grantCredit(
  core: Core,
  user: User,
  { amount, until, reason }: GrantRequest,
  { by, id }: { readonly by: Actor; readonly id: CommandId },
): Promise<{ balance: Money; until: string } | Refusal> {
  const { accounting, clock, zone } = core;
  // The command judges the day, so that a repeated request is still answered after it.
  const terms = {
    origin: "offered",
    until: until ?? defaultLastDay(clock.now(), zone, accounting.query({ name: "calendar" })),
    zone,
  } as const;
  const booking = { by, id, user: user.id, amount, reason };
  const booked = checkNewCredit(core, booking) ?? (await bookCredit(accounting, terms, booking));
  return isRefusal(booked) ? booked : { balance: booked.balance, until: terms.until };
}

export function saveGrantPlan(
  { accounting, zone }: Core,
  group: string,
  { adds, ...terms }: PlanRequest,
  by: Actor,
): Promise<Outcome<"set-grant-plan">> {
  const plan = { ...terms, zone, ...(adds ? { adds } : {}) };
  return accounting.execute({ name: "set-grant-plan", by, group, plan });
}

export async function removeGrantPlan(
  { accounting }: Core,
  group: string,
  by: Actor,
): Promise<Outcome<"set-grant-plan">> {
  if (!Object.hasOwn(accounting.query({ name: "grant-plans" }), foldForSearch(group)))
    return notFound("group", group);
  return accounting.execute({ name: "set-grant-plan", by, group });
}

export const buildPlansView = (core: Core, plans: GrantPlans): { plans: GrantPlanView[] } => ({
  plans: Object.values(plans).map((plan: GrantPlan): GrantPlanView => {
    const calendar = core.accounting.query({ name: "calendar" });
    const next = firstDayOfNextSpan(plan.span, dateAt(todayOf(core), core.zone), calendar);
    return completeView({ adds: false, ...plan, next });
  }),
});
