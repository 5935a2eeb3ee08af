// Tracks the usage of a user, department or activity that has a quota. Usage is counted in all units and for
// all period lengths, so that it is still known when the quota's period, unit or size changes.
import { addDays, type Calendar, firstDayOfNextSpan, firstDayOfSpan, type Span, spans } from "../calendar.ts";
import { defined } from "../defined.ts";
import type { AccountId } from "../ids.ts";
import type { SharedPurse } from "./purse.ts";
import { type PrintUse, type QuotaOwner, type QuotaUnit, usedOf } from "./quota.ts";

export const measures = ["pages", "sheets", "color", "amount"] as const;
export type Measure = (typeof measures)[number];

/** Usage in every measure that a quota can limit: printed sides, sheets, sides in colour and money. */
export type QuotaUse = Readonly<Record<Measure, number>>;

export interface PeriodUse extends QuotaUse {
  /** First day of the period. */
  readonly first: string;
  /**
   * What a limit that offers counts of the period: it leaves out the sides that were paid for while an offer
   * held. Absent if no job of the period was printed under an offer.
   */
  readonly ofOffers?: QuotaUse;
}

export interface QuotaUsage {
  /** The usage in the latest day, week, month, term and year in which anything was counted. */
  readonly periods: Readonly<Partial<Record<Span, PeriodUse>>>;
  /**
   * For each quota unit (such as pages or money), the id of the account that last tracked the remaining
   * quota. The id is kept after that account's period ends, because part of the account may still be reserved
   * for jobs or set aside for a box.
   */
  readonly accounts: Readonly<Partial<Record<QuotaUnit, AccountId>>>;
  /** The time zone in which the latest day was counted. */
  readonly zone?: string;
  /** When the counters were migrated from a version without usage records, in ms since 1970. */
  readonly carriedAt?: number;
}

/**
 * A user, department or activity whose quota a job counts against, and the day on which the job is counted.
 */
export interface CountedQuota {
  readonly owner: QuotaOwner;
  readonly day: string;
  /**
   * For each quota unit, an earlier day on which to count the job instead of `day`. Set if a box that was cut
   * off from the cluster printed the job using quota that had been set aside for that box in an earlier
   * period.
   */
  readonly earlier?: Readonly<Partial<Record<QuotaUnit, string>>>;
  /** The units in which an offer, now or later, counts only the offered sides. Absent if no limit offers. */
  readonly offers?: readonly QuotaUnit[];
}

/** What one job used (sides, sheets and money), and the quotas that it was counted against. */
export interface CountedUse {
  readonly use: QuotaUse;
  /** The part of `use` that quotas offered. Absent if nothing was offered. */
  readonly offered?: QuotaUse;
  readonly quotas: readonly CountedQuota[];
}

/** The department, activity and quotas that a job counts against, fixed at the time they were checked. */
export interface Attribution {
  readonly department?: string;
  readonly activity?: string;
  /** Absent if the user pays. */
  readonly purse?: SharedPurse;
  readonly quotas?: readonly CountedQuota[];
}

export const mapUse = (countOf: (measure: Measure) => number): QuotaUse => ({
  pages: countOf("pages"),
  sheets: countOf("sheets"),
  color: countOf("color"),
  amount: countOf("amount"),
});

export const noUse: QuotaUse = mapUse(() => 0);

export const quotaUseOf = (print: PrintUse): QuotaUse => mapUse((measure) => usedOf(measure, print));

export const measureOf = (unit: QuotaUnit, { sheets }: { readonly sheets?: true }): Measure =>
  unit === "pages" && sheets ? "sheets" : unit;

const unitOf = (measure: Measure): QuotaUnit => (measure === "sheets" ? "pages" : measure);

/** Returns what one owner's offering limits count of a job. A limit that caps counts all of it. */
export const useCountedByOffers = (
  { offers = [] }: CountedQuota,
  { use, offered = noUse }: Omit<CountedUse, "quotas">,
): QuotaUse => mapUse((measure) => (offers.includes(unitOf(measure)) ? offered : use)[measure]);

