// Plans of regular grants: money that the people of a group are given each period. `regular-grant.ts` applies one to an account.
import { daysIn, type Span } from "./calendar.ts";
import type { Money } from "./money.ts";
import { plain } from "./plain.ts";

export interface GrantTerms {
  readonly amount: Money;
  readonly span: Span;
  /** Place whose midnight begins a period, by its IANA name. */
  readonly zone: string;
  /** Unspent money stays until the school year ends. Absent: it ends with the period, and each begins with the same amount. */
  readonly adds?: true;
}

export interface GrantPlan extends GrantTerms {
  readonly group: string;
}

/** Plans by group. */
export type GrantPlans = Readonly<Record<string, GrantPlan>>;

/** Plan of a person: of several groups the most generous. */
export function planFor(
  plans: GrantPlans | undefined,
  groups: readonly string[] = [],
): GrantPlan | undefined {
  if (!plans || groups.length === 0) return undefined;
  const theirs = groups
    .map(plain)
    .flatMap((group) => (Object.hasOwn(plans, group) ? (plans[group] ?? []) : []));
  return theirs.toSorted((a, b) => b.amount / daysIn[b.span] - a.amount / daysIn[a.span])[0];
}

/** Most that a plan gives one person in a year; 0 without a plan. */
export const yearlyAmount = (plan: Pick<GrantPlan, "amount" | "span"> | undefined): number =>
  plan ? plan.amount * Math.floor(daysIn.year / daysIn[plan.span]) : 0;
