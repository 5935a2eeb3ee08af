// Lists the periods that a reader can choose by the place's calendar, and names a period.
import {
  addDays,
  type Calendar,
  daysBetween,
  type Period,
  periodOn,
  schoolCalendar,
} from "#domain/calendar.ts";
import { dayMs } from "#domain/time-units.ts";
import { dateFormat } from "./format.ts";
import type { Language } from "./say.ts";

export { type Period, schoolCalendar } from "#domain/calendar.ts";
export { termKindOf } from "#domain/term-kind.ts";

const toTime = (day: string): number => daysBetween("1970-01-01", day) * dayMs;

/** Names a period, as in "1–9 Jan 2027". Thin spaces are widened, because not every font has them. */
export const formatPeriod = (language: Language, { from, to }: Period): string =>
  dateFormat(language, { dateStyle: "medium" }, "UTC")
    .formatRange(toTime(from), toTime(to))
    .replace(/[\u2009\u202f]/g, " ");

export type Preset = Period &
  (
    | { readonly name: "month" | "last-month" | "school-year" | "calendar-year" }
    | { readonly name: `term-${number}`; readonly term: number }
  );

/** Lists the periods that have begun. One that is not over ends today. */
export function listPeriodPresets(today: string, calendar = schoolCalendar): readonly Preset[] {
  const { from } = periodOn("year", today, calendar);
  const newYear = `${today.slice(0, 4)}-01-01`;
  const month = `${today.slice(0, 7)}-01`;
  const dayBefore = addDays(month, -1);
  return [
    { name: "month", from: month, to: today },
    { name: "last-month", from: `${dayBefore.slice(0, 7)}-01`, to: dayBefore },
    ...listTerms({ from, to: today }, calendar),
    { name: "school-year", from, to: today },
    ...(from === newYear ? [] : [{ name: "calendar-year", from: newYear, to: today } as const]),
  ];
}

function listTerms(year: Period, calendar: Calendar): Preset[] {
  const terms: Preset[] = [];
  for (let day = year.from; day <= year.to;) {
    const days = periodOn("term", day, calendar);
    const term = terms.length + 1;
    terms.push({ name: `term-${term}`, term, ...days, ...(days.to > year.to && { to: year.to }) });
    day = addDays(days.to, 1);
  }
  return terms;
}
