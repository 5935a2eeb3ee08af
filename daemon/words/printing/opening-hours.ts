// Puts opening hours into words. Visitors read these, so they stand apart from the console's calendar.
import { daysBetween } from "#domain/calendar.ts";
import type { Hours } from "#domain/limits/opening-hours.ts";
import { dayMs } from "#domain/time-units.ts";
import { dateFormat } from "../format.ts";
import { type Language, say } from "../say.ts";

export { hoursOfSite, isPlaceOpen } from "#domain/boxes/place-calendar.ts";
export { isWithinHours, toLocalTime } from "#domain/limits/opening-hours.ts";

export const weekdays = [1, 2, 3, 4, 5, 6, 7] as const;

export const toTime = (date: string): number => daysBetween("1970-01-01", date) * dayMs;

/** Names a day of the week, from 1 for Monday. The year 2001 began on one. */
export const formatWeekday = (language: Language, day: number, weekday: "short" | "long"): string =>
  dateFormat(language, { weekday }, "UTC").format(toTime(`2001-01-0${day}`));

export function formatTimeOfDay(language: Language, time: string): string {
  const short = time.replace(/^0(?=\d)/, "");
  return language === "fr" ? short.replace(":00", "\u00a0h").replace(":", "\u00a0h\u00a0") : short;
}

export const listHoursOn = <Range extends Hours>(hours: readonly Range[], day: number): Range[] =>
  hours.filter(({ days }) => days?.includes(day) ?? true).sort((a, b) => a.from.localeCompare(b.from));

export const formatHoursOn = (language: Language, hours: readonly Hours[], day: number): string =>
  listHoursOn(hours, day)
    .map(({ from, to }) => `${formatTimeOfDay(language, from)} – ${formatTimeOfDay(language, to)}`)
    .join(", ") || say(language, "calendar.closed");
