// Calendar arithmetic for days, weeks, months, terms and years in a time zone. Pure: the current time
// is always passed in.
import { dayMs, hourMs } from "./time-units.ts";

export const spans = ["day", "week", "month", "term", "year"] as const;
export type Span = (typeof spans)[number];

/** The spans whose first days a place chooses. */
export const chosenSpans = ["term", "year"] as const;
export type ChosenSpan = (typeof chosenSpans)[number];

/** How a place divides its time. */
export interface Calendar {
  /** The first day of the year, as MM-DD. */
  readonly yearStarts: string;
  /** The first day of each term, as MM-DD, beginning with the first term. */
  readonly terms: readonly string[];
  /**
   * The dates on which periods begin around a change of calendar, in order. Between the first and the last of
   * them, no other period begins.
   */
  readonly fixedStarts?: Readonly<Partial<Record<ChosenSpan, readonly string[]>>>;
}

/** The calendar of a place that has not chosen one. */
export const schoolCalendar: Calendar = { yearStarts: "09-01", terms: ["09-01", "01-01", "04-01"] };

/** Typical length of a span in days, for comparing amounts across spans. */
export const typicalDaysIn = (span: Span, { terms }: Calendar): number =>
  ({ day: 1, week: 7, month: 30, term: Math.floor(365 / terms.length), year: 365 })[span];

const maxDaysInSpan = { day: 1, week: 7, month: 31 } as const;

const formats = new Map<string, Intl.DateTimeFormat>();
/** Each zone's last result of `dateAt`: a list of thousands of quotas needs today's date for each line. */
const lastDates = new Map<string, { readonly second: number; readonly date: string }>();

/** Returns the date in a time zone, such as `2026-12-22`. */
export function dateAt(at: number, zone: string): string {
  const second = Math.floor(at / 1000);
  const last = lastDates.get(zone);
  if (last?.second === second) return last.date;
  const date = formatDate(at, zone);
  lastDates.set(zone, { second, date });
  return date;
}

function formatDate(at: number, zone: string): string {
  const format =
    formats.get(zone) ??
    new Intl.DateTimeFormat("en-CA", { timeZone: zone, year: "numeric", month: "2-digit", day: "2-digit" });
  formats.set(zone, format);
  return format.format(at);
}

/** Returns the noon of a date in a time zone, to within an hour, in ms since 1970. */
export function noonOf(date: string, zone: string): number {
  let midnight = (toDayNumber(date) - 1) * dayMs;
  while (formatDate(midnight, zone) < date) midnight += hourMs;
  return midnight + dayMs / 2;
}

/** Days since 1970-01-01 of a date in the Gregorian calendar. */
function toDayNumber(date: string): number {
  const [year = 0, month = 1, day = 1] = date.split("-").map(Number);
  // Count years from March, so that the leap day is the last day of the year.
  const y = month <= 2 ? year - 1 : year;
  const dayOfYear = Math.floor((153 * (month + (month > 2 ? -3 : 9)) + 2) / 5) + day - 1;
  return y * 365 + Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400) + dayOfYear - 719_468;
}

function toDateString(days: number): string {
  const shifted = days + 719_468;
  const era = Math.floor(shifted / 146_097);
  const day = shifted - era * 146_097;
  const yearOfEra = Math.floor(
    (day - Math.floor(day / 1_460) + Math.floor(day / 36_524) - Math.floor(day / 146_096)) / 365,
  );
  const dayOfYear = day - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const m = Math.floor((5 * dayOfYear + 2) / 153);
  const month = m < 10 ? m + 3 : m - 9;
  const year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0);
  const padTwo = (n: number): string => String(n).padStart(2, "0");
  return `${year}-${padTwo(month)}-${padTwo(dayOfYear - Math.floor((153 * m + 2) / 5) + 1)}`;
}

export const yearlyStartsOf = (span: ChosenSpan, { yearStarts, terms }: Calendar): readonly string[] =>
  span === "year" ? [yearStarts] : terms;

