// Quotas limit the pages, colour pages or money that a user, department or activity may use per period. The
// remainder is kept in an account (`/q/account/quota.…`) that is reserved and spent like credit, but has no
// ledger rows.

import {
  type Calendar,
  dateAt,
  firstDayOfNextSpan,
  firstDayOfSpan,
  type Span,
  schoolCalendar,
  typicalDaysIn,
} from "../calendar.ts";
import { defined } from "../defined.ts";
import type { AccountId, BoxId, UserId } from "../ids.ts";
import type { Account } from "../money/account.ts";
import { type Money, money, zero } from "../money/money.ts";
import { foldForSearch } from "../search-text.ts";

export const quotaUnits = ["pages", "color", "amount"] as const;
export type QuotaUnit = (typeof quotaUnits)[number];

export const quotaOwnerKinds = ["user", "group", "department", "activity"] as const;

/** Owner of a quota. A group's quota applies to each member separately. */
export interface QuotaOwner {
  readonly kind: (typeof quotaOwnerKinds)[number];
  /** A user's id, or the name of a group, department or activity. */
  readonly name: string;
  /** Set for this person's share of the department's or activity's budget, which is counted like a quota. */
  readonly member?: UserId;
}

/** What happens beyond a quota that offers its pages: the job is refused, or the person's credit pays. */
export const beyondQuotaChoices = ["refuse", "credit"] as const;
export type BeyondQuota = (typeof beyondQuotaChoices)[number];

export interface Quota {
  readonly owner: QuotaOwner;
  /** Limits on printed sides, colour sides and money (in ten-thousandths). An absent limit does not apply. */
  readonly limits: Readonly<Partial<Record<QuotaUnit, number>>>;
  /** Sheets of paper count instead of printed sides. */
  readonly sheets?: true;
  /** Set if what the quota counts costs nothing. Without it, the quota only caps what is paid for. */
  readonly offered?: { readonly beyond: BeyondQuota };
  readonly span: Span;
  /** IANA time zone in which the quota was saved. `zoneOfSite` says whose midnight starts a period. */
  readonly zone: string;
  /** Set if the last change also applies to the current period. */
  readonly now?: true;
  /**
   * The limits and the time of the last edit to this quota that was made to take effect immediately. After
   * any other edit, an owner who has already used the quota in the current period keeps the old limits until
   * the next period.
   */
  readonly immediate?: Pick<Quota, "limits" | "sheets"> & { readonly at: number };
  readonly version?: number;
}

/** The account that holds what is left of a quota in one period. */
export interface QuotaAccount extends Account {
  /** The quota's limit at the time it was last applied to this account. */
  readonly limit: number;
  /** First day of the next period. */
  readonly next: string;
  /** Set if this period counts sheets instead of sides. */
  readonly sheets?: true;
  /**
   * Identifies the quota that this account's limit came from, and the last change to that quota that took
   * effect immediately. Absent in accounts from older versions.
   */
  readonly source?: { readonly quota: string; readonly change: string };
}

const prefix = "quota.";
/** Whether an account holds a quota's remainder instead of money. */
export const isQuotaAccount = (id: AccountId): boolean => id.startsWith(prefix);

/** Returns an owner's name as keys and account ids hold it. */
export const encodeOwnerName = ({ name, member }: QuotaOwner): string =>
  `${encodeURIComponent(foldForSearch(name).toWellFormed())}${member ? `@${member}` : ""}`;

/** Returns the id of the quota account for the period that starts on `first`. */
export const quotaAccount = (owner: QuotaOwner, quota: QuotaUnit, first: string): AccountId =>
  `${prefix}${owner.kind}.${encodeOwnerName(owner)}.${quota}.${first}` as AccountId;

