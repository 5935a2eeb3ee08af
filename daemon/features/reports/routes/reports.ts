// Reports: the pages and money of a period, by department, user, printer, activity, group or kind.
import { z } from "zod";
import type { Permission } from "#domain/access/role-permissions.ts";
import type { DeepReadonly } from "#domain/deep-readonly.ts";
import { alertCauses } from "#domain/reports/alert.ts";
import { deviceReports, reportFormats, reportKeys, reportNames } from "#domain/reports/report.ts";
import { savingFilters } from "#domain/reports/saving.ts";
import { defineRoutes, type PathParams } from "#http/route.ts";

export type { ReportName } from "#domain/reports/report.ts";

const params = z.object({ report: z.enum(reportNames) });
const name = z.string().max(200);
export const reportQuery = {
  from: z.iso
    .date()
    .exactOptional()
    .describe(
      "First and last day, inclusive. If absent, the report's default period applies, such as this month up to today.",
    ),
  to: z.iso.date().exactOptional(),
  site: name
    .exactOptional()
    .describe(
      "Covers what this site's administrator sees: its people, wherever they printed, and its tills and devices.",
    ),
  department: name.exactOptional(),
  user: name.exactOptional().describe("Login of the user to report on."),
  printer: name.exactOptional(),
  activity: name.exactOptional(),
  group: name.exactOptional(),
  box: name.exactOptional().describe("Name of a box, for reports about printers and boxes."),
  cause: z.enum(alertCauses).exactOptional().describe("Lists only the alerts with this cause."),
  by: z
    .enum(reportKeys)
    .exactOptional()
    .describe("What to group the jobs by, in reports that offer a choice."),
  below: z.coerce
    .number()
    .int()
    .min(1)
    .max(1_000_000_000)
    .exactOptional()
    .describe("Threshold for the report of rarely used printers: printers with fewer pages are listed."),
  limit: z.coerce
    .number()
    .int()
    .min(1)
    .max(1_000_000)
    .exactOptional()
    .describe(
      "Maximum number of rows. The rows with the most pages are listed and the rest are summed up in one row. If absent, all are listed.",
    ),
  upTo: z.coerce
    .number()
    .int()
    .min(1)
    .max(Number.MAX_SAFE_INTEGER)
    .exactOptional()
    .describe(
      "The number of the last ledger row to include. Every box whose ledger has reached that row returns an identical report.",
    ),
};

const row = z.object({
  key: z
    .string()
    .describe(
      "The value that this row groups jobs by, such as a login. Empty for jobs that have no such value.",
    ),
  // The jobs of such a row cannot be listed.
  isRest: z
    .literal(true)
    .exactOptional()
    .describe("Marks the row that sums up everything not listed separately."),
  name: z.string(),
  // `null` is an empty cell.
  values: z.array(z.number().nullable()).describe("The figures, in the order of their `columns`."),
  texts: z
    .array(z.string())
    .exactOptional()
    .describe("The cells of the text columns that follow the values."),
  runsOut: z.iso
    .date()
    .exactOptional()
    .describe("The day when the row's budget will run out at its current rate. Only the cost report has it."),
});

const measures = z
  .object({ cost: z.int(), pages: z.int(), saved: z.int(), savedSheets: z.int() })
  .describe(
    "`cost` is what was charged plus offered pages at list price, less refunds. It and `saved` are in ten-thousandths of the currency unit.",
  );
export type Measures = z.output<typeof measures>;
const compared = z
  .object({ now: measures, before: measures.exactOptional() })
  .describe("`before` covers the same days one year earlier, and is absent if the ledger began later.");
const days = z.object({ from: z.iso.date(), to: z.iso.date() });
export const comparedDays = z
  .object({ now: days, before: days })
  .describe("The two periods that are compared. One that is still running ends today.");
const trend = z.object({
  days: comparedDays,
  period: compared,
  year: compared
    .extend({ from: z.iso.date(), to: z.iso.date(), forecast: measures.exactOptional() })
    .describe("The school or calendar year in which the period ends, up to today."),
  months: z.array(
    z.object({
      month: z.string(),
      finished: measures.exactOptional(),
      soFar: measures.exactOptional().describe("The current month's totals so far."),
      before: measures.exactOptional(),
      forecast: measures.exactOptional(),
    }),
  ),
});
export type CostTrend = DeepReadonly<z.output<typeof trend>>;

const column = z.object({
  head: z.string(),
  key: z
    .string()
    .exactOptional()
    .describe("Names a column of figures in any language. Only the reports on jobs and costs have it."),
  kind: z.enum(["text", "count", "decimal", "percent", "money", "date", "time"]),
  saved: z
    .enum(savingFilters)
    .exactOptional()
    .describe(
      "For a column of savings: the kind of saving that it counts, such as printing in black instead of colour, or two-sided.",
    ),
  cause: z
    .enum(alertCauses)
    .exactOptional()
    .describe("For a column of alerts: the cause of the alerts that it counts."),
});

const reportView = z
  .object({
    title: z.string(),
    site: z.string(),
    from: z.iso.date().describe("First and last day, inclusive."),
    to: z.iso.date(),
    by: z
      .enum([...reportKeys, "device", "alert", "meter", "transaction", "entry", "payment", "size"])
      .describe("What each row stands for."),
    columns: z
      .array(column)
      .describe(
        "The columns. Money is in ten-thousandths of the currency unit, percentages are fractions of 1, and dates and times are in ms since 1970.",
      ),
    rows: z.array(row),
    // They are summed into a single row.
    left: z.int().exactOptional().describe("Number of rows left out because of `limit`."),
    total: row,
    bars: z.array(z.int()).describe("Indexes of the values that are stacked in each row's bar chart."),
    notes: z.array(z.string()).describe("Sentences below the table."),
    comparison: z
      .string()
      .exactOptional()
      .describe("Names both periods, in a report that compares two. It is also the first of `notes`."),
    zone: z.string().describe("The time zone of its days."),
    currency: z.string(),
    upTo: z.int().describe("The number of the last ledger row that the report covers."),
    trend: trend.exactOptional().describe("Only the cost report has a trend."),
  })
  .meta({ id: "Report" });
export type ReportView = z.output<typeof reportView>;

/** Reports about printers and boxes hold no personal data, and have a permission of their own. */
const permissionOfReport = ({ report }: PathParams): Permission =>
  deviceReports.some((name) => name === report) ? "reports.devices" : "reports.see";

export const reportRoutes = defineRoutes("books", {
  "GET /api/v1/reports/{report}": {
    summary: { en: "A report of a period", fr: "Un rapport sur une période" },
    permission: permissionOfReport,
    params,
    query: z.strictObject(reportQuery),
    answer: reportView,
  },
  "GET /api/v1/reports/{report}/file": {
    summary: { en: "A report as a file: CSV, XLSX or PDF", fr: "Un rapport en fichier : CSV, XLSX ou PDF" },
    permission: permissionOfReport,
    params,
    query: z.strictObject({ ...reportQuery, as: z.enum(reportFormats) }),
    answer: z.any(),
    file: true,
  },
});
