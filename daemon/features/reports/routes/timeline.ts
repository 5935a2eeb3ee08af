// Route for a user's timeline of jobs and money, which helps support staff see why the user could not print.
import { z } from "zod";
import { defineRoutes } from "#http/route.ts";
import { count, nonNegativeInt, periodFilter, printerName, typedLogin } from "#http/schemas/shapes.ts";
import { timelineEntry, timelineState } from "#http/schemas/timeline.ts";

export const timelineRoutes = defineRoutes("people", {
  "GET /api/v1/users/{login}/timeline": {
    summary: {
      en: "A user's timeline of job and credit events, newest first, with reasons and remedies",
      fr: "L'historique des impressions et du crédit d'une personne, le plus récent d'abord, avec les causes et les solutions",
    },
    permission: "people.see",
    params: z.object({ login: typedLogin }),
    query: z.strictObject({
      ...periodFilter,
      state: timelineState.exactOptional(),
      printer: printerName.exactOptional(),
      before: nonNegativeInt
        .exactOptional()
        .describe("Paging cursor: the `next` value of the previous page."),
      limit: count(200).default(50),
      live: count(1_000)
        .exactOptional()
        .describe("Lists only this many of the jobs that wait or print now, the newest ones."),
    }),
    answer: z.object({
      login: z.string(),
      name: z.string(),
      entries: z.array(timelineEntry),
      moreLive: z
        .int()
        .exactOptional()
        .describe("How many jobs that wait or print now were left out because of `live`."),
      next: z.int().exactOptional().describe("The cursor for the next page; absent on the last one."),
    }),
  },
});
