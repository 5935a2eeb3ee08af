// API routes for a user's own history: ended jobs, account statement and usage totals.
import { z } from "zod";
import type { RowId } from "#domain/ids.ts";
import { statementRow } from "#features/credit/routes.ts";
import { defineRoutes } from "#http/route.ts";
import { priceBreakdownFields, priceLine } from "#http/schemas/price-line.ts";
import { count, jobId, moneyOut, optionalFlag, queryBoolean, text, time } from "#http/schemas/shapes.ts";
import { jobView } from "./jobs.ts";

const myEndedJob = jobView
  .extend({
    ...priceBreakdownFields,
    activityLabel: z
      .string()
      .exactOptional()
      .describe("The code and name of the activity that it counts for."),
    ordered: z
      .object({ number: z.int().exactOptional(), copies: z.int() })
      .exactOptional()
      .describe("Set if the print room made it."),
    receipt: z.string().exactOptional(),
    refundablePages: z.int().exactOptional(),
    kept: optionalFlag.describe(
      "Set while its document is kept, so that `POST /api/v1/me/jobs/{job}/keep` makes it wait again.",
    ),
    givenBack: moneyOut.exactOptional().describe("What an operator has refunded since."),
  })
  .describe(
    "`receipt` is the id of the job's charge, if any. `refundablePages` is the number of pages for which a refund can be requested.",
  )
  .meta({ id: "MyEndedJob" });
export type MyEndedJobView = z.output<typeof myEndedJob>;

const myStatementRow = statementRow.extend({ lines: z.array(priceLine) }).meta({ id: "MyStatementRow" });
export type MyStatementRow = z.output<typeof myStatementRow>;

const serviceShare = z.object({ impressions: z.int(), percent: z.int() });

export const myHistoryRoutes = defineRoutes("me", {
  "GET /api/v1/me/history": {
    summary: {
      en: "My finished jobs, newest first. `before`: the last item of the previous page",
      fr: "Mes impressions terminées, les plus récentes d'abord. `before` : le dernier élément de la page précédente",
    },
    who: "person",
    query: z.strictObject({
      search: text.exactOptional(),
      printed: queryBoolean.exactOptional(),
      before: jobId.exactOptional(),
      limit: count(200).default(50),
    }),
    answer: z.object({ jobs: z.array(myEndedJob), total: z.int() }),
  },
  "GET /api/v1/me/statement": {
    summary: {
      en: "My account statement, newest first. `before`: the last item of the previous page",
      fr: "Mon relevé de compte, du plus récent au plus ancien. `before` : le dernier élément de la page précédente",
    },
    who: "person",
    query: z.strictObject({
      before: z
        .string()
        .max(256)
        .transform((id) => id as RowId)
        .exactOptional(),
      limit: count(200).default(50),
    }),
    answer: z.object({
      rows: z.array(myStatementRow),
      next: z.string().exactOptional().describe("The cursor for the next page; absent on the last one."),
    }),
  },
  "GET /api/v1/me/use": {
    summary: {
      en: "My usage for this month, the last 30 days or the last year",
      fr: "Ma consommation du mois, des 30 derniers jours ou de la dernière année",
    },
    who: "person",
    query: z.strictObject({ period: z.enum(["month", "days", "year"]).default("days") }),
    answer: z.object({
      since: time,
      jobs: z.int(),
      mono: z.int(),
      color: z.int(),
      services: z
        .object({ copy: serviceShare, print: serviceShare, scan: serviceShare, fax: serviceShare })
        .describe("Impressions by service, with whole percentages that sum to 100."),
      sheets: z.int(),
      spared: z.int().describe("Sheets saved by two-sided printing."),
      charged: moneyOut,
      paper: z.object({ trees: z.number(), sheetsPerTree: z.int(), source: z.string() }),
    }),
  },
});
