// Local opening hours, for printers and for print rules. Pure: the current time is always passed in.
import { minuteMs } from "../time-units.ts";

/** A daily time range on some days of the week. It may cross midnight, as in `22:00` to `07:00`. */
export interface Hours {
  readonly from: string;
  readonly to: string;
  /**
   * Weekdays from 1 (Monday) to 7 (Sunday); every day if absent. A range that crosses midnight belongs to the
   * day on which it starts.
   */
  readonly days?: readonly number[];
}

/** Writes a range as an audit row holds it: `1+2+5 07:00-19:00`. */
export const toHoursText = ({ days = [], from, to }: Hours): string =>
  `${days.join("+")} ${from}-${to}`.trim();

export interface LocalTime {
  /** 1 is Monday. */
  readonly day: number;
  /** Time of day, such as `07:05`. */
  readonly time: string;
}

const weekdays = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
const formats = new Map<string, Intl.DateTimeFormat>();
/** Caches the last local time, because pricing a list of jobs needs it for every job at every printer. */
let last: { readonly second: number; readonly zone: string; readonly local: LocalTime } | undefined;

/** Weekday (1 is Monday) and time of day, as HH:MM, of a moment in a time zone. */
export function toLocalTime(at: number, zone: string): LocalTime {
  const second = Math.floor(at / 1000);
  if (last?.second !== second || last.zone !== zone)
    last = { second, zone, local: formatLocalTime(at, zone) };
  return last.local;
}

function formatLocalTime(at: number, zone: string): LocalTime {
  const options = {
    timeZone: zone,
    weekday: "short",
    hour: "2-digit",
    minute: "2-digit",
    hourCycle: "h23",
  } as const;
  const format = formats.get(zone) ?? new Intl.DateTimeFormat("en-GB", options);
  formats.set(zone, format);
  const parts = Object.fromEntries(format.formatToParts(at).map(({ type, value }) => [type, value]));
  return { day: weekdays.indexOf(parts["weekday"] ?? "") + 1, time: `${parts["hour"]}:${parts["minute"]}` };
}

export const timePattern = /^([01]\d|2[0-4]):[0-5]\d$/;

/**
 * Says whether a local time is within these hours. Hours that pass midnight belong to the day on which they
 * begin.
 */
export function isWithinHours({ from, to, days }: Hours, { day, time }: LocalTime): boolean {
  const isOn = (each: number): boolean => days === undefined || days.includes(each);
  if (from < to) return isOn(day) && time >= from && time < to;
  return (isOn(day) && time >= from) || (isOn(day === 1 ? 7 : day - 1) && time < to);
}

/** Returns the most recent moment at which the local time was `at` (HH:MM), in ms since 1970. */
export function findLastOccurrence(at: string, now: number, zone: string): number {
  const minutesOf = (time: string): number => Number(time.slice(0, 2)) * 60 + Number(time.slice(3));
  const minutes = minutesOf(toLocalTime(now, zone).time) - minutesOf(at);
  return now - (now % minuteMs) - (minutes < 0 ? minutes + 24 * 60 : minutes) * minuteMs;
}

/** What has no hours is always open. */
export const isOpenAt = (
  { hours, zone }: { readonly hours: readonly Hours[]; readonly zone: string },
  at: number,
): boolean => hours.length === 0 || hours.some((each) => isWithinHours(each, toLocalTime(at, zone)));
