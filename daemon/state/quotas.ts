// Quotas of a user, and what is left of them: read from single records, by decisions, by queries, and by boxes that borrow of them.
import { left, spendable } from "../domain/account.ts";
import { firstBefore } from "../domain/calendar.ts";
import type { AccountId } from "../domain/ids.ts";
import { money } from "../domain/money.ts";
import { plain } from "../domain/plain.ts";
import {
  limitsIn,
  limitsOf,
  openQuotaAccount,
  type OwnLimit,
  partsOfQuota,
  type Quota,
  type QuotaAccount,
  quotaAccount,
  type QuotaOwner,
  spanAt,
  termsOf,
} from "../domain/quota.ts";
import { measureOf, usedIn } from "../domain/quota-usage.ts";
import type { User } from "../domain/user.ts";
import { keys } from "./keys.ts";
import { storedQuotaAccount, usageOf } from "./quota-usage.ts";
import type { View } from "./view.ts";

type Records = Pick<View, "get">;

/** Finds the quota of an owner. Those of groups share one record: a release looks at one key, in however many groups its user is. */
export function quotaOf(view: Records, { kind, name }: QuotaOwner): Quota | undefined {
  return kind === "group" ? view.get(keys.groupQuotas)?.[plain(name)] : view.get(keys.quota(kind, name));
}

/** Limits of a user in their own name. */
export function ownLimits(
  view: Records,
  { id, groups = [] }: Pick<User, "id" | "groups">,
): readonly OwnLimit[] {
  const own = quotaOf(view, { kind: "user", name: id });
  const all = own ? {} : (view.get(keys.groupQuotas) ?? {});
  return limitsOf(
    own,
    [...new Set(groups.map(plain))].flatMap((group) => (Object.hasOwn(all, group) ? (all[group] ?? []) : [])),
  );
}

export interface CountedLimit extends OwnLimit {
  readonly owner: QuotaOwner;
}

/** All quotas in which a print of this user counts: their own, that of their department, and that of the activity. */
export function limitsFor(view: Records, user: User, activity: string | undefined): readonly CountedLimit[] {
  const owners: QuotaOwner[] = [
    ...(user.department === undefined ? [] : [{ kind: "department" as const, name: user.department }]),
    ...(activity === undefined ? [] : [{ kind: "activity" as const, name: activity }]),
  ];
  const others = owners.flatMap((owner) => {
    const quota = quotaOf(view, owner);
    return quota ? limitsIn(quota).map((limit) => ({ ...limit, owner })) : [];
  });
  const person: QuotaOwner = { kind: "user", name: user.id };
  return [...ownLimits(view, user).map((limit) => ({ ...limit, owner: person })), ...others];
}

/** Limits that are counted in the name of a user, a department or an activity. */
export function limitsOfOwner(view: Records, owner: QuotaOwner): readonly OwnLimit[] {
  if (owner.kind === "group") return [];
  const user = owner.kind === "user" ? view.get(keys.user(owner.name as User["id"])) : undefined;
  if (user) return ownLimits(view, user);
  const quota = quotaOf(view, owner);
  return quota ? limitsIn(quota) : [];
}

export const zoneOfOwner = (view: Records, owner: QuotaOwner): string =>
  limitsOfOwner(view, owner)[0]?.quota.zone ?? "UTC";

/** Account of the rest now, by today's terms and with all that its owner used in this span. One of a span without a print is made here. */
export function quotaAccountOf(view: Records, today: number, owner: QuotaOwner, own: OwnLimit): QuotaAccount {
  const { unit, quota } = own;
  const { first, next } = spanAt(quota, today);
  const usage = usageOf(view, today, owner, quota.zone);
  const used = usage && usedIn(usage, quota.span, first);
  const last = used && storedQuotaAccount(view, usage.accounts[unit]);
  // After a change of period the same account goes on, with the pages that are reserved or lent.
  const goesOn = last !== undefined && last.next > first && (partsOfQuota(last.id)?.first ?? first) < next;
  const id = goesOn ? last.id : quotaAccount(owner, unit, first);
  const stored = storedQuotaAccount(view, id);
  const terms = termsOf(own, next, stored);
  const { sheets: _sheets, ...before } = stored ?? openQuotaAccount(id, terms.limit, next);
  const balance = money(terms.limit - (used ? used[measureOf(unit, terms)] : before.limit - before.balance));
  const account: QuotaAccount = { ...before, ...terms, next, balance };
  if (!account.lent) return account;
  // A cut-off box has what was lent to it, and no more than today's limit leaves.
  return { ...account, allowances: money(Math.max(0, balance - account.reserved - left(before))) };
}

/**
 * Account from which a box that is cut off takes pages: that of the span under way, else the one before, whose pages were lent to it. It
 * opens none: that would be a whole quota for each box.
 */
export function lentAccountOf(view: Records, today: number, owner: QuotaOwner, own: OwnLimit): QuotaAccount {
  const { unit, quota } = own;
  const { first } = spanAt(quota, today);
  const current = quotaAccountOf(view, today, owner, own);
  const isOpen = storedQuotaAccount(view, current.id) !== undefined;
  if (isOpen && spendable(current) > 0) return current;
  const ended = [
    view.get(keys.quotaUsage(owner))?.accounts[unit],
    quotaAccount(owner, unit, firstBefore(quota.span, first)),
  ]
    .flatMap((id) => storedQuotaAccount(view, id) ?? [])
    .find((account) => account.id !== current.id && account.next <= first && spendable(account) > 0);
  if (ended) return { ...ended, ...(current.sheets ? { sheets: true } : {}) };
  return isOpen ? current : { ...current, balance: money(0) };
}

/** The account with this id, as it stands today. undefined: its quota is gone, or the span is over. */
export function quotaAccountAt(view: Records, today: number, id: AccountId): QuotaAccount | undefined {
  const parts = partsOfQuota(id);
  const limit = parts && limitsOfOwner(view, parts.owner).find(({ unit }) => unit === parts.unit);
  const account = parts && limit && quotaAccountOf(view, today, parts.owner, limit);
  return account?.id === id ? account : undefined;
}
