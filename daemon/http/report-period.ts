// Converts a report's days to the times between which the ledger is read.
import type { Core } from "#core.ts";
import { addDays, firstDayOfSpan, type Period, type Span } from "#domain/calendar.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import type { SumsQuery } from "#domain/reports/report.ts";
import { findDayStart } from "#runtime/days.ts";

/** Clients say “no end” with the last date that can be written. */
const dayAfter = (day: string): string => (day < "9999-12-31" ? addDays(day, 1) : day);

/** Fills in the days that a reader left out: the period ends today, and begins with the span of its last day. */
export function completePeriod(
  { accounting }: Pick<Core, "accounting">,
  days: Partial<Period>,
  span: Span,
  today: string,
): Period | Refusal {
  const { to = today, from = firstDayOfSpan(span, to, accounting.query({ name: "calendar" })) } = days;
  return from > to ? badInput("to", "period") : { from, to };
}

export function toTimeRange(
  { accounting, zone }: Pick<Core, "accounting" | "zone">,
  { from, to }: Period,
): Pick<SumsQuery, "from" | "to"> {
  const calendar = accounting.query({ name: "calendar" });
  return { from: findDayStart(from, zone, calendar).at, to: findDayStart(dayAfter(to), zone, calendar).at };
}

/** Returns the time zone in which a report's period ends. */
export const zoneOfReport = ({ accounting, zone }: Core, { to }: Period): string =>
  findDayStart(dayAfter(to), zone, accounting.query({ name: "calendar" })).zone;
