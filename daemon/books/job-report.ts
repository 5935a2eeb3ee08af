// What the table `job_report` repeats of a job's row, by column.
import { budgetOwnerOf } from "#domain/limits/purse.ts";
import type { JobReport, JobRow } from "#domain/money/ledger.ts";

export const toReportLine = (
  row: JobRow,
  { visit, department, groups, format, source, sides, twoSided, saved = {} }: JobReport,
): Record<string, string | number | null> => ({
  at: row.at,
  user: (visit ? undefined : row.user) ?? null,
  printer: row.printer ?? null,
  department: department ?? null,
  activity: row.activity ?? null,
  format: format ?? null,
  source: source ?? null,
  mono: row.impressions - row.impressionsColor,
  color: row.impressionsColor,
  sheets: row.sheets,
  two_sided: twoSided,
  // Reports replace this by the legs. An earlier release still reads it after a rollback.
  charged: row.charged,
  saved: JSON.stringify(saved),
  groups: JSON.stringify(groups),
  sizes: JSON.stringify(sides),
  service: row.service ?? null,
  budgets: budgetOwnerOf(row.purse) ? row.charged : 0,
  establishment: (row.purse === "establishment" ? (row.price ?? 0) : 0) + (row.offered?.amount ?? 0),
});
