// Route for the console's home page: the pages and money of each of the last days.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { count, moneyOut, time } from "../../../http/schemas/shapes.ts";

const day = z
  .object({
    /** The day in the site's time zone, such as `2026-11-26`. */
    day: z.string(),
    from: time,
    jobs: z.int(),
    mono: z.int(),
    color: z.int(),
    charged: moneyOut,
    paidIn: moneyOut,
  })
  .meta({ id: "Day" });
export type DayView = z.output<typeof day>;

export const overviewRoutes = defineRoutes({
  "GET /api/v1/overview": {
    summary: {
      en: "What the last days came to, oldest first, today last; days are the place's own",
      fr: "Ce que les derniers jours ont donné, le plus ancien d'abord, aujourd'hui en dernier ; les jours sont ceux du lieu",
    },
    subject: "books",
    who: "operator",
    permission: "reports.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({ days: count(92).default(30) }),
    answer: z.object({ zone: z.string(), days: z.array(day) }),
  },
});
