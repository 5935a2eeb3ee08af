// Puts a place's calendar and opening hours into words, for the pages and the command line.
import {
  changeCalendar,
  findBridgingPeriod,
  type PlaceCalendar,
  validateCalendar,
} from "#domain/boxes/place-calendar.ts";
import {
  addDays,
  type Calendar,
  type ChosenSpan,
  chosenSpans,
  daysBetween,
  type Period,
  periodOn,
} from "#domain/calendar.ts";
import { assumesSummer, isYearly, withAssumedSummer } from "#domain/closures.ts";
import { termKindOf } from "#domain/term-kind.ts";
import { dateFormat } from "./format.ts";
import { toTime } from "./printing/opening-hours.ts";
import { type Language, say } from "./say.ts";

export {
  maxClosures,
  maxTerms,
  presetCalendar,
} from "#domain/boxes/place-calendar.ts";
export {
  addDays,
  type Calendar,
  dateAt,
  type Period,
  periodOn,
  schoolCalendar,
  splitByMonth,
} from "#domain/calendar.ts";
export { holidayRegions, isClosedOn, isYearly, withAssumedSummer } from "#domain/closures.ts";
export { termKindOf } from "#domain/term-kind.ts";
export {
  formatHoursOn,
  formatTimeOfDay,
  formatWeekday,
  hoursOfSite,
  isPlaceOpen,
  isWithinHours,
  listHoursOn,
  toLocalTime,
  weekdays,
} from "./printing/opening-hours.ts";

/** Names a date, or a day of every year that is given as MM-DD. */
export function formatCalendarDay(language: Language, day: string): string {
  const hasYear = day.length > "MM-DD".length;
  const format = dateFormat(
    language,
    { day: "numeric", month: "long", ...(hasYear && { year: "numeric" }) },
    "UTC",
  );
  const text = format.format(toTime(hasYear ? day : `2004-${day}`));
  return language === "fr" ? text.replace(/^1 /, "1er ") : text;
}

const formatDays = (language: Language, { from, to }: Period): string =>
  from === to
    ? formatCalendarDay(language, from)
    : say(language, "calendar.days", {
        from: formatCalendarDay(language, from),
        to: formatCalendarDay(language, to),
      });

const describeBridge = (language: Language, span: ChosenSpan, period: Period): string =>
  say(language, `calendar.bridge.${span}`, {
    days: formatDays(language, period),
    length: daysBetween(period.from, period.to) + 1,
  });

/** Names the periods of unusual length that a change would create where quotas or budgets already count. */
export function describeBridges(
  language: Language,
  saved: Calendar,
  change: Calendar,
  today: string,
): string[] {
  if (validateCalendar(change)) return [];
  const changed = changeCalendar(saved, change, today, chosenSpans);
  return chosenSpans.flatMap((span) => {
    const bridge = findBridgingPeriod(span, today, changed);
    return bridge ? [describeBridge(language, span, bridge)] : [];
  });
}

/** Returns a label and a text for each part of the calendar. */
export function describeCalendar(language: Language, calendar: PlaceCalendar, today: string) {
  const { yearStarts, terms, holidays = "none" } = calendar;
  const withPending = (span: ChosenSpan, text: string): string => {
    const { to } = periodOn(span, today, calendar);
    const isRegular = to === periodOn(span, today, { yearStarts, terms }).to;
    const bridge = findBridgingPeriod(span, today, calendar);
    if (isRegular && !bridge) return text;
    const pending = say(language, "calendar.pending", { text, day: formatCalendarDay(language, to) });
    return bridge ? `${pending} ${describeBridge(language, span, bridge)}` : pending;
  };
  const year = formatDays(language, { from: yearStarts, to: addDays(`2001-${yearStarts}`, -1).slice(5) });
  const closures = (withAssumedSummer(calendar).closures ?? [])
    .filter((closure) => isYearly(closure) || closure.to >= today)
    .map((closure) => formatDays(language, closure))
    .join(" · ");
  return [
    { part: "year", label: say(language, "calendar.year"), text: withPending("year", year) },
    {
      part: "terms",
      label: say(language, `calendar.terms.${termKindOf(calendar)}`),
      text: withPending("term", terms.map((day) => formatCalendarDay(language, day)).join(" · ")),
    },
    {
      part: "holidays",
      label: say(language, "calendar.holidays"),
      text: say(language, `calendar.holidays.${holidays}`),
    },
    {
      part: "closures",
      label: say(language, "calendar.closures"),
      text: assumesSummer(calendar)
        ? say(language, "calendar.closures.assumed", { closures })
        : closures || say(language, "calendar.closures.none"),
    },
  ] as const;
}
