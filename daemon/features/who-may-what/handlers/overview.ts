// Handlers for the overview of groups and its exceptions.

import type { Handlers } from "../../../http/handler.ts";
import { listExceptions, showOverview } from "../overview.ts";
import type { overviewRoutes } from "../routes/overview.ts";

export const overviewHandlers: Handlers<typeof overviewRoutes> = {
  "GET /api/v1/limits/overview": (core, { query, signal }) => showOverview(core, query, signal),
  "GET /api/v1/limits/exceptions": (core, { query }) => listExceptions(core, query),
};
