// Computes calendar days in a site's time zone: the date of each, and when it starts.

import type { PlaceCalendar } from "#domain/boxes/place-calendar.ts";
import { dayMs } from "#domain/time-units.ts";
import { parseTimestamp } from "./clock.ts";

/** Daylight-saving changes are multiples of half an hour. */
const stepMs = 30 * 60_000;

export interface Day {
  /** Such as `2026-11-26`. */
  readonly day: string;
  /** Start of the day, in ms since 1970. */
  readonly from: number;
  /** Start of the next day, in ms since 1970. */
  readonly to: number;
}

/** The formatter of the last zone is kept, because making one takes a hundred times as long as using it. */
let kept: { readonly zone: string; readonly formatter: Intl.DateTimeFormat } | undefined;

function formatterOf(zone: string): Intl.DateTimeFormat {
  const style = { hourCycle: "h23", dateStyle: "short", timeStyle: "medium" } as const;
  if (kept?.zone !== zone)
    kept = { zone, formatter: new Intl.DateTimeFormat("en-CA", { timeZone: zone, ...style }) };
  return kept.formatter;
}

/** Returns the date, such as `2026-11-26`, of a time in ms since 1970. */
export const dayAt = (at: number, zone: string): string => formatDate(formatterOf(zone), at);

/** Returns the local wall-clock time at a moment, in ms since 1970 as if that time were UTC. */
export function wallTimeOf(at: number, zone: string): number {
  const formatter = formatterOf(zone);
  return parseTimestamp(formatDate(formatter, at)) + msSinceMidnight(formatter, at);
}

/** The reverse of {@link wallTimeOf}. A time that daylight saving skips or repeats is read as before the change. */
export function momentOf(wallTime: number, zone: string): number {
  const withOffsetAt = (at: number): number => wallTime - (wallTimeOf(at, zone) - at);
  const [before, after] = [withOffsetAt(wallTime - dayMs), withOffsetAt(wallTime + dayMs)];
  return [before, after].find((at) => wallTimeOf(at, zone) === wallTime) ?? before;
}

/**
 * Returns the start of a date such as `2026-11-26` in the given time zone, in ms since 1970. The search
 * starts from noon UTC on that date, which is at most one day off in any time zone.
 */
export function beginningOf(day: string, zone: string): number {
  const formatter = formatterOf(zone);
  const noon = parseTimestamp(`${day}T12:00:00Z`);
  const near = [noon - dayMs, noon, noon + dayMs].find((at) => formatDate(formatter, at) === day) ?? noon;
  return startOfDay(formatter, near);
}

/** Lists the last `count` days, oldest first and ending with today. */
export function lastDays(now: number, count: number, zone: string): Day[] {
  const formatter = formatterOf(zone);
  const days: Day[] = [];
  // A day has 23 to 25 hours, so 36 hours after midnight is always in the next day.
  let to = startOfDay(formatter, startOfDay(formatter, now) + dayMs * 1.5);
  while (days.length < count) {
    const from = startOfDay(formatter, to - 1);
    days.unshift({ day: formatDate(formatter, from), from, to });
    to = from;
  }
  return days;
}

const formatDate = (formatter: Intl.DateTimeFormat, at: number): string => formatter.format(at).slice(0, 10);

function startOfDay(formatter: Intl.DateTimeFormat, at: number): number {
  const day = formatDate(formatter, at);
  let start = at - msSinceMidnight(formatter, at);
  // If daylight saving changed since midnight, `start` is an hour off, so step to the real start of the day.
  while (formatDate(formatter, start) !== day) start += stepMs;
  while (formatDate(formatter, start - 1) === day) start -= stepMs;
  return start;
}

function msSinceMidnight(formatter: Intl.DateTimeFormat, at: number): number {
  const [hours = 0, minutes = 0, seconds = 0] = formatter
    .formatToParts(at)
    .filter(({ type }) => type === "hour" || type === "minute" || type === "second")
    .map(({ value }) => Number(value));
  return ((hours * 60 + minutes) * 60 + seconds) * 1000 + (at % 1000);
}

/**
 * Returns when a date began at the place, and in which zone. `boxZone` serves until it has recorded one.
 * A day that began before a change of zone keeps its beginning, so that nothing moves to another month.
 */
export function findDayStart(
  day: string,
  boxZone: string,
  { zone = boxZone, formerZones = [] }: PlaceCalendar,
): { readonly at: number; readonly zone: string } {
  let since = Number.NEGATIVE_INFINITY;
  for (const former of formerZones) {
    const at = Math.max(since, beginningOf(day, former.zone));
    if (at <= former.until) return { at, zone: former.zone };
    since = former.until;
  }
  return { at: Math.max(since, beginningOf(day, zone)), zone };
}

/**
 * Returns the moment at which a day ends. With daylight saving a day has 23 to 25 hours, so 36 hours after
 * midnight is always in the next day.
 */
export const endOfDay = (day: string, zone: string): number =>
  beginningOf(dayAt(beginningOf(day, zone) + 1.5 * dayMs, zone), zone);
