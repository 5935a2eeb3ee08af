// The terms of a budget, and how it is refilled. Its money is an account of the ledger (`purse.ts` has the id).
import type { LocalRecord } from "../access/role-permissions.ts";
import { type Calendar, firstDayOfNextSpan, type Span } from "../calendar.ts";
import type { AccountId, UserId } from "../ids.ts";
import { type Account, postAmount } from "../money/account.ts";
import { applyPermille, type Money, money } from "../money/money.ts";
import type { Refusal } from "../refusal.ts";
import type { BudgetGeneration, BudgetOwner } from "./purse.ts";

export const refillWays = ["add", "fill-up"] as const;

/** What a budget receives at the start of each period. */
export interface Refill {
  /** `add`: `amount` is added. `fill-up`: the balance is raised to `amount`. */
  readonly way: (typeof refillWays)[number];
  readonly amount: Money;
  /** The balance beyond which `add` adds nothing. */
  readonly ceiling?: Money;
  readonly span: Span;
  /** IANA time zone in which it was saved. The place's zone replaces it. */
  readonly zone: string;
}

/** The most that one member may spend of a budget in a period. Its head is not bound. */
export type Share = Pick<Refill, "amount" | "span" | "zone">;

export interface Budget extends BudgetGeneration, LocalRecord {
  readonly owner: BudgetOwner;
  /** Set if the budget pays for its members wherever nothing else is set or chosen. */
  readonly pays?: true;
  /** The groups of its department that it pays for. If absent, it pays for everybody there. */
  readonly groups?: readonly string[];
  /** The code under which the finance office books its charges. */
  readonly code?: string;
  /** Set if the budget goes on paying when it is empty. Its balance then falls below zero. */
  readonly unlimited?: true;
  readonly refill?: Refill;
  readonly share?: Share;
  /** The last day on which it pays, in the place's time zone. */
  readonly lastDay?: string;
  /** The balance below which its head is warned; 0 for never. Defaults to a tenth of `funded`. */
  readonly warnBelow?: Money;
  readonly version?: number;
}

/**
 * The budgets to which one person was added, and from which they were removed. This decides only who may charge
 * a budget: the person's department stays. An activity is listed only where the person's own record cannot say it.
 */
export interface BudgetMembership {
  readonly user: UserId;
  readonly joined: readonly ListedBudget[];
  readonly left: readonly ListedBudget[];
}

export type ListedBudget = BudgetOwner & BudgetGeneration;

/** A quota of money of a department or an activity, which can become a budget that pays. */
export interface ConvertibleQuota {
  readonly owner: BudgetOwner;
  readonly title: string;
  readonly limit: Money;
  /** The limit less what was printed in this period. */
  readonly left: Money;
  readonly span: Span;
}

/** Outlasts its budget. `generation` is that of the present budget, or of the next one. */
export interface BudgetAccount extends Account, BudgetGeneration, LocalRecord {
  /** The balance after the last allocation or refill. */
  readonly funded?: Money;
  /** The day on which the next refill is due. If absent, it is due now. */
  readonly nextRefill?: string;
}

export const warningLevelOf = ({ warnBelow }: Budget, { funded = money(0) }: BudgetAccount): Money =>
  warnBelow ?? applyPermille(money(Math.max(0, funded)), 100);

/** Adds an allocation to a budget's account, or takes one back if `amount` is negative. */
export function postAllocation(account: BudgetAccount, amount: Money): BudgetAccount {
  const after = postAmount(account, amount, "own");
  return { ...after, funded: after.balance };
}

export interface RefillStep {
  /** The day on which the refill was due. */
  readonly day: string;
  readonly before: BudgetAccount;
  readonly after: BudgetAccount;
}

/** A transaction holds only so many rows. Of more refills than this, the older ones share a row for each month. */
const maxSingleRefills = 62;

/**
 * Lists the refills that are due until the day `last`, oldest first. One that finds the budget full, or falls on a
 * day that is not `isRefilledOn`, only moves `nextRefill`.
 */
export function listRefillSteps(
  account: BudgetAccount,
  refill: Refill & { readonly calendar?: Calendar },
  last: string,
  isRefilledOn: (day: string) => boolean,
): readonly RefillStep[] {
  const { way, amount, span, calendar, ceiling = Number.POSITIVE_INFINITY } = refill;
  const nextAfter = (day: string): string => firstDayOfNextSpan(span, day, calendar);
  const days: string[] = [];
  for (let day = account.nextRefill ?? last; day <= last; day = nextAfter(day)) days.push(day);
  const steps: RefillStep[] = [];
  let periods = 0;
  for (const [i, day] of days.entries()) {
    if (isRefilledOn(day)) periods += 1;
    const nextRefill = nextAfter(day);
    const sharesRow = nextRefill.slice(0, 7) === day.slice(0, 7) || steps.length >= maxSingleRefills;
    if (sharesRow && i < days.length - maxSingleRefills) continue;
    const before = steps.at(-1)?.after ?? account;
    const target = way === "fill-up" ? amount : Math.min(ceiling, before.balance + periods * amount);
    const added = money(periods > 0 ? Math.max(0, target - before.balance) : 0);
    steps.push({
      day,
      before,
      after: { ...(added > 0 ? postAllocation(before, added) : before), nextRefill },
    });
    periods = 0;
  }
  return steps;
}

/** A budget as queries show it, with the refills that are due. */
export interface BudgetStanding {
  readonly budget: Budget;
  /** The title of its department or activity, or else the name. */
  readonly title: string;
  readonly manager?: UserId;
  readonly account: AccountId;
  readonly balance: Money;
  readonly reserved: Money;
  /** Set aside for other boxes, which may spend it while they are cut off. */
  readonly lent: Money;
  readonly spendable: Money;
  readonly warnBelow: Money;
  readonly nextRefill?: string;
  /** Set if the budget pays for nothing now, such as after its last day. Holds the refusal that says why. */
  readonly stopped?: Refusal;
}
