// Date and time helpers that work in the site's time zone, whatever the browser's is.
import { defined } from "../../daemon/words/defined.ts";
import { dayMs } from "./time-units.ts";

/**
 * Converts a local `2026-11-26` (midnight) or `2026-11-26T14:30` in an IANA zone (default: the browser's) to
 * ms since 1970; undefined if it is invalid. At a clock change, a repeated time gives its first occurrence
 * and a skipped time is moved forward by the gap.
 */
export function parseLocalTime(zone: string | undefined, local: string): number | undefined {
  const wall = Date.parse(`${local.includes("T") ? local : `${local}T00:00`}Z`);
  if (Number.isNaN(wall)) return undefined;
  const [offsetBefore = 0, offsetAfter = 0] = [wall - dayMs, wall + dayMs].map((at) => utcOffsetOf(zone, at));
  const candidates = [wall - offsetBefore, wall - offsetAfter].filter(
    (at) => at + utcOffsetOf(zone, at) === wall,
  );
  return candidates.length > 0 ? Math.min(...candidates) : wall - offsetBefore;
}

/** Returns the start of the day after `day` in the zone, in ms since 1970. */
export function startOfNextDay(zone: string | undefined, day: string): number | undefined {
  const at = Date.parse(`${day}T00:00Z`);
  return Number.isNaN(at) ? undefined : parseLocalTime(zone, new Date(at + dayMs).toISOString().slice(0, 10));
}

/** Returns the next Monday in the zone, as `2026-11-30`. On a Monday it is the one a week later. */
export function nextMonday(zone: string | undefined, now: number): string {
  const today = new Date(now + utcOffsetOf(zone, now));
  const days = (8 - today.getUTCDay()) % 7 || 7;
  return new Date(today.getTime() + days * dayMs).toISOString().slice(0, 10);
}

/** Returns the zone's offset from UTC at a given time, in ms. */
function utcOffsetOf(timeZone: string | undefined, at: number): number {
  const format = new Intl.DateTimeFormat("en-CA", {
    ...defined({ timeZone }),
    hourCycle: "h23",
    year: "numeric",
    month: "2-digit",
    day: "2-digit",
    hour: "2-digit",
    minute: "2-digit",
    second: "2-digit",
  });
  const parts = Object.fromEntries(format.formatToParts(at).map(({ type, value }) => [type, Number(value)]));
  const { year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0 } = parts;
  return Date.UTC(year, month - 1, day, hour, minute, second) - Math.floor(at / 1000) * 1000;
}

/** Formats a time in the zone as the value of a `datetime-local` field: `2026-11-26T14:30`. */
export const formatLocalTime = (zone: string | undefined, at: number): string =>
  new Date(at + utcOffsetOf(zone, at)).toISOString().slice(0, 16);
