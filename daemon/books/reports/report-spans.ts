// Numbers the days, months and quarters under which report sums are cached, and covers a period with them.
// All of them are in UTC, because the ledger has no time zone and sites may differ in theirs.
import { dayMs } from "#domain/time-units.ts";
import { dateOf, parseTimestamp } from "#runtime/clock.ts";

/** Months since the year 0. */
export const monthOf = (at: number): number => dateOf(at).getUTCFullYear() * 12 + dateOf(at).getUTCMonth();
export const startOfMonth = (month: number): number =>
  parseTimestamp(
    `${String(Math.floor(month / 12)).padStart(4, "0")}-${String((month % 12) + 1).padStart(2, "0")}-01T00:00:00Z`,
  );
const nearestMonth = (at: number): number => {
  const month = monthOf(at);
  return at - startOfMonth(month) <= startOfMonth(month + 1) - at ? month : month + 1;
};

/** Quarters and days are numbered from these offsets, so their numbers never collide with a month's. */
const firstQuarter = 1_000_000;
export const firstDay = 3_000_000;
export const quarterOf = (month: number): number => firstQuarter + Math.floor(month / 3);

/** A half-open range of the numbers of days, months or quarters. */
type SpanRange = readonly [number, number];

/** A run of consecutive cached spans that matches a period's start and end as closely as possible. */
export interface SpanCover {
  readonly spans: readonly SpanRange[];
  readonly begins: number;
  readonly ends: number;
}

/** Splits a range of months into leading months, whole quarters and trailing months. */
function splitMonths(first: number, end: number): SpanRange[] {
  const begins = Math.ceil(first / 3);
  const ends = Math.floor(end / 3);
  if (begins >= ends) return [[first, end]];
  return [
    [first, begins * 3],
    [firstQuarter + begins, firstQuarter + ends],
    [ends * 3, end],
  ];
}

/** `isOpenEnded` says that the ledger has no row at or after `to`, so the last month can be used whole. */
export function coverWithMonths(from: number, to: number, isOpenEnded: boolean): SpanCover {
  const first = nearestMonth(from);
  const end = isOpenEnded ? monthOf(to) + 1 : nearestMonth(to);
  return { spans: splitMonths(first, end), begins: startOfMonth(first), ends: startOfMonth(end) };
}

/** Uses months and quarters in the middle of the period, and days at its ends. */
export function coverWithDays(from: number, to: number, isOpenEnded: boolean): SpanCover {
  const begins = Math.round(from / dayMs) * dayMs;
  const ends = (isOpenEnded ? Math.ceil : Math.round)(to / dayMs) * dayMs;
  const toDays = (a: number, b: number): SpanRange => [firstDay + a / dayMs, firstDay + b / dayMs];
  const first = monthOf(begins - 1) + 1;
  const end = monthOf(ends);
  const spans =
    first < end
      ? [toDays(begins, startOfMonth(first)), ...splitMonths(first, end), toDays(startOfMonth(end), ends)]
      : [toDays(begins, ends)];
  return { spans, begins, ends };
}
