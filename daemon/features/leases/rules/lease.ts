// The contract under which printers or copiers are leased, and the figures of its invoices. All amounts are
// before VAT, as lessors state them.
import { addDays, addMonths, daysBetween, intersectPeriods, type Period } from "#domain/calendar.ts";
import { divideRounded, type Money, money } from "#domain/money/money.ts";
import { sumBy } from "#domain/sum.ts";

export const leasePeriods = ["month", "quarter", "half-year", "year"] as const;
export type LeasePeriod = (typeof leasePeriods)[number];
export const monthsInPeriod: Readonly<Record<LeasePeriod, number>> = {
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

/**
 * A machine of a pool. One that joined later or left earlier has its first or last day, and its part of the
 * included pages or of the minimum, which the lease lacks on the other days.
 */
export interface PoolMember extends Partial<Period>, Partial<Clicks> {
  readonly device: string;
}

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
  /** The clicks that are owed even if unused, with the included ones. */
  readonly blackMinimum?: number;
  readonly colorMinimum?: number;
  /** The period of the included pages and of the minimum. */
  readonly includedPeriod: LeasePeriod;
  /** The other machines, whose counters are added. The lease's own device is listed only to give it days. */
  readonly pool?: readonly PoolMember[];
  /** How many days before or after a period's end the lessor may read the counters. */
  readonly readingDays?: number;
  /** The months from one true-up to the next. The invoices between them may be estimates or advances. */
  readonly trueUpMonths?: number;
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

/** One counter on an invoice. For a pool, each figure is the sum of its machines. */
export interface BilledCounter {
  /** All of the period, with those that the rent includes. Negative if a true-up gives clicks back. */
  readonly clicks: number;
  /** The clicks that are charged for, once the included ones are deducted. */
  readonly charged?: number;
  readonly oldIndex?: number;
  readonly newIndex?: number;
}

/** An invoice without a kind bills by a real reading. The figures of a credit note are what it gives back. */
export const invoiceKinds = ["estimate", "advance", "credit"] as const;

export interface Invoice extends Period {
  readonly kind?: (typeof invoiceKinds)[number];
  /** From 2 on, for further invoices of the same period. */
  readonly sequence?: number;
  readonly number?: string;
  readonly black?: BilledCounter;
  readonly color?: BilledCounter;
  readonly blackPerThousand?: Money;
  readonly colorPerThousand?: Money;
  readonly rent?: Money;
  /** The days of the rent, which often follow those of the clicks. Both or neither. */
  readonly rentFrom?: string;
  readonly rentTo?: string;
  /** What a credit note gives back besides its clicks and its rent, such as a surcharge. */
  readonly refund?: Money;
}

/**
 * The worst comes first. `above`: more is billed than the counter shows, which only A3 sides or unread
 * pages can explain. `unproven`: the readings neither confirm nor refute the figure.
 */
export const invoiceVerdicts = ["over", "above", "unproven", "under", "agrees"] as const;
export type InvoiceVerdict = (typeof invoiceVerdicts)[number];

/** Why a count is not exact, or why a difference proves nothing. Each has a sentence, `lease.doubt.NAME`. */
export const invoiceDoubts = [
  "no-start",
  "no-end",
  "gap",
  "break",
  "no-color",
  "no-a3",
  "a3-once",
  "a3-unstated",
  "sheets",
  "prints-only",
  "other-pages",
  "earlier-index",
  "reading-time",
  "minimum",
  "index-ahead",
  "provisional",
  "evened-out",
  "other-invoices",
] as const;
export type InvoiceDoubt = (typeof invoiceDoubts)[number];

/** `total` stands for black and colour together, at a device that does not tell them apart. */
export type CounterKind = ClickKind | "total";

export const kindsOf = (kind: CounterKind): readonly ClickKind[] => (kind === "total" ? clickKinds : [kind]);

export const forBothKinds = <T>(compute: (kind: ClickKind) => T): Record<ClickKind, T> => ({
  black: compute("black"),
  color: compute("color"),
});

export const maxRent = 1e12;
/** Two a year for ten years. */
export const maxRevisions = 20;
/**
 * Five years of monthly rents and clicks, with true-ups. Older ones are dropped, so that the record
 * fits the store.
 */
const maxKeptInvoices = 160;
/** Each machine adds its readings of the whole lease to every check. */
export const maxPoolSize = 50;
/** Lessors read a device some days early or late, so periods this far apart still follow each other. */
export const maxReadingShiftDays = 10;
/** Lessors settle at least once a year. Twice that leaves room for a late settlement. */
export const maxInvoiceDays = 731;
/** Time to get other offers before notice is due. */
const reminderMonths = 3;

export const billsClicks = ({ black, color }: Invoice): boolean => (black ?? color) !== undefined;

/**
 * An invoice is identified by its period, and by its place among those of that period. One that bills only rent gets
 * another id, because a bank often bills the rent while the dealer bills the clicks of the same days.
 */
export const invoiceIdOf = (invoice: Invoice): string =>
  `${invoice.from}_${invoice.to}${billsClicks(invoice) ? "" : "_rent"}${invoice.sequence ? `_${invoice.sequence}` : ""}`;

export const hasSamePeriod = (a: Invoice, b: Invoice): boolean =>
  a.from === b.from && a.to === b.to && billsClicks(a) === billsClicks(b);

/** Finds the kept invoice that is being entered again. Another number makes it another invoice. */
export function findSameInvoice(kept: readonly Invoice[], invoice: Invoice): Invoice | undefined {
  const alike = kept.filter(
    (each) => hasSamePeriod(each, invoice) && (each.kind === "credit") === (invoice.kind === "credit"),
  );
  return (
    alike.find(({ number }) => number === invoice.number) ??
    alike.find(({ number }) => number === undefined || invoice.number === undefined)
  );
}

/** Adds an invoice, in place of the same one or of the one of its period whose id is `replaces`. */
export function addInvoice(kept: readonly Invoice[], invoice: Invoice, replaces?: string): Invoice[] {
  const ofPeriod = kept.filter((each) => hasSamePeriod(each, invoice));
  const replaced =
    findSameInvoice(ofPeriod, invoice) ?? ofPeriod.find((each) => invoiceIdOf(each) === replaces);
  const sequence = replaced
    ? (replaced.sequence ?? 1)
    : 1 + Math.max(0, ...ofPeriod.map((each) => each.sequence ?? 1));
  const placed = { ...invoice, ...(sequence > 1 && { sequence }) };
  const others = kept.filter((each) => each !== replaced);
  return [placed, ...others.slice(0, maxKeptInvoices - 1)].sort((a, b) => daysBetween(a.to, b.to));
}

/** Whether the lessor may be ahead by this invoice, until a real reading settles it. */
export function isProvisional(
  { starts, ends, trueUpMonths }: LeaseTerms,
  { kind, from, to }: Invoice,
): boolean {
  if (kind === "estimate" || kind === "advance") return true;
  if (!trueUpMonths || Math.abs(daysBetween(to, ends)) <= maxReadingShiftDays) return false;
  const countTrueUps = (day: string): number =>
    Math.floor(countWholeMonths(starts, addDays(day, maxReadingShiftDays + 1)) / trueUpMonths);
  return countTrueUps(from) === countTrueUps(to);
}

export const rentDaysOf = ({ from, to, rentFrom = from, rentTo = to }: Invoice): Period => ({
  from: rentFrom,
  to: rentTo,
});

/** Lists a lease's machines, each with the days on which its pages count. */
export function listMachines({
  printer,
  pool = [],
}: Pick<Lease, "printer" | "pool">): (Period & { device: string })[] {
  const members = pool.some(({ device }) => device === printer) ? pool : [{ device: printer }, ...pool];
  return members.map(({ device, from = "1970-01-01", to = "2199-12-31" }) => ({ device, from, to }));
}

/** The tolerance for part of a month: lessors divide by 30 or by its length, and may leave out the last day. */
export const brokenMonthDays = 2;
export const cent = 100;
export const roundToCents = (amount: number): Money => money(Math.round(amount / cent) * cent);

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

/**
 * The included pages or the minimum of one period, at the mean of some days on which machines came or went.
 * Lessors count a broken month in several ways, so `slackDays` lets those machines stay longer or shorter.
 */
export function findVolume(
  terms: LeaseTerms,
  kind: CounterKind,
  name: "Included" | "Minimum",
  days: Period,
  slackDays = 0,
): number {
  const shareAbsent = ({ from = days.from, to = days.to }: PoolMember): number => {
    if (from <= days.from && to >= days.to) return 0;
    const present = intersectPeriods(days, { from, to });
    if (present.to < present.from) return 1;
    const share = 1 - countPeriods(present, "month") / countPeriods(days, "month");
    return share > 0 ? share - slackDays / countDays(days) : 0;
  };
  return sumBy(kindsOf(kind), (each) => {
    const whole = terms[`${each}${name}`] ?? 0;
    const absent =
      whole && sumBy(terms.pool ?? [], (member) => (member[each] ? member[each] * shareAbsent(member) : 0));
    return Math.max(0, Math.round(whole - absent));
  });
}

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

export const countDays = ({ from, to }: Period): number => (to < from ? 0 : daysBetween(from, to) + 1);

export const countSharedDays = (a: Period, b: Period): number => countDays(intersectPeriods(a, b));

/** Returns the days from the first to the last of one or more periods. */
export const spanPeriods = (periods: readonly Period[]): Period => ({
  from: periods.reduce((a, b) => (a.from < b.from ? a : b)).from,
  to: periods.reduce((a, b) => (a.to > b.to ? a : b)).to,
});

/** Joins the periods that overlap or follow each other. The oldest comes first. */
export function mergePeriods(periods: readonly Period[]): Period[] {
  const merged: Period[] = [];
  for (const { from, to } of periods.toSorted((a, b) => daysBetween(b.from, a.from))) {
    const last = merged.at(-1);
    if (last && daysBetween(last.to, from) <= maxReadingShiftDays)
      merged.splice(-1, 1, spanPeriods([last, { from, to }]));
    else merged.push({ from, to });
  }
  return merged;
}

/** Lists the days from `first` on that lie before or between some periods. */
export const listGaps = (first: string, periods: readonly Period[]): Period[] =>
  mergePeriods(periods)
    .map(({ from }, place, all) => ({
      from: addDays(all[place - 1]?.to ?? addDays(first, -1), 1),
      to: addDays(from, -1),
    }))
    .filter((gap) => countDays(gap) >= maxReadingShiftDays);
