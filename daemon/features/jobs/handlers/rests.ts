// Handlers for the rest of a stopped job.
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { prepareOwnRest, prepareRest } from "../job-rests.ts";
import { buildJobView } from "../job-view.ts";
import type { restRoutes } from "../routes/rests.ts";
import type { JobsContext } from "../service.ts";

export const restHandlers: Handlers<typeof restRoutes, JobsContext> = {
  "POST /api/v1/jobs/{job}/rest": async (context, { params, body, by, language }) => {
    const job = await prepareRest(context, params.job, body, by);
    return isRefusal(job) ? job : buildJobView(context, job, language, body.printer);
  },

  "POST /api/v1/me/jobs/{job}/rest": async (context, { params, body, me, by, language }) => {
    const job = await prepareOwnRest(context, params.job, body, { me, by });
    if (isRefusal(job)) return job;
    const { id, impressions, rest } = buildJobView(context, job, language);
    return { id, ...defined({ impressions, rest }) };
  },
};
