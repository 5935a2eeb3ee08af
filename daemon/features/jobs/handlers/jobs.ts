// Lists, releases, deletes and assigns jobs.
import { defined } from "../../../domain/defined.ts";
import { unexplained } from "../../../domain/job.ts";
import { money } from "../../../domain/money.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { jobRoutes } from "../routes/jobs.ts";
import type { Handlers } from "../../../http/handler.ts";
import { deleteSoon, keepJob, stopJob } from "../job-stop.ts";
import { endedId, jobId, unknownJob, withJob } from "../job-refs.ts";
import { planRefund, refundJob } from "../../credit/index.ts";
import { withUser } from "../../../http/find-user.ts";
import type { JobsContext } from "../service.ts";
import { jobView } from "../job-view.ts";
import { listJobs } from "../job-list.ts";
import { chooseActivity, releaseView } from "../release.ts";
import { queueOf } from "../job-changes.ts";
import { describeJob } from "../job-details.ts";

export const jobHandlers: Handlers<typeof jobRoutes, JobsContext> = {
  "GET /api/v1/jobs": (deps, { query, language }) => listJobs(deps, query, language),

  "GET /api/v1/jobs/{job}": (deps, { params, query, language }) =>
    describeJob(deps, params.job, language, query.printer),

  "PUT /api/v1/jobs/{job}/refund": {
    amount: (deps, { params, body }) => {
      const id = endedId(deps, params.job);
      return isRefusal(id) ? 0 : (planRefund(deps, id, body)?.amount ?? 0);
    },
    handle: async (deps, call) => {
      const ref = call.params.job;
      const id = endedId(deps, ref);
      return isRefusal(id) ? id : refundJob(deps, id, "id" in ref ? id : ref.number, call);
    },
  },

  "PUT /api/v1/jobs/{job}/approval": async (deps, { params, by }) => {
    const job = endedId(deps, params.job);
    return isRefusal(job) ? job : deps.accounting.execute({ name: "approve-charge", by, job });
  },

  "POST /api/v1/jobs/{job}/release": async (deps, { params, body, by, id }) => {
    const job = jobId(deps, params.job);
    if (job === undefined) return unknownJob(params.job);
    const shown = body.shown === undefined ? {} : { shown: money(body.shown) };
    const unknown =
      body.activity === undefined ? undefined : await chooseActivity(deps, job, body.activity, by);
    if (unknown) return unknown;
    const reservation = await deps.release({
      id,
      job,
      printer: body.printer,
      by,
      ...shown,
      ...defined({ effect: body.effect }),
    });
    return isRefusal(reservation) ? reservation : releaseView(reservation);
  },

  "DELETE /api/v1/jobs/{job}": (deps, { params, query, by, language }) =>
    withJob(deps, params.job, (job) =>
      deleteSoon(deps, { job: job.id, by, reason: query.reason ?? unexplained }, query.undo, language),
    ),

  "POST /api/v1/jobs/{job}/keep": (deps, { params, by, language }) =>
    withJob(deps, params.job, async ({ id }) => {
      const kept = await keepJob(deps, id, by);
      return isRefusal(kept) ? kept : jobView(deps, kept, language);
    }),

  "POST /api/v1/jobs/{job}/stop": (deps, { params, by, language }) =>
    withJob(deps, params.job, (job) => stopJob(deps, { job: job.id, by }, language)),

  "POST /api/v1/jobs/{job}/assignment": (deps, { params, body, by, language }) =>
    withJob(deps, params.job, (job) =>
      withUser(deps, body.login, async (user) => {
        const outcome = await deps.accounting.execute({
          name: "assign-job",
          by,
          job: job.id,
          user: user.id,
          reason: body.reason,
        });
        return isRefusal(outcome) ? outcome : jobView(deps, outcome, language);
      }),
    ),

  "POST /api/v1/jobs/{job}/queue": (deps, { params, body, by, language }) =>
    withJob(deps, params.job, async (job) => {
      const queue = body.queue ?? queueOf(deps, job, body.printer);
      if (isRefusal(queue)) return queue;
      const outcome = await deps.accounting.execute({ name: "move-job", by, job: job.id, queue });
      return isRefusal(outcome) ? outcome : jobView(deps, outcome, language);
    }),
};
