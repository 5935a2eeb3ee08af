// Record of the days for which a person has had a regular grant, and how much: a new plan gives only what these days still lack.
import { dayAfter, daysBetween, firstDay, type Span } from "./calendar.ts";
import { type Money, money, unit } from "./money.ts";

/** Days from `from` up to the day before `next`. */
export interface Days {
  readonly from: string;
  readonly next: string;
}

export interface GivenDays extends Days {
  /** Given for each `span` of these days; without a span, for all of them. */
  readonly amount: Money;
  readonly span?: Span;
  /** Part of the amount that the person kept when their plan changed. It stands for the first days. Absent: all of it. */
  readonly kept?: Money;
}

/** Entries in one record; the oldest are joined beyond that. A plan that never changes needs one. */
const maxEntries = 24;
const cent = unit / 100;

const earlierOf = (a: string, b: string): string => (daysBetween(a, b) > 0 ? a : b);
const laterOf = (a: string, b: string): string => (daysBetween(a, b) > 0 ? b : a);

/** Sums up the money that was given for these days. A part of a period counts by its days, in whole cents. */
export function sumGiven(record: readonly GivenDays[], days: Days): Money {
  let sum = 0;
  for (const entry of record) {
    const { span, amount, kept = amount } = entry;
    const end = earlierOf(entry.next, days.next);
    for (let day = laterOf(entry.from, days.from); day < end; ) {
      const from = span ? firstDay(span, day) : entry.from;
      const next = span ? dayAfter(span, from) : entry.next;
      const givenUntil = (date: string): number =>
        Math.min(kept, Math.ceil((amount * daysBetween(from, date)) / daysBetween(from, next) / cent) * cent);
      sum += givenUntil(earlierOf(next, end)) - givenUntil(day);
      day = next;
    }
  }
  return money(sum);
}

/** Adds an entry to a record, and drops those that no period of `today` reaches. */
export function addGiven(
  record: readonly GivenDays[],
  entry: GivenDays,
  today: string,
): readonly GivenDays[] {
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
  const earliest = firstDay("week", firstDay("year", today));
  const needed = all.filter(({ next, kept }) => next > earliest && kept !== 0);
  const [first, second, ...rest] = needed;
  return first && second && needed.length > maxEntries ? [join(first, second), ...rest] : needed;
}

function join(a: GivenDays, b: GivenDays): GivenDays {
  const days = { from: earlierOf(a.from, b.from), next: laterOf(a.next, b.next) };
  return { ...days, amount: sumGiven([a, b], days) };
}