/** Lists the first days of the terms or years around a date, in order. */
export function listStartsAround(span: ChosenSpan, date: string, calendar: Calendar): string[] {
  const year = Number(date.slice(0, 4));
  const fixed = calendar.fixedStarts?.[span] ?? [];
  return [year - 1, year, year + 1]
    .flatMap((each) => yearlyStartsOf(span, calendar).map((day) => `${each}-${day}`))
    .filter((start) => start < (fixed[0] ?? "") || start > (fixed.at(-1) ?? ""))
    .concat(fixed)
    .sort();
}

/** First day of the span that holds this date. Weeks begin on Monday. Terms and years need the place's calendar. */
export function firstDayOfSpan(span: Span, date: string, calendar = schoolCalendar): string {
  if (span === "day") return date;
  if (span === "week") return toDateString(toDayNumber(date) - ((toDayNumber(date) + 3) % 7));
  if (span === "month") return `${date.slice(0, 7)}-01`;
  return listStartsAround(span, date, calendar).findLast((start) => start <= date) ?? date;
}

/** Returns the first day of the span before the one that starts on `first`. */
export const firstDayOfPreviousSpan = (span: Span, first: string, calendar = schoolCalendar): string =>
  firstDayOfSpan(span, addDays(first, -1), calendar);

/** Returns the first day of the span after the one that holds this date. */
export function firstDayOfNextSpan(span: Span, date: string, calendar = schoolCalendar): string {
  if (span === "term" || span === "year")
    return listStartsAround(span, date, calendar).find((start) => start > date) ?? addMonths(date, 12);
  return firstDayOfSpan(span, addDays(firstDayOfSpan(span, date), maxDaysInSpan[span]));
}

/** Returns the whole span that holds this date. */
export const periodOn = (span: Span, date: string, calendar: Calendar): Period => ({
  from: firstDayOfSpan(span, date, calendar),
  to: addDays(firstDayOfNextSpan(span, date, calendar), -1),
});

/** Adds days to a date; a negative number goes back. */
export const addDays = (date: string, days: number): string => toDateString(toDayNumber(date) + days);

export const isDate = (date: string): boolean => /^\d{4}-\d\d-\d\d$/.test(date) && addDays(date, 0) === date;

/** Number of days from one date to a later one. */
export const daysBetween = (from: string, to: string): number => toDayNumber(to) - toDayNumber(from);

/** Returns the same day some months later or earlier, or that month's last day if it is shorter. */
export function addMonths(date: string, months: number): string {
  const index = Number(date.slice(0, 4)) * 12 + Number(date.slice(5, 7)) - 1 + months;
  const first = `${Math.floor(index / 12)}-${String((index % 12) + 1).padStart(2, "0")}-01`;
  const last = firstDayOfPreviousSpan("day", firstDayOfNextSpan("month", first));
  const same = `${first.slice(0, 8)}${date.slice(8)}`;
  return same < last ? same : last;
}

export interface Period {
  /** First and last day, both inclusive. */
  readonly from: string;
  readonly to: string;
}

/** Returns the days that two periods share. If there are none, the result ends before it begins. */
export const intersectPeriods = (a: Period, b: Period): Period => ({
  from: (a.from > b.from ? a : b).from,
  to: (a.to < b.to ? a : b).to,
});

/** Returns the same days some months later or earlier. A period that ends with a month still does. */
export function shiftPeriod({ from, to }: Period, months: number): Period {
  const next = addDays(to, 1);
  return {
    from: addMonths(from, months),
    to: next.endsWith("-01") ? addDays(addMonths(next, months), -1) : addMonths(to, months),
  };
}

export const periodOneYearEarlier = (period: Period): Period => shiftPeriod(period, -12);

/** Cuts a period at the first day of each month. */
export function splitByMonth({ from, to }: Period): Period[] {
  if (to < from) return [];
  const next = firstDayOfNextSpan("month", from);
  return [{ from, to: next > to ? to : addDays(next, -1) }, ...splitByMonth({ from: next, to })];
}
