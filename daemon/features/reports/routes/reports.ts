// Reports: the pages and money of a period, by department, user, printer, activity, group or kind.
import { z } from "zod";
import type { Permission } from "#domain/access/role-permissions.ts";
import { alertCauses } from "#domain/reports/alert.ts";
import { deviceReports, reportFormats, reportKeys, reportNames } from "#domain/reports/report.ts";
import { savingFilters } from "#domain/reports/saving.ts";
import { defineRoutes, type PathParams } from "#http/route.ts";

export type { ReportName } from "#domain/reports/report.ts";

const params = z.object({ report: z.enum(reportNames) });
const name = z.string().max(200);
export const reportQuery = {
  /**
   * First and last day, inclusive. If absent, the report's default period applies, such as this month up to
   * today.
   */
  from: z.iso.date().exactOptional(),
  to: z.iso.date().exactOptional(),
  department: name.exactOptional(),
  /** Login of the user to report on. */
  user: name.exactOptional(),
  printer: name.exactOptional(),
  activity: name.exactOptional(),
  group: name.exactOptional(),
  /** Name of a box, for reports about printers and boxes. */
  box: name.exactOptional(),
  /** Lists only the alerts with this cause. */
  cause: z.enum(alertCauses).exactOptional(),
  /** What to group the jobs by, in reports that offer a choice. */
  by: z.enum(reportKeys).exactOptional(),
  /** Threshold for the report of rarely used printers: printers with fewer pages are listed. */
  below: z.coerce.number().int().min(1).max(1_000_000_000).exactOptional(),
  /**
   * Maximum number of rows. The rows with the most pages are listed and the rest are summed up in one row. If
   * absent, all are listed.
   */
  limit: z.coerce.number().int().min(1).max(1_000_000).exactOptional(),
  /**
   * The number of the last ledger row to include. Every box whose ledger has reached that row returns an
   * identical report.
   */
  upTo: z.coerce.number().int().min(1).max(Number.MAX_SAFE_INTEGER).exactOptional(),
};

const row = z.object({
  /** The value that this row groups jobs by, such as a login. Empty for jobs that have no such value. */
  key: z.string(),
  /** Marks the row that sums up everything not listed separately. */
  isRest: z.literal(true).exactOptional(),
  name: z.string(),
  values: z.array(z.number().nullable()),
  /** The cells of the text columns that follow the values. */
  texts: z.array(z.string()).exactOptional(),
  /** The day when the row's budget will run out at its current rate. Only the cost report has it. */
  runsOut: z.iso.date().exactOptional(),
});

/** `cost` is what was charged plus offered pages at list price, less refunds. */
const measures = z.object({ cost: z.int(), pages: z.int(), saved: z.int(), savedSheets: z.int() });
export type Measures = z.output<typeof measures>;
/** `before` covers the same days one year earlier, and is absent if the ledger began later. */
const compared = z.object({ now: measures, before: measures.exactOptional() });
const trend = z.object({
  period: compared,
  /** The school or calendar year in which the period ends, up to today. */
  year: compared.extend({ from: z.iso.date(), to: z.iso.date(), forecast: measures.exactOptional() }),
  months: z.array(
    z.object({
      month: z.string(),
      finished: measures.exactOptional(),
      /** The current month's totals so far. */
      soFar: measures.exactOptional(),
      before: measures.exactOptional(),
      forecast: measures.exactOptional(),
    }),
  ),
});
export type CostTrend = z.output<typeof trend>;

const column = z.object({
  head: z.string(),
  /** Names a column of figures in any language. Only the reports on jobs and costs have it. */
  key: z.string().exactOptional(),
  kind: z.enum(["text", "count", "decimal", "percent", "money", "date", "time"]),
  /**
   * For a column of savings: the kind of saving that it counts, such as printing in black instead of colour,
   * or two-sided.
   */
  saved: z.enum(savingFilters).exactOptional(),
  /** For a column of alerts: the cause of the alerts that it counts. */
  cause: z.enum(alertCauses).exactOptional(),
});

export const reportView = z
  .object({
    title: z.string(),
    site: z.string(),
    from: z.iso.date(),
    to: z.iso.date(),
    /** What each row stands for. */
    by: z.enum([...reportKeys, "device", "alert", "meter", "transaction", "entry", "payment"]),
    /**
     * The columns. Money is in ten-thousandths of the currency unit, percentages are fractions of 1, and
     * dates and times are in ms since 1970.
     */
    columns: z.array(column),
    rows: z.array(row),
    /** Number of rows left out because of `limit`. */
    left: z.int().exactOptional(),
    total: row,
    /** Indexes of the values that are stacked in each row's bar chart. */
    bars: z.array(z.int()),
    /** Sentences below the table. */
    notes: z.array(z.string()),
    /** The time zone of its days. */
    zone: z.string(),
    currency: z.string(),
    /** The number of the last ledger row that the report covers. */
    upTo: z.int(),
    /** Only the cost report has a trend. */
    trend: trend.exactOptional(),
  })
  .meta({ id: "Report" });
export type ReportView = z.output<typeof reportView>;

/** Reports about printers and boxes hold no personal data, and have a permission of their own. */
const permissionOfReport = ({ report }: PathParams): Permission =>
  deviceReports.some((name) => name === report) ? "reports.devices" : "reports.see";

export const reportRoutes = defineRoutes("books", {
  "GET /api/v1/reports/{report}": {
    summary: { en: "A report of a period", fr: "Un rapport sur une période" },
    who: "operator",
    permission: permissionOfReport,
    params,
    query: z.strictObject(reportQuery),
    answer: reportView,
  },
  "GET /api/v1/reports/{report}/file": {
    summary: { en: "A report as a file: CSV, XLSX or PDF", fr: "Un rapport en fichier : CSV, XLSX ou PDF" },
    who: "operator",
    permission: permissionOfReport,
    params,
    query: z.strictObject({ ...reportQuery, as: z.enum(reportFormats) }),
    answer: z.any(),
    file: true,
  },
});
