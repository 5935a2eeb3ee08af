// Reports: the pages and money of a period, by department, user, printer, activity, group or kind.
import { z } from "zod";
import type { Permission } from "../../../domain/permissions.ts";
import { deviceReports, reportFormats, reportKeys, reportNames } from "../../../domain/report.ts";
import { defineRoutes, type PathParams } from "../../../http/route.ts";
import { alertCauses } from "../../../domain/alert.ts";
import { savedBys } from "../../../domain/saving.ts";

export type { ReportKey, ReportName } from "../../../domain/report.ts";

const params = z.object({ report: z.enum(reportNames) });
const name = z.string().max(200);
export const reportQuery = {
  /** First and last day, both included. Absent: what the report usually covers, such as this month up to today. */
  from: z.iso.date().exactOptional(),
  to: z.iso.date().exactOptional(),
  department: name.exactOptional(),
  /** Login. */
  user: name.exactOptional(),
  printer: name.exactOptional(),
  activity: name.exactOptional(),
  group: name.exactOptional(),
  /** Name of a box, for reports about printers and boxes. */
  box: name.exactOptional(),
  /** Alerts that are listed, by their cause. */
  cause: z.enum(alertCauses).exactOptional(),
  /** Fact by which jobs are put together, where the report lets its reader choose. */
  by: z.enum(reportKeys).exactOptional(),
  /** Limit of the rarely used printers: those with fewer pages are listed. */
  below: z.coerce.number().int().min(1).max(1_000_000_000).exactOptional(),
  /** Lines that are listed, those with the most pages; the others are summed up in one. Absent: all. */
  limit: z.coerce.number().int().min(1).max(1_000_000).exactOptional(),
  /** Last row of the ledger that counts: boxes that have it answer the same to the byte. */
  upTo: z.coerce.number().int().min(1).max(Number.MAX_SAFE_INTEGER).exactOptional(),
};

const row = z.object({
  /** Name by which its jobs are found; empty: those without one. */
  key: z.string(),
  /** Sum of what has no line of its own. */
  isRest: z.literal(true).exactOptional(),
  name: z.string(),
  values: z.array(z.number().nullable()),
});
const column = z.object({
  head: z.string(),
  kind: z.enum(["text", "count", "decimal", "percent", "money", "date", "time"]),
  /** Cause by which the jobs behind its figures saved something. */
  saved: z.enum(savedBys).exactOptional(),
  /** Cause of the alerts behind its figures. */
  cause: z.enum(alertCauses).exactOptional(),
});

export const reportView = z
  .object({
    title: z.string(),
    site: z.string(),
    from: z.iso.date(),
    to: z.iso.date(),
    /** Subject of each line. */
    by: z.enum([...reportKeys, "device", "alert", "transaction", "entry"]),
    /** Money in ten-thousandths of the unit, percentages as parts of 1, dates and times in ms since 1970. */
    columns: z.array(column),
    rows: z.array(row),
    /** Number of lines beyond the limit. */
    left: z.int().exactOptional(),
    total: row,
    /** Places of the values that the bars of a line stack. */
    bars: z.array(z.int()),
    /** Sentences below the table. */
    notes: z.array(z.string()),
    currency: z.string(),
    /** Last row of the ledger that it covers. */
    upTo: z.int(),
  })
  .meta({ id: "Report" });
export type ReportView = z.output<typeof reportView>;

/** Reports about printers and boxes hold no personal data, and have a permission of their own. */
const permissionOfReport = ({ report }: PathParams): Permission =>
  deviceReports.some((name) => name === report) ? "reports.devices" : "reports.see";

export const reportRoutes = defineRoutes({
  "GET /api/v1/reports/{report}": {
    summary: { en: "A report of a period", fr: "Un rapport sur une période" },
    subject: "books",
    who: "operator",
    permission: permissionOfReport,
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    query: z.strictObject(reportQuery),
    answer: reportView,
  },
  "GET /api/v1/reports/{report}/file": {
    summary: { en: "The same as a file: CSV, XLSX or PDF", fr: "Le même en fichier : CSV, XLSX ou PDF" },
    subject: "books",
    who: "operator",
    permission: permissionOfReport,
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    query: z.strictObject({ ...reportQuery, as: z.enum(reportFormats) }),
    answer: z.any(),
    file: true,
  },
});
