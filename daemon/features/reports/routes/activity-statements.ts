// The monthly statements of activities: what each has cost by paper and colour, with its jobs.
import { z } from "zod";
import { monthPattern } from "#domain/money/closed-month.ts";
import { reportFormats } from "#domain/reports/report.ts";
import { defineRoutes } from "#http/route.ts";
import { moneyOut, time } from "#http/schemas/shapes.ts";

const name = z.string().min(1).max(200);
const month = z
  .string()
  .regex(monthPattern)
  .exactOptional()
  .describe("Such as `2026-11`. By default this month.");
const sums = { pages: z.int(), amount: moneyOut };
const ownMoney = moneyOut.exactOptional().describe("The part that people paid from their own credit.");
const item = z
  .object({ label: z.string(), ...sums, price: moneyOut.exactOptional() })
  .meta({ id: "StatementItem" });
export type StatementItemView = z.output<typeof item>;

const entry = z.object({
  job: z.string().exactOptional(),
  isRefund: z.boolean(),
  at: time,
  document: z.string().describe("The title, or else the kind of job."),
  person: z.string().exactOptional(),
  movedFrom: z
    .string()
    .exactOptional()
    .describe("The code of the activity under which the job ended. Files omit it."),
  items: z.array(item),
  ownMoney,
});
export type ActivityEntryView = z.output<typeof entry>;

const statementView = z
  .object({
    month: z.string(),
    lines: z
      .array(item)
      .describe(
        "One for each paper, colour and price, rounded to whole coins. Empty if the activity was not used.",
      ),
    total: z.object(sums).describe("What the report of costs shows for the activity."),
    ownMoney,
    jobs: z.int(),
    entries: z.array(entry).describe("The latest jobs and refunds, newest first."),
    earlier: z
      .object({ n: z.int(), ...sums })
      .exactOptional()
      .describe("Sums up the entries that are left out."),
    ownMoneyNotes: z.array(z.string()),
    vatNotes: z.array(z.string()),
    notes: z.array(z.string()),
  })
  .meta({ id: "ActivityStatement" });
export type ActivityStatementView = z.output<typeof statementView>;

const fileQuery = z.strictObject({
  month,
  activity: name.exactOptional().describe("By default, every activity that was used."),
  search: z
    .string()
    .max(100)
    .exactOptional()
    .describe(
      "Keeps the closest matches: the client of this name, or else whole words, or else parts of words.",
    ),
  of: z
    .enum(["statements", "jobs"])
    .default("statements")
    .describe("What a CSV or XLSX file lists. A PDF has the statements with their jobs."),
  as: z.enum(reportFormats),
});
export type ActivityFileQuery = z.output<typeof fileQuery>;

export const activityStatementRoutes = defineRoutes("books", {
  "GET /api/v1/activities/{name}/statement": {
    summary: {
      en: "An activity's statement of a month, by paper and colour, with its jobs",
      fr: "Le relevé mensuel d'une activité, par papier et couleur, avec ses impressions",
    },
    permission: "reports.see",
    params: z.object({ name }),
    query: z.strictObject({ month }),
    answer: statementView,
  },
  "GET /api/v1/activity-statements/file": {
    summary: {
      en: "The activities' statements of a month, or their jobs: PDF, CSV or XLSX",
      fr: "Les relevés mensuels des activités, ou leurs impressions : PDF, CSV ou XLSX",
    },
    permission: "reports.see",
    query: fileQuery,
    answer: z.any(),
    file: true,
  },
});
