// Quotas: how many pages, colour pages or how much money a user, a department or an activity may use in a day, a month, a school year.
//
// An account for each span holds the rest of a quota (`/q/account/quota.…`), which is set aside, spent, and lent to boxes like credit. Such
// accounts are counters, not money: the ledger has no row of them.
import type { Account } from "./account.ts";
import { dateAt, dayAfter, daysIn, firstDay, type Span } from "./calendar.ts";
import type { AccountId, BoxId } from "./ids.ts";
import { plain } from "./plain.ts";
import { type Money, money, share, unit as moneyUnit, zero } from "./money.ts";

export const quotaUnits = ["pages", "color", "amount"] as const;
export type QuotaUnit = (typeof quotaUnits)[number];

/** Owner of a quota. The quota of a group holds for each of its people. */
export interface QuotaOwner {
  readonly kind: "user" | "group" | "department" | "activity";
  /** Id of a user, name of a unit. */
  readonly name: string;
}

export interface Quota {
  readonly owner: QuotaOwner;
  /** Printed sides, sides in colour, and money in ten-thousandths. Absent: no limit. */
  readonly limits: Readonly<Partial<Record<QuotaUnit, number>>>;
  /** Sheets of paper count instead of printed sides. */
  readonly sheets?: true;
  readonly span: Span;
  /** Place whose midnight begins a span, by its IANA name. */
  readonly zone: string;
  /** The last change holds for the span under way, too. */
  readonly now?: true;
  readonly version?: number;
}

/** Account of the rest of a quota in one span. */
export interface QuotaAccount extends Account {
  /** The limit when it was last set. */
  readonly limit: number;
  /** First day after its span. */
  readonly next: string;
}

const prefix = "quota.";
/** Says whether an account holds the rest of a quota, not credit. */
export const isQuotaAccount = (id: AccountId): boolean => id.startsWith(prefix);

/** Account of what is left in the span that begins on `first`. */
export const quotaAccount = ({ kind, name }: QuotaOwner, quota: QuotaUnit, first: string): AccountId =>
  `${prefix}${kind}.${encodeURIComponent(plain(name).toWellFormed())}.${quota}.${first}` as AccountId;

/** Unit, owner and first day in the id of a quota's account. */
export function partsOfQuota(id: AccountId): { readonly owner: QuotaOwner; readonly unit: QuotaUnit; readonly first: string } | undefined {
  const [, kind, name, unit, first] = /^quota\.([a-z]+)\.(.*)\.([a-z]+)\.([\d-]+)$/.exec(id) ?? [];
  if (kind === undefined || name === undefined || unit === undefined || first === undefined) return undefined;
  return { owner: { kind, name: decodeURIComponent(name) } as QuotaOwner, unit: unit as QuotaUnit, first };
}

/** First days of the span that holds this time, and of the next one. */
export function spanAt({ span, zone }: Pick<Quota, "span" | "zone">, at: number): { readonly first: string; readonly next: string } {
  const first = firstDay(span, dateAt(at, zone));
  return { first, next: dayAfter(span, first) };
}

/** Makes the account of a quota for one span, with the whole limit left. */
export const openQuotaAccount = (id: AccountId, limit: number, next: string): QuotaAccount => ({
  ...{ id, limited: true, balance: money(limit), reserved: zero, allowances: zero, overdraft: zero, n: 0 },
  ...{ limit, next },
});

/** The account after its quota was changed: a new limit holds now only where that was said, and pays the difference. */
export const afterChange = (account: QuotaAccount, { now }: Quota, limit: number): QuotaAccount =>
  now && account.limit !== limit ? { ...account, balance: money(account.balance + limit - account.limit), limit } : account;

/** Use of one print. */
export interface PrintUse {
  readonly impressions: number;
  readonly impressionsColor: number;
  readonly sheets: number;
  readonly total: Money;
}

/** Part of a print that counts in a quota. */
export const usedOf = (unit: QuotaUnit | "sheets", { impressions, impressionsColor, sheets, total }: PrintUse): Money =>
  unit === "amount" ? total : money({ pages: impressions, color: impressionsColor, sheets }[unit]);

/** A limit of one person, from their own quota or from one of their groups. */
export interface OwnLimit {
  readonly unit: QuotaUnit;
  readonly limit: number;
  readonly quota: Quota;
}

/** Use and rest of one limit, for people. */
export interface QuotaLine {
  readonly owner: QuotaOwner;
  readonly unit: QuotaUnit | "sheets";
  readonly limit: number;
  readonly used: number;
  /** Neither used nor set aside. */
  readonly left: number;
  /** Set aside for boxes, which may print it while they are cut off. */
  readonly aside: readonly { readonly box: BoxId; readonly amount: number }[];
  readonly span: Span;
  /** Day on which it begins anew. */
  readonly next: string;
}

/** Limits of a user: their own quota counts alone; of several groups the most generous in each unit. */
export function limitsOf(own: Quota | undefined, groups: readonly Quota[]): readonly OwnLimit[] {
  if (own) return limitsIn(own);
  return quotaUnits.flatMap((unit) => {
    const named = groups.filter(({ limits }) => limits[unit] !== undefined);
    const [best] = named.toSorted((a, b) => (b.limits[unit] ?? 0) / daysIn[b.span] - (a.limits[unit] ?? 0) / daysIn[a.span]);
    const limit = best?.limits[unit];
    return best && limit !== undefined ? [{ unit, limit, quota: best }] : [];
  });
}

/** Lists the limits of a quota, one for each unit that it limits. */
export const limitsIn = (quota: Quota): readonly OwnLimit[] =>
  quotaUnits.flatMap((unit) => {
    const limit = quota.limits[unit];
    return limit === undefined ? [] : [{ unit, limit, quota }];
  });

/** Pages lent to a box that has a user who may print: enough for some documents, never most of what is left. */
const pagesLent = { least: 10, most: 100, share: 250 } as const;

/** Amount to lend to a box that holds `there`, while `free` is lent to none. */
export function quotaGrantOf({ id }: Pick<Account, "id">, { free, there }: { readonly free: number; readonly there: number }): Money {
  const isMoney = partsOfQuota(id)?.unit === "amount";
  const [least, most] = isMoney ? [moneyUnit, 5 * moneyUnit] : [pagesLent.least, pagesLent.most];
  const target = Math.max(least, Math.min(most, share(money(free + there), pagesLent.share)));
  return money(Math.max(0, Math.min(free, target - there)));
}
