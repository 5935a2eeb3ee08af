// Quotas of a user, and what is left of them: read from single records, by decisions, by queries, and by boxes that borrow of them.
import { spendable } from "../domain/account.ts";
import { firstBefore } from "../domain/calendar.ts";
import type { AccountId } from "../domain/ids.ts";
import { plain } from "../domain/plain.ts";
import {
  afterChange,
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
} from "../domain/quota.ts";
import type { User } from "../domain/user.ts";
import { keys } from "./keys.ts";
import type { View } from "./view.ts";

type Records = Pick<View, "get">;

/** Finds the quota of an owner. Those of groups share one record: a release looks at one key, in however many groups its user is. */
export function quotaOf(view: Records, { kind, name }: QuotaOwner): Quota | undefined {
  return kind === "group" ? view.get(keys.groupQuotas)?.[plain(name)] : view.get(keys.quota(kind, name));
}

/** Limits of a user in their own name. */
export function ownLimits(view: Records, { id, groups = [] }: Pick<User, "id" | "groups">): readonly OwnLimit[] {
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

/** Account of the rest now. One of a span without a print is made here. */
export function quotaAccountOf(view: Records, today: number, owner: QuotaOwner, { unit, limit, quota }: OwnLimit): QuotaAccount {
  const { first, next } = spanAt(quota, today);
  const id = quotaAccount(owner, unit, first);
  const account = view.get(keys.account(id)) as QuotaAccount | undefined;
  return account ? afterChange(account, quota, limit) : openQuotaAccount(id, limit, next);
}

/**
 * Account from which a box that is cut off takes pages: that of the span under way, else the one before, whose pages were lent to it. It opens none and
 * changes none: that would be a whole quota for each box.
 */
export function lentAccountOf(view: Records, today: number, owner: QuotaOwner, { unit, quota }: OwnLimit): QuotaAccount {
  const { first } = spanAt(quota, today);
  const [now, before] = [first, firstBefore(quota.span, first)].map((day) => {
    const id = quotaAccount(owner, unit, day);
    return (view.get(keys.account(id)) as QuotaAccount | undefined) ?? openQuotaAccount(id, 0, day);
  }) as [QuotaAccount, QuotaAccount];
  return spendable(now) === 0 && spendable(before) > 0 ? before : now;
}

/** The account with this id, made where its span has no print yet. undefined: its quota is gone, or the span is over. */
export function quotaAccountAt(view: Records, today: number, id: AccountId): QuotaAccount | undefined {
  const known = view.get(keys.account(id)) as QuotaAccount | undefined;
  const parts = partsOfQuota(id);
  if (known || !parts) return known;
  const user = parts.owner.kind === "user" ? view.get(keys.user(parts.owner.name as User["id"])) : undefined;
  const quota = quotaOf(view, parts.owner);
  const limits = user ? ownLimits(view, user) : quota ? limitsIn(quota) : [];
  const limit = limits.find(({ unit }) => unit === parts.unit);
  const account = limit && quotaAccountOf(view, today, parts.owner, limit);
  return account?.id === id ? account : undefined;
}
