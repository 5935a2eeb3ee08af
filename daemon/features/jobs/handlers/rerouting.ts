// Handlers that send the jobs of a stopped printer to a working one.
import type { Handlers } from "../../../http/handler.ts";
import { planRerouting } from "../rerouting/plan.ts";
import { rerouteJobs } from "../rerouting/send.ts";
import type { reroutingRoutes } from "../routes/rerouting.ts";
import type { JobsContext } from "../service.ts";

export const reroutingHandlers: Handlers<typeof reroutingRoutes, JobsContext> = {
  "GET /api/v1/printers/{printer}/rerouting": (context, { params, query, language }) =>
    planRerouting(context, params.printer, query.to, language),

  "POST /api/v1/printers/{printer}/rerouting": (context, { params, body, ...request }) =>
    rerouteJobs(context, body.jobs, { from: params.printer, to: body.to }, request),
};
