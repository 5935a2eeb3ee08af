// Days, weeks, months, terms and school years by the clock of a place. Pure: the time is always given.

export const spans = ["day", "week", "month", "term", "year"] as const;
export type Span = (typeof spans)[number];

/** Usual length, for comparing amounts of different spans. */
export const daysIn: Readonly<Record<Span, number>> = { day: 1, week: 7, month: 30, term: 121, year: 365 };

/** First days of the terms of a school year, month and day. The year begins with the first of them. */
const terms = ["09-01", "01-01", "04-01"] as const;
/** No span is longer, in days. */
const longest: Readonly<Record<Span, number>> = { day: 1, week: 7, month: 31, term: 153, year: 366 };

const formats = new Map<string, Intl.DateTimeFormat>();

/** Date at a place: `2026-12-22`. */
export function dateAt(at: number, zone: string): string {
  const known =
    formats.get(zone) ??
    new Intl.DateTimeFormat("en-CA", { timeZone: zone, year: "numeric", month: "2-digit", day: "2-digit" });
  formats.set(zone, known);
  return known.format(at);
}

/** Days since 1970-01-01 of a date in the Gregorian calendar. */
function dayOf(date: string): number {
  const [year = 0, month = 1, day = 1] = date.split("-").map(Number);
  // Years begin in March here, so that the leap day is their last.
  const y = month <= 2 ? year - 1 : year;
  const dayOfYear = Math.floor((153 * (month + (month > 2 ? -3 : 9)) + 2) / 5) + day - 1;
  return y * 365 + Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400) + dayOfYear - 719_468;
}

function dateOf(days: number): string {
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
  const two = (n: number): string => String(n).padStart(2, "0");
  return `${year}-${two(month)}-${two(dayOfYear - Math.floor((153 * m + 2) / 5) + 1)}`;
}

/** First day of the span that holds this date. Weeks begin on Monday. */
export function firstDay(span: Span, date: string): string {
  if (span === "day") return date;
  if (span === "week") return dateOf(dayOf(date) - ((dayOf(date) + 3) % 7));
  if (span === "month") return `${date.slice(0, 7)}-01`;
  const year = Number(date.slice(0, 4));
  const starts = (span === "year" ? terms.slice(0, 1) : terms).flatMap((day) => [
    `${year - 1}-${day}`,
    `${year}-${day}`,
  ]);
  return starts.toSorted().findLast((start) => start <= date) ?? date;
}

/** First day of the span before the one that begins on this day. */
export const firstBefore = (span: Span, first: string): string => firstDay(span, dateOf(dayOf(first) - 1));

/** First day after the span that begins on this day. So many days later the next span has begun, and none is so short that it is over. */
export const dayAfter = (span: Span, first: string): string => firstDay(span, addDays(first, longest[span]));

/** Date so many days after another one; before it for a negative number. */
export const addDays = (date: string, days: number): string => dateOf(dayOf(date) + days);

/** Number of days from one date to a later one. */
export const daysBetween = (from: string, to: string): number => dayOf(to) - dayOf(from);

/** The same day some months before; the last of that month where it has no such day. */
function monthsBefore(date: string, months: number): string {
  const index = Number(date.slice(0, 4)) * 12 + Number(date.slice(5, 7)) - 1 - months;
  const first = `${Math.floor(index / 12)}-${String((index % 12) + 1).padStart(2, "0")}-01`;
  const last = firstBefore("day", dayAfter("month", first));
  const same = `${first.slice(0, 8)}${date.slice(8)}`;
  return same < last ? same : last;
}

export interface Period {
  /** Days, both included. */
  readonly from: string;
  readonly to: string;
}

/** Period that another one is compared with: the same days of the months before where it begins with a month, else as many days. */
export function periodBefore({ from, to }: Period): Period {
  if (!from.endsWith("-01"))
    return { from: addDays(from, dayOf(from) - dayOf(to) - 1), to: addDays(from, -1) };
  const months =
    (Number(to.slice(0, 4)) - Number(from.slice(0, 4))) * 12 +
    Number(to.slice(5, 7)) -
    Number(from.slice(5, 7)) +
    1;
  const isWhole = dayAfter("month", firstDay("month", to)) === addDays(to, 1);
  return { from: monthsBefore(from, months), to: isWhole ? addDays(from, -1) : monthsBefore(to, months) };
}