/** Returns the `offered` field of a record, or no field if nothing was offered. */
export const toOfferedField = (offered: QuotaUse | undefined): Pick<CountedUse, "offered"> =>
  offered && (offered.pages > 0 || offered.amount > 0) ? { offered } : {};

export const countedDay = ({ day, earlier }: CountedQuota, unit: QuotaUnit): string => earlier?.[unit] ?? day;

/** Returns `day`, but no later than the day before `next`, which is the first day of the next period. */
export const lastDayBefore = (next: string, day: string): string => (day < next ? day : addDays(next, -1));

/**
 * Returns the usage in the period that starts on `first`, or undefined if a later period is stored, which
 * means that the clock was set back.
 */
export function usageInPeriod({ periods }: QuotaUsage, span: Span, first: string): PeriodUse | undefined {
  const period = periods[span];
  if (period === undefined || period.first < first) return { ...noUse, first };
  return period.first === first ? period : undefined;
}

/** Returns what an offering limit has used of a period. */
export const offerUseIn = (period: PeriodUse): QuotaUse =>
  period.ofOffers ?? mapUse((measure) => period[measure]);

/**
 * Adds a job's usage to the periods that contain its day; negative numbers subtract a refund. No counter goes
 * below 0.
 */
export function addUse(
  usage: QuotaUsage,
  counted: CountedQuota,
  job: Omit<CountedUse, "quotas">,
  calendar: Calendar,
): QuotaUsage {
  const periods = { ...usage.periods };
  const byOffers = useCountedByOffers(counted, job);
  for (const measure of measures) {
    if (job.use[measure] === 0 && byOffers[measure] === 0) continue;
    const add = <T extends QuotaUse>(sum: T, use: QuotaUse): T => ({
      ...sum,
      [measure]: Math.max(0, sum[measure] + use[measure]),
    });
    for (const span of spans) {
      const first = firstDayOfSpan(span, countedDay(counted, unitOf(measure)), calendar);
      const before = usageInPeriod({ ...usage, periods }, span, first);
      if (!before) continue;
      const ofOffers = (counted.offers ?? before.ofOffers) && add(offerUseIn(before), byOffers);
      periods[span] = { ...add(before, job.use), ...defined({ ofOffers }) };
    }
  }
  return { ...usage, periods };
}

/** Adds another owner's usage. Of two different periods the later one counts. */
export function addUsage(usage: QuotaUsage, added: QuotaUsage["periods"]): QuotaUsage {
  const periods = { ...usage.periods };
  const sum = (a: QuotaUse, b: QuotaUse): QuotaUse => mapUse((measure) => a[measure] + b[measure]);
  for (const span of spans) {
    const other = added[span];
    const own = other && usageInPeriod(usage, span, other.first);
    if (!other || !own) continue;
    const ofOffers = (own.ofOffers ?? other.ofOffers) && sum(offerUseIn(own), offerUseIn(other));
    periods[span] = { ...own, ...sum(own, other), ...defined({ ofOffers }) };
  }
  return { ...usage, periods };
}

/**
 * Resets the usage of one quota unit in the period of length `span` that contains `day`. Longer periods keep
 * the usage from before the reset period. For example, resetting a week leaves the month's earlier weeks
 * counted.
 */
export function forgetUse(
  usage: QuotaUsage,
  unit: QuotaUnit,
  span: Span,
  day: string,
  calendar: Calendar,
): QuotaUsage {
  const first = firstDayOfSpan(span, day, calendar);
  const forgotten = usageInPeriod(usage, span, first) ?? { ...noUse, first };
  const periods = { ...usage.periods };
  for (const each of spans) {
    const period = periods[each];
    if (period === undefined || firstDayOfNextSpan(each, period.first, calendar) <= first) continue;
    const forget = (all: QuotaUse, part: QuotaUse): QuotaUse =>
      mapUse((measure) => {
        if (unitOf(measure) !== unit) return all[measure];
        return period.first >= first ? 0 : Math.max(0, all[measure] - part[measure]);
      });
    const ofOffers = period.ofOffers && forget(period.ofOffers, offerUseIn(forgotten));
    periods[each] = { ...period, ...forget(period, forgotten), ...defined({ ofOffers }) };
  }
  return { ...usage, periods };
}
