// Chooses the two periods of a comparison, so that like is compared with like.
import {
  addDays,
  addMonths,
  type Calendar,
  chosenSpans,
  daysBetween,
  firstDayOfSpan,
  type Period,
  shiftPeriod,
} from "../calendar.ts";

export interface ComparedPeriods {
  readonly now: Period;
  readonly before: Period;
}

/** Cuts a period that is still running at today. */
export const elapsedPartOf = ({ from, to }: Period, today: string): Period => ({
  from,
  to: from <= today && today < to ? today : to,
});

/** Counts the calendar months that a period touches. */
const countMonths = ({ from, to }: Period): number =>
  (Number(to.slice(0, 4)) - Number(from.slice(0, 4))) * 12 +
  Number(to.slice(5, 7)) -
  Number(from.slice(5, 7)) +
  1;

/**
 * Returns the period with which this one is compared. Terms differ in length and holidays, so more than a month of a
 * term or year is compared with the same days a year earlier. Other periods that begin on the 1st get the same days
 * of the preceding months: 1–15 March gives 1–15 February. All others get the same weekdays of the preceding weeks.
 */
export function previousPeriod(period: Period, calendar: Calendar): Period {
  const { from, to } = period;
  const beginsTermOrYear =
    from.endsWith("-01-01") || chosenSpans.some((span) => firstDayOfSpan(span, from, calendar) === from);
  if (beginsTermOrYear && to >= addMonths(from, 1)) {
    let years = 1;
    while (addMonths(to, -12 * years) >= from) years++;
    return shiftPeriod(period, -12 * years);
  }
  if (from.endsWith("-01")) return shiftPeriod(period, -countMonths(period));
  const days = 7 * Math.ceil((daysBetween(from, to) + 1) / 7);
  return { from: addDays(from, -days), to: addDays(to, -days) };
}

/** A month or year counts as fully recorded if the ledger's first job is at most this many days into it. */
const maxDaysBeforeFirstJob = 7;

/** Days before the ledger's first job are unknown, so nothing is compared with a period that has many of them. */
export const isRecorded = ({ from, to }: Period, firstJobDay: string | undefined): boolean =>
  firstJobDay !== undefined &&
  daysBetween(from, firstJobDay) <= Math.min(maxDaysBeforeFirstJob, daysBetween(from, to) / 4);