/** Unit, owner and first day in the id of a quota's account. */
export function parseQuotaAccountId(
  id: AccountId,
): { readonly owner: QuotaOwner; readonly unit: QuotaUnit; readonly first: string } | undefined {
  const [, kind, name, member, unit, first] =
    /^quota\.([a-z]+)\.([^@]*)(?:@(.+))?\.([a-z]+)\.([\d-]+)$/.exec(id) ?? [];
  if (kind === undefined || name === undefined || unit === undefined || first === undefined) return undefined;
  const owner = { kind, name: decodeURIComponent(name), ...defined({ member }) } as QuotaOwner;
  return { owner, unit: unit as QuotaUnit, first };
}

/** What decides on which days the periods of one owner begin. */
interface QuotaTime extends Pick<Quota, "span" | "zone"> {
  readonly calendar?: Calendar;
  /** Set if the owner's last day was counted in another zone. */
  readonly lastCounted?: { readonly zone: string; readonly day: string };
}

/** After a change of zone or site, a day that was counted goes on in its zone: it neither ends early nor comes twice. */
export const zoneAt = ({ zone, lastCounted }: QuotaTime, at: number): string =>
  lastCounted && dateAt(at, lastCounted.zone) === lastCounted.day ? lastCounted.zone : zone;

export const quotaDayAt = (time: QuotaTime, at: number): string => dateAt(at, zoneAt(time, at));

/**
 * Returns the first day of the quota's period (such as a month) that contains this time, and the first day of
 * the next period.
 */
export function spanAt(time: QuotaTime, at: number): { readonly first: string; readonly next: string } {
  const { span, calendar } = time;
  const first = firstDayOfSpan(span, quotaDayAt(time, at), calendar);
  return { first, next: firstDayOfNextSpan(span, first, calendar) };
}

/** Makes the account that tracks a quota for one period, with the whole limit left. */
export const openQuotaAccount = (id: AccountId, limit: number, next: string): QuotaAccount => ({
  id,
  limited: true,
  balance: money(limit),
  reserved: zero,
  allowances: zero,
  overdraft: zero,
  n: 0,
  limit,
  next,
});

type QuotaTerms = Pick<QuotaAccount, "limit" | "sheets" | "source">;

/**
 * Returns a quota's limit for the period that ends just before the day `next`. If the quota is edited during
 * a period, an owner who already has a quota account for that period normally keeps the old limit. The new
 * limit applies at once in three cases: the edit was marked as `immediate`, the period length changed,
 * or a different quota now applies to the owner.
 */
export function termsOf(
  { unit, limit, quota }: UserLimit,
  next: string,
  account: QuotaAccount | undefined,
): QuotaTerms {
  const { owner, immediate } = quota;
  const source = {
    quota: `${owner.kind}/${foldForSearch(owner.name)}`,
    change: immediate ? `${immediate.at}/${immediate.limits[unit]}` : "",
  };
  const terms = (size: number, { sheets }: Pick<Quota, "sheets">): QuotaTerms => ({
    limit: size,
    ...(sheets && unit === "pages" ? { sheets } : {}),
    source,
  });
  if (quota.now || account?.next !== next || (account.source && account.source.quota !== source.quota))
    return terms(limit, quota);
  if (account.source?.change === source.change) return terms(account.limit, account);
  // If a yearly quota became monthly, its unused old account ends on the same day as the year's last month.
  // It must not be taken for that month's account, or an outdated limit would apply.
  const isUntouched = immediate && !account.source?.change.startsWith(`${immediate.at}/`);
  if (isUntouched && spanAt(quota, immediate.at).next < next) return terms(limit, quota);
  if (immediate) return terms(immediate.limits[unit] ?? limit, immediate);
  // Older versions did not record which quota the account's limit came from. A user may have changed groups
  // since, so use the current limit. A department or activity still has the same quota, so keep the account's
  // limit.
  return terms(owner.kind === "user" || owner.kind === "group" ? limit : account.limit, quota);
}

