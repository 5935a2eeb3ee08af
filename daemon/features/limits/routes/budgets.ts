// API route for how much of the department and activity budgets is used.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { quotaLine } from "./quotas.ts";

export const budgetRoutes = defineRoutes({
  "GET /api/v1/budgets": {
    summary: {
      en: "Quotas of departments and activities now, those that are nearest to their end first",
      fr: "Les quotas des départements et des activités, les plus entamés d'abord",
    },
    subject: "books",
    who: "operator",
    permission: "reports.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ lines: z.array(quotaLine.extend({ title: z.string() })) }),
  },
});
