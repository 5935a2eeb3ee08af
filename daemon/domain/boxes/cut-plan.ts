// The plan for a cut: how far each person of a box's site may go beyond what is lent to that box.
import { defined } from "../defined.ts";
import type { BoxId } from "../ids.ts";
import { type Account, availableCredit, fundsOf, type PlanRoom } from "../money/account.ts";
import { currencyUnit, type Money, money, zero } from "../money/money.ts";
import type { Unit } from "../people/organisational-unit.ts";
import type { User } from "../people/user.ts";

export interface CutPlan {
  /** For each person, box and outage. 0 means that there is no plan. */
  readonly each: Money;
  readonly version?: number;
}

/** The same limit as that of the `cutOff` settings. */
export const maxPlannedAmount = 100_000 * currencyUnit;

export const listSitesOfBox = (sites: readonly Unit[], box: BoxId): readonly string[] =>
  sites.filter(({ boxes }) => boxes?.includes(box)).map(({ name }) => name);

/** A person or printer without a site belongs to every box, and a box without a site has them all. */
export const isAtSites = (sites: readonly string[], site: string | undefined): boolean =>
  site === undefined || sites.length === 0 || sites.includes(site);

/** Visitors are left out: anybody can begin any number of visits, and nobody would pay their debts. */
export const isCoveredByPlan = (sites: readonly string[], { site, visit }: User): boolean =>
  visit === undefined && isAtSites(sites, site);

/** What a cut-off box has left for one account. */
export interface LocalFunds {
  /** What is left of its allowance. */
  readonly lent: number;
  /** What the `cutOff` settings still allow to an account with a limit, and to one without. */
  readonly overdraft: number;
  readonly unlimited: number;
  /** Present for a person whom the plan covers. */
  readonly plan?: PlanUse | undefined;
}

export interface PlanUse extends Pick<PlanRoom, "unsettled"> {
  readonly each: Money;
  /** What the person has drawn on the plan in this outage, and what they have printed without a limit. */
  readonly drawn: number;
  readonly printedUnlimited: number;
  readonly owedBefore: boolean;
}

/** A person who owed before the cut gets nothing more on credit. Their budgets and offered pages go on. */
export const computePlanRoom = (
  account: Account,
  { overdraft, unlimited, plan }: LocalFunds,
): PlanRoom | undefined =>
  plan && {
    left: Math.max(0, plan.each - plan.drawn),
    mayOwe: plan.owedBefore
      ? 0
      : Math.max(0, availableCredit(account) + plan.each - (plan.unsettled[account.id] ?? 0) - overdraft),
    unlimited,
    unsettled: plan.unsettled,
  };

/** What has no limit goes on up to the setting or the plan, whichever is higher. */
export const computeUnlimitedLeft = ({ unlimited, plan }: LocalFunds): Money =>
  money(Math.max(unlimited, plan ? plan.each - Math.max(plan.drawn, plan.printedUnlimited) : 0));

/** Returns an account as the decisions of a cut-off box read it. `held` is what prints hold of its allowance. */
export function toCutOffAccount(account: Account, funds: LocalFunds, held: Money = zero): Account {
  const lentAmount = account.limited ? Math.min(funds.lent, computeCover(account, held)) : undefined;
  return {
    ...withSpendable(
      { ...account, limited: true, reserved: money(account.reserved + held) },
      lentAmount === undefined ? computeUnlimitedLeft(funds) : lentAmount + funds.overdraft,
    ),
    ...defined({ lentAmount, planRoom: computePlanRoom(account, funds) }),
  };
}

/**
 * Returns the most that a box may spend of the credit that was set aside for its outages. Photocopies or a reversed
 * payment may have used that money since, in which case the account is in debt.
 */
export const computeCover = (account: Account, held: Money): number =>
  account.owed ? Math.max(0, fundsOf(account) - held) : Number.POSITIVE_INFINITY;

/** Adjusts what an account has set aside for boxes, so that exactly `spendable` is left to spend. */
export const withSpendable = <A extends Account>(account: A, spendable: number): A => ({
  ...account,
  lent: true,
  allowances: money(account.allowances + availableCredit(account) - spendable),
});
