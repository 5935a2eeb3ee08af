// Reads the earlier period of a comparison, if the ledger has it.
import type { Core } from "#core.ts";
import { dateAt, type Period } from "#domain/calendar.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { elapsedPartOf, isRecorded, previousPeriod } from "#domain/reports/comparison.ts";
import type { ReportResult, SumsQuery } from "#domain/reports/report.ts";
import { toTimeRange } from "#http/report-period.ts";
import { describeComparison } from "#words/money/costs.ts";
import type { TableParts } from "./table.ts";

export async function isInLedger(
  { books, zone }: Pick<Core, "books" | "zone">,
  period: Period,
): Promise<boolean> {
  const { firstJobAt } = await books.periodSums({ periods: [] });
  return firstJobAt !== undefined && isRecorded(period, dateAt(firstJobAt, zone));
}

/** Runs a report's query on the period before, and names both periods. */
export async function readPreviousPeriod(
  core: Core,
  { period, language }: TableParts,
  query: SumsQuery,
): Promise<{ readonly comparison: string; readonly before?: ReportResult } | Refusal> {
  const now = elapsedPartOf(period, dateAt(core.clock.now(), core.zone));
  // The earlier period needs dates with years of four digits too.
  if (now.from < "1970" || now.to > "2900") return refuse("bad-input", { field: "from" });
  const days = { now, before: previousPeriod(now, core.accounting.query({ name: "calendar" })) };
  const isKnown = await isInLedger(core, days.before);
  return {
    comparison: describeComparison(language, days, isKnown),
    ...(isKnown && { before: await core.books.report({ ...query, ...toTimeRange(core, days.before) }) }),
  };
}
