// Lists, releases, deletes and assigns jobs.
import { defined } from "../../../domain/defined.ts";
import { defaultDeletionReason } from "../../../domain/jobs/job.ts";
import { money } from "../../../domain/money/money.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { withUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import { measureMove, moveCharge, planRefund, refundJob } from "../../credit/index.ts";
import { chooseActivity, releaseView, chooseJobPurse } from "../api-release-checks.ts";
import { chooseQueue } from "../job-changes.ts";
import { describeJob } from "../job-details.ts";
import { listJobs } from "../job-list.ts";
import { resolveEndedJobId, resolveJobId, unknownJob, withJob } from "../job-refs.ts";
import { deleteSoon, keepJob, stopJob } from "../job-stop.ts";
import { buildJobView } from "../job-view.ts";
import type { jobRoutes } from "../routes/jobs.ts";
import type { JobsContext } from "../service.ts";

export const jobHandlers: Handlers<typeof jobRoutes, JobsContext> = {
  "GET /api/v1/jobs": (context, { query, language }) => listJobs(context, query, language),

  "GET /api/v1/jobs/{job}": (context, { params, query, language }) =>
    describeJob(context, params.job, language, query.printer),

  "PUT /api/v1/jobs/{job}/refund": {
    amount: (context, { params, body }) => {
      const id = resolveEndedJobId(context, params.job);
      return isRefusal(id) ? 0 : (planRefund(context, id, body)?.amount ?? 0);
    },
    handle: async (context, call) => {
      const ref = call.params.job;
      const id = resolveEndedJobId(context, ref);
      return isRefusal(id) ? id : refundJob(context, id, "number" in ref ? ref.number : id, call);
    },
  },

  "PUT /api/v1/jobs/{job}/payer": {
    amount: (context, { params, body }) => {
      const id = resolveEndedJobId(context, params.job);
      return isRefusal(id) ? 0 : measureMove(context, id, body);
    },
    handle: async (context, call) => {
      const id = resolveEndedJobId(context, call.params.job);
      return isRefusal(id) ? id : moveCharge(context, id, call);
    },
  },

  "PUT /api/v1/jobs/{job}/approval": async (context, { params, by }) => {
    const job = resolveEndedJobId(context, params.job);
    return isRefusal(job) ? job : context.accounting.execute({ name: "approve-charge", by, job });
  },

  "POST /api/v1/jobs/{job}/release": async (context, { params, body, by, id }) => {
    const job = resolveJobId(context, params.job);
    if (job === undefined) return unknownJob(params.job);
    const shownPrice = body.shown === undefined ? {} : { shown: money(body.shown) };
    const refusal =
      (body.activity === undefined ? undefined : await chooseActivity(context, job, body.activity, by)) ??
      (await chooseJobPurse(context, job, body.purse, by));
    if (refusal) return refusal;
    const reservation = await context.release({
      id,
      job,
      printer: body.printer,
      by,
      ...shownPrice,
      ...defined({ effect: body.effect }),
    });
    return isRefusal(reservation) ? reservation : releaseView(reservation);
  },

  "DELETE /api/v1/jobs/{job}": (context, { params, query, by, language }) =>
    withJob(context, params.job, (job) =>
      deleteSoon(
        context,
        { job: job.id, by, reason: query.reason ?? defaultDeletionReason },
        query.undo,
        language,
      ),
    ),

  "POST /api/v1/jobs/{job}/keep": (context, { params, by, language }) =>
    withJob(context, params.job, async ({ id }) => {
      const restored = await keepJob(context, id, by);
      return isRefusal(restored) ? restored : buildJobView(context, restored, language);
    }),

  "POST /api/v1/jobs/{job}/stop": (context, { params, by, language }) =>
    withJob(context, params.job, (job) => stopJob(context, { job: job.id, by }, language)),

  "POST /api/v1/jobs/{job}/assignment": (context, { params, body, by, language }) =>
    withJob(context, params.job, (job) =>
      withUser(context, body.login, async (user) => {
        const outcome = await context.accounting.execute({
          name: "assign-job",
          by,
          job: job.id,
          user: user.id,
          reason: body.reason,
        });
        return isRefusal(outcome) ? outcome : buildJobView(context, outcome, language);
      }),
    ),

  "POST /api/v1/jobs/{job}/queue": (context, { params, body, by, language }) =>
    withJob(context, params.job, async (job) => {
      const queue = body.queue ?? chooseQueue(context, job, body.printer);
      if (isRefusal(queue)) return queue;
      const outcome = await context.accounting.execute({ name: "move-job", by, job: job.id, queue });
      return isRefusal(outcome) ? outcome : buildJobView(context, outcome, language);
    }),
};
