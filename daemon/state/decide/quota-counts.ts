// Counts jobs in the quotas of their person, department and activity, and takes refunds off them.
import { capture, post } from "../../domain/account.ts";
import { dateAt } from "../../domain/calendar.ts";
import { defined } from "../../domain/defined.ts";
import type { AccountId } from "../../domain/ids.ts";
import { money, zero } from "../../domain/money.ts";
import {
  addUse,
  type Attribution,
  countedDay,
  type CountedQuota,
  type CountedUse,
  lastDayBefore,
  measureOf,
} from "../../domain/quota-usage.ts";
import { partsOfQuota, type QuotaAccount, type QuotaOwner, spanAt } from "../../domain/quota.ts";
import type { QuotaHold } from "../../domain/reservation.ts";
import type { User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import { storedQuotaAccount, usageOf } from "../quota-usage.ts";
import { limitsFor, limitsOfOwner, quotaAccountOf, zoneOfOwner } from "../quotas.ts";
import type { View } from "../view.ts";

const isSameOwner = (a: QuotaOwner, b: QuotaOwner): boolean => keys.quotaUsage(a) === keys.quotaUsage(b);

/** Stores the account that a quota uses now. */
export function saveQuotaAccount(view: View, account: QuotaAccount): void {
  const parts = partsOfQuota(account.id);
  const usage = parts && usageOf(view, view.today, parts.owner, zoneOfOwner(view, parts.owner));
  if (parts && usage) {
    const key = keys.quotaUsage(parts.owner);
    if (view.get(key)?.accounts[parts.unit] !== account.id)
      view.put(key, { ...usage, accounts: { ...usage.accounts, [parts.unit]: account.id } });
  }
  view.put(keys.account(account.id), account);
}

/** Pins a user's department, the checked activity, and the quotas that count a job of theirs today. */
export function attribute(
  view: View,
  user: User,
  activity: string | undefined,
  holds: readonly QuotaHold[] = [],
): Attribution {
  const quotas: CountedQuota[] = [];
  for (const { owner, quota } of limitsFor(view, user, activity)) {
    if (quotas.some((each) => isSameOwner(each.owner, owner))) continue;
    const day = dateAt(view.today, quota.zone);
    const earlier = holds.flatMap(({ account }) => {
      const parts = partsOfQuota(account);
      const next = storedQuotaAccount(view, account)?.next;
      return parts && isSameOwner(parts.owner, owner) && next !== undefined && next <= day
        ? [[parts.unit, lastDayBefore(next, day)]]
        : [];
    });
    quotas.push({ owner, day, ...(earlier.length > 0 ? { earlier: Object.fromEntries(earlier) } : {}) });
  }
  return { ...defined({ department: user.department, activity }), ...(quotas.length > 0 ? { quotas } : {}) };
}

/** Quotas behind the accounts that a reservation or a row of an earlier version names. `at`: its time. */
export function quotasOfAccounts(
  view: View,
  accounts: readonly { readonly account: AccountId }[],
  at: number,
): readonly CountedQuota[] {
  const quotas: CountedQuota[] = [];
  for (const { account } of accounts) {
    const owner = partsOfQuota(account)?.owner;
    if (!owner || quotas.some((each) => isSameOwner(each.owner, owner))) continue;
    const day = dateAt(at, zoneOfOwner(view, owner));
    const next = storedQuotaAccount(view, account)?.next;
    quotas.push({ owner, day: next === undefined ? day : lastDayBefore(next, day) });
  }
  return quotas;
}

/** Adds a job to the usage of its owners. The caller changes their accounts afterwards: a first usage record is made from them. */
export function recordUse(view: View, { use, quotas }: CountedUse): void {
  for (const counted of quotas) {
    const usage = usageOf(view, view.today, counted.owner, zoneOfOwner(view, counted.owner));
    if (usage) view.put(keys.quotaUsage(counted.owner), addUse(usage, counted, use));
  }
}

/** Frees what a hold set aside and takes `used`, also beyond a limit that was lowered since. */
export function liftQuotaHold(view: View, { account: id, amount, allowance }: QuotaHold, used: number): void {
  const account = view.get(keys.account(id));
  if (!account) return;
  const freed = allowance === undefined ? capture(account, amount, zero) : account;
  view.put(keys.account(id), used === 0 ? freed : post(freed, money(-used)));
}

/**
 * Counts use for which nothing was set aside: copies, or with negative numbers a refund. Only periods that hold the job's day change, and
 * none gets more than its limit. Answers the change of each account.
 */
export function countUse(
  view: View,
  { use, quotas }: CountedUse,
): readonly { readonly account: AccountId; readonly amount: number }[] {
  const changes = quotas.flatMap((counted) =>
    limitsOfOwner(view, counted.owner).flatMap((limit) => {
      const account = quotaAccountOf(view, view.today, counted.owner, limit);
      const day = countedDay(counted, limit.unit);
      const { first, next } = spanAt(limit.quota, view.today);
      const amount = Math.max(
        use[measureOf(limit.unit, account)],
        Math.min(0, account.balance - account.limit),
      );
      return amount === 0 || day < first || day >= next ? [] : [{ account, amount }];
    }),
  );
  recordUse(view, { use, quotas });
  for (const { account, amount } of changes)
    saveQuotaAccount(view, { ...account, ...post(account, money(-amount)) });
  return changes.map(({ account, amount }) => ({ account: account.id, amount }));
}
