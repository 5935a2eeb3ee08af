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
  /** Terms of the last change that held at once, and its time. Later changes wait for the next span of those who have begun this one. */
  readonly immediate?: Pick<Quota, "limits" | "sheets"> & { readonly at: number };
  readonly version?: number;
}

/** Account of the rest of a quota in one span. */
export interface QuotaAccount extends Account {
  /** The limit when it was last set. */
  readonly limit: number;
  /** First day after its span. */
  readonly next: string;
  /** Sheets of paper count in this span, not sides. */
  readonly sheets?: true;
  /** The quota that its limit came from, and that quota's last change that held at once. Absent in accounts of earlier versions. */
  readonly source?: { readonly quota: string; readonly change: string };
}

const prefix = "quota.";
/** Says whether an account holds the rest of a quota, not credit. */
export const isQuotaAccount = (id: AccountId): boolean => id.startsWith(prefix);

/** Account of what is left in the span that begins on `first`. */
export const quotaAccount = ({ kind, name }: QuotaOwner, quota: QuotaUnit, first: string): AccountId =>
  `${prefix}${kind}.${encodeURIComponent(plain(name).toWellFormed())}.${quota}.${first}` as AccountId;

/** Unit, owner and first day in the id of a quota's account. */
export function partsOfQuota(
  id: AccountId,
): { readonly owner: QuotaOwner; readonly unit: QuotaUnit; readonly first: string } | undefined {
  const [, kind, name, unit, first] = /^quota\.([a-z]+)\.(.*)\.([a-z]+)\.([\d-]+)$/.exec(id) ?? [];
  if (kind === undefined || name === undefined || unit === undefined || first === undefined) return undefined;
  return { owner: { kind, name: decodeURIComponent(name) } as QuotaOwner, unit: unit as QuotaUnit, first };
}

/** First days of the span that holds this time, and of the next one. */
export function spanAt(
  { span, zone }: Pick<Quota, "span" | "zone">,
  at: number,
): { readonly first: string; readonly next: string } {
  const first = firstDay(span, dateAt(at, zone));
  return { first, next: dayAfter(span, first) };
}

/** Makes the account of a quota for one span, with the whole limit left. */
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
 * Terms of a limit in the span that ends before `next`. An account keeps its terms while its own quota changes for later spans; another
 * quota, another span and a change with `now` hold at once.
 */
export function termsOf(
  { unit, limit, quota }: OwnLimit,
  next: string,
  account: QuotaAccount | undefined,
): QuotaTerms {
  const { owner, immediate } = quota;
  const source = {
    quota: `${owner.kind}/${plain(owner.name)}`,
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
  if (immediate) return terms(immediate.limits[unit] ?? limit, immediate);
  // An earlier version did not record the source. A person may have changed groups since; a department has had only this quota.
  return terms(owner.kind === "user" || owner.kind === "group" ? limit : account.limit, quota);
}

/** The terms that hold at once after a change of a quota. */
export function immediateTerms(
  before: Quota | undefined,
  after: Quota,
  at: number,
): NonNullable<Quota["immediate"]> {
  const sheetsOf = ({ sheets }: Pick<Quota, "sheets">): Pick<Quota, "sheets"> => (sheets ? { sheets } : {});
  if (!before || after.now || before.span !== after.span)
    return { limits: after.limits, ...sheetsOf(after), at };
  const kept = before.immediate ?? { limits: before.limits, ...sheetsOf(before), at };
  const limits = Object.fromEntries(
    limitsIn(after).map(({ unit, limit }) => [unit, kept.limits[unit] ?? limit]),
  );
  // A limit of pages that is new counts sides or sheets as it says, whatever an earlier one did.
  return { at: kept.at, limits, ...sheetsOf(kept.limits.pages === undefined ? after : kept) };
}

/** Use of one print. */
export interface PrintUse {
  readonly impressions: number;
  readonly impressionsColor: number;
  readonly sheets: number;
  readonly total: Money;
}

/** Part of a print that counts in a quota. */
export const usedOf = (
  unit: QuotaUnit | "sheets",
  { impressions, impressionsColor, sheets, total }: PrintUse,
): Money =>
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
  const limits = quotaUnits.flatMap((unit) => {
    const named = groups.filter(({ limits }) => limits[unit] !== undefined);
    const [best] = named.toSorted(
      (a, b) => (b.limits[unit] ?? 0) / daysIn[b.span] - (a.limits[unit] ?? 0) / daysIn[a.span],
    );
    const limit = best?.limits[unit];
    return best && limit !== undefined ? [{ unit, limit, quota: best }] : [];
  });
  // One midnight counts for all limits of a person.
  const zone = limits[0]?.quota.zone ?? "UTC";
  return limits.map((each) =>
    each.quota.zone === zone ? each : { ...each, quota: { ...each.quota, zone } },
  );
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
export function quotaGrantOf(
  { id }: Pick<Account, "id">,
  { free, there }: { readonly free: number; readonly there: number },
): Money {
  const isMoney = partsOfQuota(id)?.unit === "amount";
  const [least, most] = isMoney ? [moneyUnit, 5 * moneyUnit] : [pagesLent.least, pagesLent.most];
  const target = Math.max(least, Math.min(most, share(money(free + there), pagesLent.share)));
  return money(Math.max(0, Math.min(free, target - there)));
}
