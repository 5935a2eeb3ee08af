// Converts a report's days to the times between which the ledger is read.
import type { Period } from "../../domain/calendar.ts";
import type { SumsQuery } from "../../domain/reports/report.ts";
import { dayMs } from "../../domain/time-units.ts";
import { beginningOf, dayAt } from "../../runtime/days.ts";

export const toTimeRange = (
  { zone }: { readonly zone: string },
  { from, to }: Period,
): Pick<SumsQuery, "from" | "to"> => ({
  from: beginningOf(from, zone),
  // A day has at most 25 hours, so 36 hours after its start always falls in the next day.
  to: beginningOf(dayAt(beginningOf(to, zone) + dayMs * 1.5, zone), zone),
});
