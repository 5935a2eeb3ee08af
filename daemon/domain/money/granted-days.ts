// Records how much recurring free credit a user has received for which days. When the user's grant plan
// changes, only the difference is then added.
import {
  type Calendar,
  daysBetween,
  firstDayOfNextSpan,
  firstDayOfSpan,
  type Span,
  schoolCalendar,
} from "../calendar.ts";
import { currencyUnit, type Money, money } from "./money.ts";

/** A range of days, from `from` (inclusive) to `next` (exclusive). */
export interface DayRange {
  readonly from: string;
  readonly next: string;
}

export interface GrantedDays extends DayRange {
  /**
   * Free credit granted per `span` (such as a month) within this range of days, or for the whole range if
   * there is no span.
   */
  readonly amount: Money;
  readonly span?: Span;
  /**
   * The part of `amount` that the user kept when their grant plan changed. It counts as granted for the
   * earliest days of the range. Defaults to the whole amount.
   */
  readonly kept?: Money;
}

/**
 * Maximum number of day ranges recorded per user; beyond that the oldest two are merged. A grant plan that
 * never changes needs only one.
 */
const maxEntries = 24;
const cent = currencyUnit / 100;

const earlierOf = (a: string, b: string): string => (daysBetween(a, b) > 0 ? a : b);
const laterOf = (a: string, b: string): string => (daysBetween(a, b) > 0 ? b : a);

/** Sums the money granted for these days. Partial periods are prorated by day, in whole cents. */
export function sumGrantedForDays(
  record: readonly GrantedDays[],
  days: DayRange,
  calendar = schoolCalendar,
): Money {
  let sum = 0;
  for (const entry of record) {
    const { span, amount, kept = amount } = entry;
    const end = earlierOf(entry.next, days.next);
    for (let day = laterOf(entry.from, days.from); day < end;) {
      const from = span ? firstDayOfSpan(span, day, calendar) : entry.from;
      const next = span ? firstDayOfNextSpan(span, from, calendar) : entry.next;
      const grantedUntil = (date: string): number =>
        Math.min(kept, Math.ceil((amount * daysBetween(from, date)) / daysBetween(from, next) / cent) * cent);
      sum += grantedUntil(earlierOf(next, end)) - grantedUntil(day);
      day = next;
    }
  }
  return money(sum);
}

/**
 * Adds a range of days for which the user received free credit to the user's list of such ranges. Drops the
 * old ranges that no longer overlap any period containing `today`.
 */
export function addGrantedDays(
  record: readonly GrantedDays[],
  entry: GrantedDays,
  today: string,
  calendar = schoolCalendar,
): readonly GrantedDays[] {
  const last = record.at(-1);
  const isWhole = last?.kept === undefined && entry.kept === undefined;
  const continues =
    last !== undefined &&
    isWhole &&
    entry.span !== undefined &&
    last.next === entry.from &&
    last.span === entry.span &&
    last.amount === entry.amount;
  const all = continues ? [...record.slice(0, -1), { ...last, next: entry.next }] : [...record, entry];
  const earliest = firstDayOfSpan(
    "week",
    earlierOf(firstDayOfSpan("year", today, calendar), firstDayOfSpan("term", today, calendar)),
  );
  const needed = all.filter(({ next, kept }) => next > earliest && kept !== 0);
  const [first, second, ...rest] = needed;
  return first && second && needed.length > maxEntries
    ? [mergeEntries(first, second, calendar), ...rest]
    : needed;
}

function mergeEntries(a: GrantedDays, b: GrantedDays, calendar: Calendar): GrantedDays {
  const days = { from: earlierOf(a.from, b.from), next: laterOf(a.next, b.next) };
  return { ...days, amount: sumGrantedForDays([a, b], days, calendar) };
}
