// Days and minutes by the clock of the site, whatever zone the browser is in.
import { defined } from "./defined.ts";
import { dayMs } from "./time-units.ts";

/**
 * Time in ms since 1970 of `2026-11-26` (its beginning) or `2026-11-26T14:30` by the clock of a zone (IANA; undefined: the browser's own).
 * A time that comes twice is the first; one that the clock leaves out is as long after the change. undefined: it is no time.
 */
export function momentIn(zone: string | undefined, local: string): number | undefined {
  const wall = Date.parse(`${local.includes("T") ? local : `${local}T00:00`}Z`);
  if (Number.isNaN(wall)) return undefined;
  const [before = 0, after = 0] = [wall - dayMs, wall + dayMs].map((at) => aheadOf(zone, at));
  const found = [wall - before, wall - after].filter((at) => at + aheadOf(zone, at) === wall);
  return found.length > 0 ? Math.min(...found) : wall - before;
}

/** Beginning of the following day there. */
export function dayAfter(zone: string | undefined, day: string): number | undefined {
  const at = Date.parse(`${day}T00:00Z`);
  return Number.isNaN(at) ? undefined : momentIn(zone, new Date(at + dayMs).toISOString().slice(0, 10));
}

/** Next Monday there, as `2026-11-30`; on a Monday the one a week later. */
export function nextMonday(zone: string | undefined, now: number): string {
  const today = new Date(now + aheadOf(zone, now));
  const days = (8 - today.getUTCDay()) % 7 || 7;
  return new Date(today.getTime() + days * dayMs).toISOString().slice(0, 10);
}

/** ms by which the zone's clock is ahead of UTC. */
function aheadOf(timeZone: string | undefined, at: number): number {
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

/** Wall clock of a zone as a `datetime-local` field has it: `2026-11-26T14:30`. */
export const wallClock = (zone: string | undefined, at: number): string =>
  new Date(at + aheadOf(zone, at)).toISOString().slice(0, 16);