/** Returns the limits that apply to the current period right after a quota is changed. */
export function immediateTerms(
  before: Quota | undefined,
  after: Quota,
  at: number,
): NonNullable<Quota["immediate"]> {
  const sheetsOf = ({ sheets }: Pick<Quota, "sheets">): Pick<Quota, "sheets"> => (sheets ? { sheets } : {});
  if (!before || after.now || before.span !== after.span)
    return { limits: after.limits, ...sheetsOf(after), at };
  const previousTerms = before.immediate ?? { limits: before.limits, ...sheetsOf(before), at };
  const limits = Object.fromEntries(
    limitsIn(after).map(({ unit, limit }) => [unit, previousTerms.limits[unit] ?? limit]),
  );
  // A newly added page limit uses its own `sheets` setting, not that of an earlier limit.
  return {
    at: previousTerms.at,
    limits,
    ...sheetsOf(previousTerms.limits.pages === undefined ? after : previousTerms),
  };
}

/** What one print uses up of a quota: sides, colour sides, sheets and money. */
export interface PrintUse {
  readonly impressions: number;
  readonly impressionsColor: number;
  readonly sheets: number;
  readonly total: Money;
}

/** Returns how much of a quota unit a print uses. */
export const usedOf = (
  unit: QuotaUnit | "sheets",
  { impressions, impressionsColor, sheets, total }: PrintUse,
): Money =>
  unit === "amount" ? total : money({ pages: impressions, color: impressionsColor, sheets }[unit]);

/** A limit that applies to one user, from their own quota or a group's. */
export interface UserLimit {
  readonly unit: QuotaUnit;
  readonly limit: number;
  /** As the state reads it for an owner, it has their time zone and the place's calendar. */
  readonly quota: Quota & QuotaTime;
}

/** How much of one quota limit has been used and how much is left, for display. */
export interface QuotaLine {
  readonly owner: QuotaOwner;
  readonly unit: QuotaUnit | "sheets";
  readonly limit: number;
  /** Set if the next period has another limit. */
  readonly nextLimit?: number;
  readonly used: number;
  /** The part of the limit that is neither used nor set aside. */
  readonly left: number;
  /** What people are shown: `left` and what is set aside for boxes. It is the same at every box. */
  readonly rest: number;
  /** The parts of the limit that are set aside for boxes, which may use them while they are cut off. */
  readonly aside: readonly { readonly box: BoxId; readonly amount: number }[];
  /** Set if the quota offers what it counts. */
  readonly beyond?: BeyondQuota;
  readonly span: Span;
  /** The day on which the quota resets. */
  readonly next: string;
}

/**
 * Returns a user's limits. A quota set for the user overrides all group quotas. Otherwise, for each unit
 * (pages, colour pages, money), the most generous of the user's groups applies. A quota that offers is more
 * generous than any that only caps, and the user may pay beyond it if any of those that offer allows that.
 */
export function limitsOf(
  own: Quota | undefined,
  groups: readonly Quota[],
  calendar = schoolCalendar,
): readonly UserLimit[] {
  if (own) return limitsIn(own);
  if (groups.length === 0) return [];
  return quotaUnits.flatMap((unit) => {
    const limitingQuotas = groups.filter(({ limits }) => limits[unit] !== undefined);
    const offering = limitingQuotas.filter(({ offered }) => offered);
    const [best] = (offering.length > 0 ? offering : limitingQuotas).toSorted(
      (a, b) =>
        (b.limits[unit] ?? 0) / typicalDaysIn(b.span, calendar) -
        (a.limits[unit] ?? 0) / typicalDaysIn(a.span, calendar),
    );
    const limit = best?.limits[unit];
    const offered = offering.find((each) => each.offered?.beyond === "credit")?.offered;
    return best && limit !== undefined ? [{ unit, limit, quota: offered ? { ...best, offered } : best }] : [];
  });
}

/** Lists the limits of a quota, one for each unit that it limits. */
export const limitsIn = (quota: Quota): readonly UserLimit[] =>
  quotaUnits.flatMap((unit) => {
    const limit = quota.limits[unit];
    return limit === undefined ? [] : [{ unit, limit, quota }];
  });
