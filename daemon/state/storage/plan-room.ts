// Reads how much money and how many pages the plan for a cut adds for a person at a cut-off box.
import { withSpendable } from "#domain/boxes/cut-plan.ts";
import { type UserId, userAccount } from "#domain/ids.ts";
import { isBudgetAccount } from "#domain/limits/purse.ts";
import type { QuotaAccount } from "#domain/limits/quota.ts";
import { type Account, fundsOf, type PlanRoom, spendableCredit } from "#domain/money/account.ts";
import { type Money, money } from "#domain/money/money.ts";
import { storedQuotaAccount } from "../limits/quota-usage.ts";
import { type CountedLimit, countingAccountOf, quotaAccountOf } from "../limits/remaining-quota.ts";
import type { PurseFunds } from "../money/purse-funds.ts";
import { keys } from "./keys.ts";
import type { TimedReader } from "./transaction-view.ts";

/** Undefined unless the box is cut off and the plan covers the person. */
export const planRoomOf = (view: TimedReader, user: UserId): PlanRoom | undefined =>
  view.isAlone ? view.get(keys.account(userAccount(user)))?.planRoom : undefined;

/** What a budget or a quota holds, as far as this box knows, beyond what is lent here. */
const unlentOf = (account: Account, { unsettled }: PlanRoom): number =>
  Math.max(0, fundsOf(account) - (unsettled[account.id] ?? 0) - spendableCredit(account));

/** Returns what the plan adds to a purse. A person may get into debt, but a budget gives only what it holds. */
export function computePlannedCredit({ payable, isUnlimited }: PurseFunds, room: PlanRoom): number {
  if (isBudgetAccount(payable.id))
    return Math.min(room.left, isUnlimited ? Infinity : unlentOf(payable, room));
  // The bound of a person without a limit includes the plan already.
  return isUnlimited ? 0 : Math.min(room.left, room.mayOwe);
}

/** Returns what a person can spend from a purse that has a limit. `account` is its payable one after a recall. */
export function spendableBy(
  view: TimedReader,
  user: UserId,
  funds: PurseFunds,
  account = funds.payable,
): Money {
  const room = planRoomOf(view, user);
  return money(spendableCredit(account) + (room ? computePlannedCredit(funds, room) : 0));
}

export interface PlannedQuota {
  readonly account: QuotaAccount;
  readonly lent: number;
  readonly unlent: number;
}

/** Reads a quota's current period, which is the only one that the plan draws on. */
export function readPlannedQuota(view: TimedReader, limit: CountedLimit, room: PlanRoom): PlannedQuota {
  const current = quotaAccountOf(view, view.today, limit.owner, limit);
  const account = storedQuotaAccount(view, current.id) ? current : withSpendable(current, 0);
  return { account, lent: spendableCredit(account), unlent: unlentOf(account, room) };
}

/** Returns what a quota has left at this box. With a plan, that includes up to `extra` that is not lent. */
export function computeQuotaLeft(
  view: TimedReader,
  limit: CountedLimit,
  room: PlanRoom,
  extra = Number.POSITIVE_INFINITY,
): number {
  const { lent, unlent } = readPlannedQuota(view, limit, room);
  return Math.max(spendableCredit(countingAccountOf(view, limit)), lent + Math.min(unlent, extra));
}

/** Returns how many units of a quota the plan still covers, if `count` of them are worth `value`. */
export const countCovered = ({ left }: PlanRoom, count: number, value: number): number =>
  value === 0 ? Number.POSITIVE_INFINITY : Math.floor((left * count) / value);
