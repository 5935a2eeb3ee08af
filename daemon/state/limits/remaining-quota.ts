// Computes a user's quotas and what is left of them. It reads only single records, because decisions use it.

import { firstDayOfPreviousSpan } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { type AccountId, type UserId, userAccount } from "#domain/ids.ts";
import { defaultRightsGroup } from "#domain/limits/access-right.ts";
import type { Purse, ShareStanding } from "#domain/limits/purse.ts";
import {
  limitsIn,
  limitsOf,
  openQuotaAccount,
  type PrintUse,
  parseQuotaAccountId,
  type Quota,
  type QuotaAccount,
  type QuotaOwner,
  type QuotaUnit,
  quotaAccount,
  spanAt,
  termsOf,
  type UserLimit,
  usedOf,
  zoneAt,
} from "#domain/limits/quota.ts";
import { measureOf, offerUseIn, usageInPeriod } from "#domain/limits/quota-usage.ts";
import { type Account, availableCredit, fundsOf, spendableCredit } from "#domain/money/account.ts";
import { type Money, money } from "#domain/money/money.ts";
import { isPayingVisitor, type User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { budgetOfPurse, unitOfBudget } from "../money/budgets.ts";
import { chargesNothing } from "../money/purse-choice.ts";
import { groupsOf } from "../people/groups.ts";
import { calendarOf, zoneOfSite } from "../place-time.ts";
import { keys } from "../storage/keys.ts";
import { readTable } from "../storage/tables.ts";
import type { KeyReader, TimedReader } from "../storage/transaction-view.ts";
import { quotaUsageOf, storedQuotaAccount } from "./quota-usage.ts";

/** Finds the quota of a user, group, department or activity. */
export function quotaOf(view: KeyReader, { kind, name }: QuotaOwner): Quota | undefined {
  return kind === "group"
    ? readTable(view, "group-quotas").get(foldForSearch(name))
    : view.get(keys.quota(kind, name));
}

/** A quota that offers pages neither serves nor binds a visitor who pays. */
const holdsFor = (user: Pick<User, "visit" | "visitOffered">, quota: Quota | undefined): quota is Quota =>
  quota !== undefined && !(quota.offered && isPayingVisitor(user));

/** Where nothing is charged, offered pages are a cap if they stop at their limit, and else no limit at all. */
function asCounted(view: KeyReader, limit: UserLimit): UserLimit[] {
  const { offered, ...cap } = limit.quota;
  if (!offered || !chargesNothing(view)) return [limit];
  return offered.beyond === "refuse" ? [{ ...limit, quota: cap }] : [];
}

/**
 * Returns the limits that count against the user personally: from their own quota, else from their groups'
 * quotas, else from that of everybody.
 */
function personalLimitsOf(
  view: KeyReader,
  user: Pick<User, "id" | "site" | "groups" | "department" | "visit" | "visitOffered">,
): readonly CountedLimit[] {
  const own = quotaOf(view, { kind: "user", name: user.id });
  const all = own ? undefined : readTable(view, "group-quotas");
  if (all?.isEmpty) return [];
  const listQuotas = (groups: readonly string[]): readonly Quota[] =>
    groups.map((group) => all?.get(foldForSearch(group))).filter((quota) => holdsFor(user, quota));
  const ofGroups = all ? listQuotas(groupsOf(view, user)) : [];
  const limits = limitsOf(
    own,
    ofGroups.length > 0 ? ofGroups : listQuotas([defaultRightsGroup]),
    calendarOf(view),
  );
  return inOwnersTime(view, { kind: "user", name: user.id }, limits, user.site);
}

/** Gives an owner's limits the place's calendar and one time zone, so that they reset together. */
function inOwnersTime(
  view: KeyReader,
  owner: QuotaOwner,
  limits: readonly UserLimit[],
  site?: string,
): readonly CountedLimit[] {
  const saved = limits[0]?.quota.zone;
  if (saved === undefined) return [];
  const zone = zoneOfSite(view, site, saved);
  const { zone: former = saved, periods } = view.get(keys.quotaUsage(owner)) ?? {};
  const lastCounted = former === zone ? undefined : periods?.day && { zone: former, day: periods.day.first };
  const time = { zone, calendar: calendarOf(view), ...defined({ lastCounted }) };
  return limits
    .flatMap((limit) => asCounted(view, limit))
    .map((limit) => ({ ...limit, owner, quota: { ...limit.quota, ...time } }));
}

export interface CountedLimit extends UserLimit {
  readonly owner: QuotaOwner;
}

/** Returns the limit on what a person spends of a purse, if that is a budget with a share and they are not its head. */
export function shareLimitOf(
  view: KeyReader,
  member: UserId,
  purse: string | undefined,
): CountedLimit | undefined {
  const budget = budgetOfPurse(view, purse);
  if (!budget?.share || unitOfBudget(view, budget.owner).manager === member) return undefined;
  const { amount, span, zone } = budget.share;
  const owner = { ...budget.owner, member };
  const limits = limitsIn({ owner, limits: { amount }, span, zone, now: true });
  return inOwnersTime(view, owner, limits, view.get(keys.user(member))?.site)[0];
}

/** Returns what a budget or a quota that a person uses has left, lent or not, as far as this box knows. */
export function unspentOf(view: KeyReader, user: UserId, account: Account): Money {
  // Unfinished prints that draw on the plan for a cut are not reserved in the account.
  const unsettled = view.get(keys.account(userAccount(user)))?.planRoom?.unsettled[account.id] ?? 0;
  return money(Math.max(0, fundsOf(account) - unsettled));
}

export function describeShare(
  view: KeyReader,
  today: number,
  member: UserId,
  purse: Purse | undefined,
): ShareStanding | undefined {
  const limit = shareLimitOf(view, member, purse);
  if (!limit) return undefined;
  const account = quotaAccountOf(view, today, limit.owner, limit);
  const left = unspentOf(view, member, account);
  return { amount: money(limit.limit), span: limit.quota.span, left, next: account.next };
}

/**
 * Returns all limits that a print by this user counts against: their own, their department's, the
 * activity's, and their share of the purse that pays.
 */
export function quotaLimitsFor(
  view: KeyReader,
  user: User,
  activity: string | undefined,
  purse?: Purse,
): readonly CountedLimit[] {
  const limits = [...personalLimitsOf(view, user)];
  const addLimitsOf = (owner: QuotaOwner): void => {
    const quota = quotaOf(view, owner);
    if (holdsFor(user, quota)) limits.push(...inOwnersTime(view, owner, limitsIn(quota)));
  };
  if (user.department !== undefined) addLimitsOf({ kind: "department", name: user.department });
  if (activity !== undefined) addLimitsOf({ kind: "activity", name: activity });
  return limits.concat(shareLimitOf(view, user.id, purse) ?? []);
}

/**
 * Makes the function by which print rules read the least that a user's quotas have left. What is lent to boxes
 * counts as left. Each figure is computed once, however many rules ask.
 */
export function createQuotaLeftReader(
  view: KeyReader,
  today: number,
  user: User,
  chosenActivity: () => string | undefined,
): (unit: QuotaUnit, ruledActivity: string | undefined) => number | undefined {
  const known = new Map<string, number | undefined>();
  return (unit, ruledActivity) => {
    const key = `${unit} ${ruledActivity ?? ""}`;
    if (!known.has(key)) {
      const remainders = quotaLimitsFor(view, user, ruledActivity ?? chosenActivity())
        .filter((limit) => limit.unit === unit)
        .map((limit) => quotaAccountOf(view, today, limit.owner, limit))
        .map(({ balance, reserved }) => Math.max(0, balance - reserved));
      known.set(key, remainders.length === 0 ? undefined : Math.min(...remainders));
    }
    return known.get(key);
  };
}

/** Returns the quota limits that apply to a user, a department or an activity. */
export function limitsOfOwner(view: KeyReader, owner: QuotaOwner): readonly CountedLimit[] {
  if (owner.kind === "group") return [];
  if (owner.member) {
    const share = shareLimitOf(view, owner.member, `${owner.kind}:${owner.name}`);
    return share ? [share] : [];
  }
  const user = owner.kind === "user" ? view.get(keys.user(owner.name as User["id"])) : undefined;
  if (user) return personalLimitsOf(view, user);
  const quota = quotaOf(view, owner);
  return quota ? inOwnersTime(view, owner, limitsIn(quota)) : [];
}

/** A print can end, be refunded or be moved after its quota was removed. The zone in which it was counted then holds. */
export function zoneOfOwner(view: TimedReader, owner: QuotaOwner): string {
  const [limit] = limitsOfOwner(view, owner);
  if (limit) return zoneAt(limit.quota, view.today);
  return view.get(keys.quotaUsage(owner))?.zone ?? calendarOf(view).zone ?? "UTC";
}

/**
 * Returns the quota account for the current period, with today's limit and the owner's usage so far. Builds a
 * new account if nothing has been printed in the period.
 */
export function quotaAccountOf(
  view: KeyReader,
  today: number,
  owner: QuotaOwner,
  ownLimit: UserLimit,
): QuotaAccount {
  const { unit, quota } = ownLimit;
  const { first, next } = spanAt(quota, today);
  const usage = quotaUsageOf(view, today, owner, quota.zone);
  const period = usageInPeriod(usage, quota.span, first);
  const used = period && quota.offered ? offerUseIn(period) : period;
  const last = period && storedQuotaAccount(view, usage.accounts[unit]);
  // If the quota's period was changed, its account goes on, so that reservations and allowances are kept.
  const continuesLastAccount =
    last !== undefined && last.next > first && (parseQuotaAccountId(last.id)?.first ?? first) < next;
  const id = continuesLastAccount ? last.id : quotaAccount(owner, unit, first);
  const stored = storedQuotaAccount(view, id);
  const terms = termsOf(ownLimit, next, stored);
  const { sheets: _sheets, ...before } = stored ?? openQuotaAccount(id, terms.limit, next);
  const balance = money(terms.limit - (used ? used[measureOf(unit, terms)] : before.limit - before.balance));
  const account: QuotaAccount = { ...before, ...terms, next, balance };
  if (!account.lent) return account;
  // A cut-off box may use the pages that were set aside for it, but no more than remain under today's limit.
  return { ...account, allowances: money(Math.max(0, balance - account.reserved - availableCredit(before))) };
}

/**
 * Returns the quota account of a cut-off box's allowance: the current period's, or else the previous one's. A
 * new account is never opened, because every cut-off box would then get a whole quota of its own.
 */
export function lentAccountOf(
  view: KeyReader,
  today: number,
  owner: QuotaOwner,
  ownLimit: UserLimit,
): QuotaAccount {
  const { unit, quota } = ownLimit;
  const { first } = spanAt(quota, today);
  const current = quotaAccountOf(view, today, owner, ownLimit);
  const isOpen = storedQuotaAccount(view, current.id) !== undefined;
  if (isOpen && spendableCredit(current) > 0) return current;
  const ended = [
    view.get(keys.quotaUsage(owner))?.accounts[unit],
    quotaAccount(owner, unit, firstDayOfPreviousSpan(quota.span, first, quota.calendar)),
  ]
    .flatMap((id) => storedQuotaAccount(view, id) ?? [])
    .find((account) => account.id !== current.id && account.next <= first && spendableCredit(account) > 0);
  if (ended) return { ...ended, ...(current.sheets ? { sheets: true } : {}) };
  return isOpen ? current : { ...current, balance: money(0) };
}

/**
 * Returns the account in which this box counts pages. Pages that are `made` already count in the current
 * period, unless a cut-off box was lent enough for them in the one before.
 */
export function countingAccountOf(view: TimedReader, limit: CountedLimit, made?: PrintUse): QuotaAccount {
  const { today } = view;
  const lent = view.isAlone && lentAccountOf(view, today, limit.owner, limit);
  return lent && (!made || spendableCredit(lent) >= Math.max(1, usedOf(measureOf(limit.unit, lent), made)))
    ? lent
    : quotaAccountOf(view, today, limit.owner, limit);
}

/** Lists the account of a person's share of a purse, if they have one. */
export function listShareAccounts(
  view: TimedReader,
  member: UserId,
  purse: Purse | undefined,
): readonly QuotaAccount[] {
  const limit = shareLimitOf(view, member, purse);
  return limit ? [countingAccountOf(view, limit)] : [];
}

/**
 * Returns the quota account with this id as of today, or undefined if its quota was removed or its period has
 * ended.
 */
export function quotaAccountAt(view: KeyReader, today: number, id: AccountId): QuotaAccount | undefined {
  const parts = parseQuotaAccountId(id);
  const limit = parts && limitsOfOwner(view, parts.owner).find(({ unit }) => unit === parts.unit);
  const account = parts && limit && quotaAccountOf(view, today, parts.owner, limit);
  return account?.id === id ? account : undefined;
}
