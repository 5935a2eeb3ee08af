// Days of a site, by its own clock: beginning and name of each.
import { momentOf } from "./clock.ts";
import { dayMs } from "../domain/time-units.ts";

/** Clocks are put forward and back by whole halves of an hour. */
const stepMs = 30 * 60_000;

export interface Day {
  /** Such as `2026-11-26`. */
  readonly day: string;
  /** ms since 1970. */
  readonly from: number;
  /** The beginning of the next. */
  readonly to: number;
}

const clockOf = (zone: string): Intl.DateTimeFormat =>
  new Intl.DateTimeFormat("en-CA", {
    timeZone: zone,
    hourCycle: "h23",
    dateStyle: "short",
    timeStyle: "medium",
  });

/** Day of a moment in ms since 1970, such as `2026-11-26`. */
export const dayAt = (at: number, zone: string): string => dayOf(clockOf(zone), at);

/** The site's clock at a moment, in ms since 1970 as if it were that of Greenwich. */
export function wallTimeOf(at: number, zone: string): number {
  const clock = clockOf(zone);
  return momentOf(dayOf(clock, at)) + sinceMidnight(clock, at);
}

/** Beginning of a day written like that, in ms since 1970: its noon in Greenwich is in it, or in one beside it. */
export function beginningOf(day: string, zone: string): number {
  const clock = clockOf(zone);
  const noon = momentOf(`${day}T12:00:00Z`);
  const near = [noon - dayMs, noon, noon + dayMs].find((at) => dayOf(clock, at) === day) ?? noon;
  return beginning(clock, near);
}

/** The last days, oldest first, today last. */
export function lastDays(now: number, count: number, zone: string): Day[] {
  const clock = clockOf(zone);
  const days: Day[] = [];
  // No day is longer than 25 hours, none shorter than 23: a day and a half after midnight is the next one.
  let to = beginning(clock, beginning(clock, now) + dayMs * 1.5);
  while (days.length < count) {
    const from = beginning(clock, to - 1);
    days.unshift({ day: dayOf(clock, from), from, to });
    to = from;
  }
  return days;
}

const dayOf = (clock: Intl.DateTimeFormat, at: number): string => clock.format(at).slice(0, 10);

function beginning(clock: Intl.DateTimeFormat, at: number): number {
  const day = dayOf(clock, at);
  let start = at - sinceMidnight(clock, at);
  // After a change of the clock since midnight, this is an hour off.
  while (dayOf(clock, start) !== day) start += stepMs;
  while (dayOf(clock, start - 1) === day) start -= stepMs;
  return start;
}

function sinceMidnight(clock: Intl.DateTimeFormat, at: number): number {
  const [hours = 0, minutes = 0, seconds = 0] = clock
    .formatToParts(at)
    .filter(({ type }) => type === "hour" || type === "minute" || type === "second")
    .map(({ value }) => Number(value));
  return ((hours * 60 + minutes) * 60 + seconds) * 1000 + (at % 1000);
}
