// Routes for the pages and money of the last days, and for the month's cost on the console's home page.
import { z } from "zod";
import { defineRoutes } from "#http/route.ts";
import { count, moneyOut, time } from "#http/schemas/shapes.ts";
import { comparedDays } from "./reports.ts";

const day = z
  .object({
    day: z.string().describe("The day in the site's time zone, such as `2026-11-26`."),
    from: time,
    jobs: z.int(),
    mono: z.int(),
    color: z.int(),
    charged: moneyOut,
    paidIn: moneyOut,
  })
  .meta({ id: "Day" });
export type DayView = z.output<typeof day>;

const month = z.object({
  month: z.string().describe("Such as `2026-11`. `length` is its number of days."),
  length: z.int(),
  cost: moneyOut,
  pages: z.int(),
  color: z.int(),
  paidIn: moneyOut,
  costs: z.array(moneyOut).describe("The running total of the cost for each day up to today."),
  days: comparedDays,
  costsBefore: z
    .array(moneyOut)
    .exactOptional()
    .describe(
      "Like `costs`, for that month one year earlier. Absent if that month cost nothing, or if the ledger began later.",
    ),
});
export type MonthView = z.output<typeof month>;

export const overviewRoutes = defineRoutes("books", {
  "GET /api/v1/overview": {
    summary: {
      en: "Daily totals for recent days up to today, oldest first, in the site's time zone",
      fr: "Les totaux des derniers jours jusqu'à aujourd'hui, le plus ancien d'abord, dans le fuseau horaire du site",
    },
    permission: "reports.see",
    query: z.strictObject({ days: count(92).default(30) }),
    answer: z.object({ zone: z.string(), days: z.array(day) }),
  },
  "GET /api/v1/overview/month": {
    summary: {
      en: "What printing has cost this month, day by day, beside the same month of last year",
      fr: "Le coût des impressions du mois, jour par jour, à côté du même mois de l'an dernier",
    },
    permission: "reports.see",
    answer: month,
  },
});
