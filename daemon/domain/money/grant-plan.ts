// Plans for regular grants: free credit that a group's members receive each period. `regular-grant.ts`
// applies a plan to an account.
import { type Calendar, type Span, schoolCalendar, typicalDaysIn } from "../calendar.ts";
import { foldForSearch } from "../search-text.ts";
import type { Money } from "./money.ts";

export interface GrantTerms {
  readonly amount: Money;
  readonly span: Span;
  /** IANA time zone whose midnight starts a period. */
  readonly zone: string;
  /** If set, unspent money accumulates until the year ends. Otherwise it expires with each period. */
  readonly adds?: true;
}

export interface GrantPlan extends GrantTerms {
  readonly group: string;
}

/** The plans for recurring free credit, by user group. */
export type GrantPlans = Readonly<Record<string, GrantPlan>>;

/** Returns the most generous plan for recurring free credit among those of a user's groups. */
export function findGrantPlan(
  plans: GrantPlans | undefined,
  groups: readonly string[] = [],
  calendar = schoolCalendar,
): GrantPlan | undefined {
  if (!plans || groups.length === 0) return undefined;
  const groupPlans = groups
    .map(foldForSearch)
    .flatMap((group) => (Object.hasOwn(plans, group) ? (plans[group] ?? []) : []));
  return pickMostGenerous(groupPlans, calendar);
}

/** Returns the plan that gives most in a day, and the first of several such plans. */
export const pickMostGenerous = (plans: readonly GrantPlan[], calendar: Calendar): GrantPlan | undefined =>
  plans.toSorted(
    (a, b) => b.amount / typicalDaysIn(b.span, calendar) - a.amount / typicalDaysIn(a.span, calendar),
  )[0];

/** The most free credit that a plan grants one user in a year; 0 without a plan. */
export const yearlyAmount = (
  plan: Pick<GrantPlan, "amount" | "span"> | undefined,
  calendar: Calendar,
): number =>
  plan ? plan.amount * Math.floor(typicalDaysIn("year", calendar) / typicalDaysIn(plan.span, calendar)) : 0;
