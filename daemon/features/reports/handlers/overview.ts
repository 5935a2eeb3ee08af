// Route for the console's home page: the pages and money of each of the last days.
import type { Handlers } from "../../../http/handler.ts";
import type { overviewRoutes } from "../routes/overview.ts";
import type { ReportsContext } from "../service.ts";

export const overviewHandlers: Handlers<typeof overviewRoutes, ReportsContext> = {
  "GET /api/v1/overview": async (context, { query }) => ({
    zone: context.zone,
    days: await context.overview.listDays(context, query.days),
  }),
};
