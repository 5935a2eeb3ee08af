// Handlers for the pages and money of the last days, and for the month's cost.
import type { Handlers } from "../../../http/handler.ts";
import type { overviewRoutes } from "../routes/overview.ts";
import type { ReportsContext } from "../service.ts";

export const overviewHandlers: Handlers<typeof overviewRoutes, ReportsContext> = {
  "GET /api/v1/overview": async (context, { query }) => ({
    zone: context.zone,
    days: await context.overview.listDays(context, query.days),
  }),
  "GET /api/v1/overview/month": (context) => context.overview.readMonth(context),
};
