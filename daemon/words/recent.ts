// Formats past times in relative terms. It is separate from format.ts so that the portal's and kiosk's first
// pages need not load it.

import { dayMs } from "#domain/time-units.ts";
import { dateFormat, formatDay, formatMoment, formatTime, formatWhen } from "./format.ts";
import { localeOf } from "./languages.ts";
import type { Language } from "./say.ts";

const agoFormats = new Map<Language, Intl.RelativeTimeFormat>();
function agoFormat(language: Language): Intl.RelativeTimeFormat {
  const formatter =
    agoFormats.get(language) ??
    new Intl.RelativeTimeFormat(localeOf(language), { numeric: "auto", style: "short" });
  agoFormats.set(language, formatter);
  return formatter;
}

/** Formats a past time, as in "il y a 3 min", "hier, 16:25", "lundi, 16:25" or "15 déc., 18:57". */
export function formatRecent(language: Language, at: number, now: number, zone?: string): string {
  const minutes = Math.floor((now - at) / 60_000);
  if (minutes < 0) return formatWhen(language, at, zone);
  if (minutes < 60)
    return minutes === 0
      ? agoFormat(language).format(0, "second")
      : agoFormat(language).format(-minutes, "minute");
  const dayOf = (time: number): string => formatDay(language, time, zone);
  const time = formatTime(language, at, zone);
  for (const days of [0, 1])
    if (dayOf(at) === dayOf(now - days * dayMs))
      return `${agoFormat(language).format(-days, "day")}, ${time}`;
  if (now - at < 6 * dayMs) return `${dateFormat(language, { weekday: "long" }, zone).format(at)}, ${time}`;
  return formatMoment(language, at, zone, now);
}
