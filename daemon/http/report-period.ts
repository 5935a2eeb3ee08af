// Converts a report's days to the times between which the ledger is read.
import type { Core } from "#core.ts";
import { addDays, type Period } from "#domain/calendar.ts";
import type { SumsQuery } from "#domain/reports/report.ts";
import { findDayStart } from "#runtime/days.ts";

/** Clients say “no end” with the last date that can be written. */
const dayAfter = (day: string): string => (day < "9999-12-31" ? addDays(day, 1) : day);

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
