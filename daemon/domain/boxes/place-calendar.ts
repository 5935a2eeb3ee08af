// A place's calendar, opening hours and time zone, and how a change of them takes hold.
import {
  addDays,
  addMonths,
  type Calendar,
  type ChosenSpan,
  chosenSpans,
  dateAt,
  daysBetween,
  firstDayOfNextSpan,
  firstDayOfPreviousSpan,
  isDate,
  listStartsAround,
  type Period,
  periodOn,
  yearlyStartsOf,
} from "../calendar.ts";
import { type ClosedDays, isClosedOn } from "../closures.ts";
import { type Hours, isOpenAt } from "../limits/opening-hours.ts";
import { badInput, type Refusal } from "../refusal.ts";
import { type PlaceKind, placePresets } from "./place-kind.ts";

export interface SiteHours extends Hours {
  /** Absent for the place's own hours, which also hold at the sites that have none. */
  readonly site?: string;
}

export interface PlaceCalendar extends Calendar, ClosedDays {
  /** A place without hours is open day and night. */
  readonly hours?: readonly SiteHours[];
  /** Who may print and copy while the place is closed: everybody, which is the default, or these groups. */
  readonly whenClosed?: "everybody" | readonly string[];
  /** The IANA time zone of months and reports, and of the sites that have none. */
  readonly zone?: string;
  /** Oldest first; `until` is in ms since 1970. Absent as long as the zone was never changed. */
  readonly formerZones?: readonly { readonly zone: string; readonly until: number }[];
}

/** What is left out stays. */
export type CalendarChange = Partial<Omit<PlaceCalendar, "fixedStarts" | "zone" | "formerZones">>;

export interface CalendarRequest {
  readonly change: CalendarChange;
  /** The answer to the query `counted-spans`, which a decision cannot ask. */
  readonly counted: readonly ChosenSpan[];
}

export const maxTerms = 6;
export const maxClosures = 60;
/** No term or year is shorter, because each grants a whole quota and a whole refill. */
const minPeriodDays = 28;
/** How many periods before a change keep their days. Reports of earlier ones follow the present calendar. */
const keptPeriods = 12;

const [commonYear, leapYear] = [2001, 2004];
const isDayOfEveryYear = (day: string): boolean => isDate(`${commonYear}-${day}`);

const isClosure = ({ from, to }: Period): boolean =>
  [from, to].every((day) => isDate(`${leapYear}-${day}`)) || (isDate(from) && isDate(to) && from <= to);

export function validateCalendar({
  yearStarts,
  terms,
  closures = [],
  hours = [],
}: PlaceCalendar): Refusal | undefined {
  if (!isDayOfEveryYear(yearStarts)) return badInput("yearStarts", "yearly-day");
  if (terms.length === 0 || !terms.every(isDayOfEveryYear)) return badInput("terms", "yearly-day");
  const starts = listStartsAround("term", `${commonYear + 1}-01-01`, { yearStarts, terms });
  if (starts.slice(1).some((next, n) => daysBetween(starts[n] ?? next, next) < minPeriodDays))
    return badInput("terms", "short-term", { n: minPeriodDays });
  if (!closures.every(isClosure)) return badInput("closures", "closure");
  if (hours.some(({ from, to }) => from === to || from >= "24:00" || to > "24:00"))
    return badInput("hours", "hours");
  return undefined;
}

/**
 * Applies a change. A running term or year in which something was `counted` ends on the day that it promised, and
 * the new days hold from then on. The others change at once.
 */
export function changeCalendar(
  before: PlaceCalendar,
  change: CalendarChange,
  today: string,
  counted: readonly ChosenSpan[],
): PlaceCalendar {
  const { fixedStarts: former, ...after } = { ...before, ...change };
  const fixedStarts = { ...former };
  for (const span of chosenSpans) {
    const daysOf = (calendar: Calendar): string => yearlyStartsOf(span, calendar).toSorted().join();
    if (daysOf(before) === daysOf(after)) continue;
    fixedStarts[span] = counted.includes(span) ? fixStarts(span, before, after, today) : [];
  }
  return { ...after, terms: orderTerms(after), fixedStarts };
}

function fixStarts(span: ChosenSpan, before: Calendar, after: Calendar, today: string): string[] {
  const next = firstDayOfNextSpan(span, today, before);
  const starts = [next, firstDayOfNextSpan(span, addDays(next, minPeriodDays - 1), after)];
  for (let n = 0; n < keptPeriods; n++)
    starts.unshift(firstDayOfPreviousSpan(span, starts[0] ?? next, before));
  return starts;
}

/** Returns the next period if it only leads from a former calendar to this one, and so has other days than usual. */
export function findBridgingPeriod(span: ChosenSpan, today: string, calendar: Calendar): Period | undefined {
  const next = periodOn(span, firstDayOfNextSpan(span, today, calendar), calendar);
  const usual = periodOn(span, next.from, { ...calendar, fixedStarts: {} });
  return next.from === usual.from && next.to === usual.to ? undefined : next;
}

/** The first term is the one that begins with the year, or else the first that was named. */
function orderTerms({ yearStarts, terms }: Calendar): string[] {
  const sorted = terms.toSorted();
  const first = sorted.indexOf(terms.includes(yearStarts) ? yearStarts : (terms[0] ?? ""));
  return [...sorted.slice(first), ...sorted.slice(0, first)];
}

/** Returns a kind's calendar for a year that begins on another day. Its terms move along. */
export function presetCalendar(kind: PlaceKind, yearStarts: string): Pick<Calendar, "yearStarts" | "terms"> {
  const usual = placePresets[kind].calendar;
  const monthOf = (day: string): number => Number(day.slice(0, 2));
  const move = (day: string): string =>
    addMonths(`${commonYear}-${yearStarts}`, monthOf(day) - monthOf(usual.yearStarts)).slice(5);
  return { yearStarts, terms: usual.terms.map(move) };
}

export function hoursOfSite({ hours = [] }: PlaceCalendar, site: string | undefined): readonly SiteHours[] {
  const own = hours.filter((each) => each.site === site);
  return own.length > 0 ? own : hours.filter((each) => each.site === undefined);
}

export function isPlaceOpen(
  calendar: PlaceCalendar,
  site: string | undefined,
  at: number,
  zone: string,
): boolean {
  return (
    !isClosedOn(calendar, dateAt(at, zone)) && isOpenAt({ hours: hoursOfSite(calendar, site), zone }, at)
  );
}
