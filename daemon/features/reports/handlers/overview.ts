// The first page of the console: the last days, each with its pages and its money.
import type { Handlers } from "../../../http/handler.ts";
import type { overviewRoutes } from "../routes/overview.ts";
import type { ReportsContext } from "../service.ts";

export const overviewHandlers: Handlers<typeof overviewRoutes, ReportsContext> = {
  "GET /api/v1/overview": async (deps, { query }) => ({
    zone: deps.zone,
    days: await deps.overview.listDays(deps, query.days),
  }),
};
