// Usage of one owner of quotas, in every unit and every kind of period. A quota that changes its period, unit or size reads here what is
// used already.
import { addDays, dayAfter, firstDay, type Span, spans } from "./calendar.ts";
import type { AccountId } from "./ids.ts";
import { type PrintUse, type QuotaOwner, type QuotaUnit, usedOf } from "./quota.ts";

const measures = ["pages", "sheets", "color", "amount"] as const;
export type Measure = (typeof measures)[number];

/** Printed sides, sheets, sides in colour and money. */
export type QuotaUse = Readonly<Record<Measure, number>>;

export interface PeriodUse extends QuotaUse {
  /** First day of the period. */
  readonly first: string;
}

export interface QuotaUsage {
  /** The latest day, week, month, term and school year in which something was counted. */
  readonly periods: Readonly<Partial<Record<Span, PeriodUse>>>;
  /** The account that each unit used last. It outlives a change of period, with the pages that are reserved or lent. */
  readonly accounts: Readonly<Partial<Record<QuotaUnit, AccountId>>>;
  /** Time at which the counters of a version without usage records were taken over, ms since 1970. */
  readonly carriedAt?: number;
}

/** An owner whose quota counts a job, and the day to which the job counts. */
export interface CountedQuota {
  readonly owner: QuotaOwner;
  readonly day: string;
  /** Days of units that a cut-off box took from an earlier period. */
  readonly earlier?: Readonly<Partial<Record<QuotaUnit, string>>>;
}

/** Use of one job, and the quotas that counted it. */
export interface CountedUse {
  readonly use: QuotaUse;
  readonly quotas: readonly CountedQuota[];
}

/** Department, activity and quotas of a job, pinned when they were checked. */
export interface Attribution {
  readonly department?: string;
  readonly activity?: string;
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

export const countedDay = ({ day, earlier }: CountedQuota, unit: QuotaUnit): string => earlier?.[unit] ?? day;

/** The given day, or the last day of a period that ended before it. */
export const lastDayBefore = (next: string, day: string): string => (day < next ? day : addDays(next, -1));

/** Use in the period that begins on `first`. undefined: a later period has replaced it, so the clock was set back. */
export function usedIn({ periods }: QuotaUsage, span: Span, first: string): QuotaUse | undefined {
  const period = periods[span];
  if (period === undefined || period.first < first) return noUse;
  return period.first === first ? period : undefined;
}

/** Adds a job to the periods that hold its day, or takes a refund off them with negative numbers. No counter goes below 0. */
export function addUse(usage: QuotaUsage, counted: CountedQuota, use: QuotaUse): QuotaUsage {
  const periods = { ...usage.periods };
  for (const measure of measures) {
    if (use[measure] === 0) continue;
    for (const span of spans) {
      const first = firstDay(span, countedDay(counted, unitOf(measure)));
      const before = usedIn({ ...usage, periods }, span, first);
      if (before)
        periods[span] = { ...before, first, [measure]: Math.max(0, before[measure] + use[measure]) };
    }
  }
  return { ...usage, periods };
}

/** Forgets what one unit used in the period of `span` that holds `day`. Longer periods keep what was used before it. */
export function forgetUse(usage: QuotaUsage, unit: QuotaUnit, span: Span, day: string): QuotaUsage {
  const first = firstDay(span, day);
  const forgotten = usedIn(usage, span, first) ?? noUse;
  const periods = { ...usage.periods };
  for (const each of spans) {
    const period = periods[each];
    if (period === undefined || dayAfter(each, period.first) <= first) continue;
    const rest = (measure: Measure): number =>
      period.first >= first ? 0 : Math.max(0, period[measure] - forgotten[measure]);
    periods[each] = {
      ...period,
      ...mapUse((measure) => (unitOf(measure) === unit ? rest(measure) : period[measure])),
    };
  }
  return { ...usage, periods };
}
