// Applies one action to many jobs.
import type { JobId } from "../../../domain/ids.ts";
import type { Handlers } from "../../../http/handler.ts";
import { actOnJobs } from "../bulk-actions.ts";
import type { actRoutes } from "../routes/acts.ts";
import type { JobsContext } from "../service.ts";

export const actHandlers: Handlers<typeof actRoutes, JobsContext> = {
  "POST /api/v1/jobs/acts": (context, { body, ...request }) =>
    actOnJobs(context, body.jobs as JobId[], body.what, request),
};
