// The contract under which a printer or a copier is leased, and the figures of its invoices. All amounts are
// before VAT, as lessors state them.
import { addDays, addMonths, daysBetween, intersectPeriods, type Period } from "../calendar.ts";
import { divideRounded, type Money } from "../money/money.ts";

export const leasePeriods = ["month", "quarter", "half-year", "year"] as const;
export type LeasePeriod = (typeof leasePeriods)[number];
const monthsInPeriod: Readonly<Record<LeasePeriod, number>> = {
  month: 1,
  quarter: 3,
  "half-year": 6,
  year: 12,
};

export const clickKinds = ["black", "color"] as const;
export type ClickKind = (typeof clickKinds)[number];
export type Clicks = Readonly<Record<ClickKind, number>>;

/**
 * The clicks of one A3 side. With `two` the device counts the side once and the lessor adds the second click.
 * With `two-in-counter` the dealer has set the device to count it twice. `unstated` allows for all three.
 */
export const a3Rules = ["one", "two", "two-in-counter", "unstated"] as const;

/** The terms that a lessor revises. */
export interface LeasePrices {
  readonly rent: Money;
  readonly rentPeriod: LeasePeriod;
  /** The price of 1,000 clicks, because that of one (0.00385) is finer than `Money`. */
  readonly blackPerThousand: Money;
  readonly colorPerThousand: Money;
}

export interface LeaseTerms extends LeasePrices {
  readonly lessor: string;
  /** The contract's number. */
  readonly reference: string;
  /** The lessor's number of the device, where invoices do not give its serial number. */
  readonly machine: string;
  /** First and last day. The periods of included pages are counted from `starts`. */
  readonly starts: string;
  readonly ends: string;
  readonly noticeMonths: number;
  /** Set once notice was given or the renewal accepted, which ends the reminder. */
  readonly endSettled: boolean;
  readonly blackIncluded: number;
  readonly colorIncluded: number;
  readonly includedPeriod: LeasePeriod;
  readonly a3: (typeof a3Rules)[number];
  /** The price of 500 sheets. */
  readonly ream: Money;
  /** The VAT that the establishment cannot recover, in permille. */
  readonly vat: number;
  /** The prices before each revision, with their last day. The oldest come first. */
  readonly earlierPrices?: readonly (LeasePrices & { readonly until: string })[];
}

export interface Lease extends LeaseTerms {
  /** The device as meter readings name it: a printer's name, or `copier:NAME`. */
  readonly printer: string;
  readonly version: number;
  /** The latest period first. */
  readonly invoices: readonly Invoice[];
}

/** One counter on an invoice. `clicks` are all of the period, with those that the rent includes. */
export interface BilledCounter {
  readonly clicks: number;
  readonly oldIndex?: number;
  readonly newIndex?: number;
}

export interface Invoice extends Period {
  readonly number?: string;
  readonly black?: BilledCounter;
  readonly color?: BilledCounter;
  readonly blackPerThousand?: Money;
  readonly colorPerThousand?: Money;
  readonly rent?: Money;
  /** The days of the rent, which often follow those of the clicks. Both or neither. */
  readonly rentFrom?: string;
  readonly rentTo?: string;
}

export const maxRent = 1e12;
/** Two a year for ten years. */
export const maxRevisions = 20;
/** Five years of monthly invoices. Older ones are dropped, so that the record does not grow. */
export const maxKeptInvoices = 60;
/** Lessors settle at least once a year. Twice that leaves room for a late settlement. */
export const maxInvoiceDays = 731;
/** Time to get other offers before notice is due. */
const reminderMonths = 3;

export const billsClicks = ({ black, color }: Invoice): boolean => (black ?? color) !== undefined;

/**
 * An invoice is identified by its period, so entering it again corrects it. One that bills only rent gets
 * another id, because a bank often bills the rent while the dealer bills the clicks of the same days.
 */
export const invoiceIdOf = (invoice: Invoice): string =>
  `${invoice.from}_${invoice.to}${billsClicks(invoice) ? "" : "_rent"}`;

export const priceClicks = (clicks: number, perThousand: Money): Money =>
  divideRounded(BigInt(Math.round(clicks)) * BigInt(perThousand), 1000n);

export const lastNoticeDayOf = ({ ends, noticeMonths }: LeaseTerms): string =>
  addDays(addMonths(addDays(ends, 1), -noticeMonths), -1);

export const leaseStages = ["running", "notice-due", "ending", "ended"] as const;

export function leaseStageOn(terms: LeaseTerms, today: string): (typeof leaseStages)[number] {
  const noticeBy = lastNoticeDayOf(terms);
  if (today > terms.ends) return "ended";
  if (today < addMonths(noticeBy, -reminderMonths)) return "running";
  return today <= noticeBy && terms.noticeMonths > 0 && !terms.endSettled ? "notice-due" : "ending";
}

/** Counts the whole months from one day to another; negative if `day` comes first. */
function countWholeMonths(first: string, day: string): number {
  const indexOf = (date: string): number => Number(date.slice(0, 4)) * 12 + Number(date.slice(5, 7));
  const months = indexOf(day) - indexOf(first);
  return addMonths(first, months) > day ? months - 1 : months;
}

/** Measures some days in months, quarters or years. 15 January to 14 April is exactly one quarter. */
export function countPeriods({ from, to }: Period, unit: LeasePeriod): number {
  const end = addDays(to, 1);
  const whole = countWholeMonths(from, end);
  const rest = addMonths(from, whole);
  return (
    (whole + daysBetween(rest, end) / daysBetween(rest, addMonths(from, whole + 1))) / monthsInPeriod[unit]
  );
}

/** The clicks that the rent includes for these days, in proportion. */
export const countIncluded = (terms: LeaseTerms, kind: ClickKind, period: Period): number =>
  Math.round(terms[`${kind}Included`] * countPeriods(period, terms.includedPeriod));

/** Returns the period of included pages in which a day lies. */
export function includedPeriodOn({ starts, includedPeriod }: LeaseTerms, day: string): Period {
  const length = monthsInPeriod[includedPeriod];
  const months = Math.floor(countWholeMonths(starts, day) / length) * length;
  return { from: addMonths(starts, months), to: addDays(addMonths(starts, months + length), -1) };
}

/** Cuts some days wherever a period of included pages ends. */
export function splitByIncludedPeriod(terms: LeaseTerms, days: Period): Period[] {
  if (days.to < days.from) return [];
  const first = intersectPeriods(includedPeriodOn(terms, days.from), days);
  return [first, ...splitByIncludedPeriod(terms, { from: addDays(first.to, 1), to: days.to })];
}

/** Whether an invoice shares its included pages with others, as a quarter's does where they are given per year. */
export const sharesIncludedPages = (terms: LeaseTerms, invoice: Period): boolean =>
  terms.blackIncluded + terms.colorIncluded > 0 && countPeriods(invoice, terms.includedPeriod) < 0.8;

export const countDays = ({ from, to }: Period): number => (to < from ? 0 : daysBetween(from, to) + 1);
