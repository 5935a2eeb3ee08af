// Handlers with which users list, change, release, delete and upload their own jobs in the portal.
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { releaseOwnJob, releaseView } from "../api-release-checks.ts";
import { changeOwnJob } from "../job-changes.ts";
import { quoteJobs } from "../job-quotes.ts";
import { unknownJob, withOwnJob } from "../job-refs.ts";
import { deleteSoon, keepJob, stopJob } from "../job-stop.ts";
import { buildMyJobView } from "../my-job-view.ts";
import { claimJob, listOwnJobs, listUnclaimedJobs, pageOwnJobs, readJobPicture } from "../own-jobs.ts";
import type { myJobRoutes } from "../routes/my-jobs.ts";
import type { JobsContext } from "../service.ts";
import { uploadDocument } from "../upload-rules.ts";
import { listJobWays } from "../job-ways.ts";
import { finishInTurns, mapInTurns } from "../../../runtime/event-loop.ts";

export const myJobHandlers: Handlers<typeof myJobRoutes, JobsContext> = {
  "GET /api/v1/me/jobs": async (context, { me, by, query, language, signal }) => {
    const page = await pageOwnJobs(listOwnJobs(context, me, by), query);
    if (isRefusal(page)) return page;
    const { rows, ...rest } = page;
    const conditions = context.printers.conditions();
    return {
      jobs: await mapInTurns(rows, (job) => buildMyJobView(context, job, language, conditions), signal),
      ...rest,
    };
  },

  "GET /api/v1/me/unclaimed": (context, { me, browser }) => ({
    jobs: listUnclaimedJobs(context, me, browser.address).map(({ id, createdAt, document }) => ({
      id,
      createdAt,
      ...(document?.facts ? { impressions: document.facts.pages.length } : {}),
    })),
  }),

  "POST /api/v1/me/unclaimed/{job}": async (context, { me, params, by, browser, language }) => {
    const claimed = await claimJob(context, me, params.job, { by, address: browser.address });
    return isRefusal(claimed)
      ? claimed
      : buildMyJobView(context, claimed, language, context.printers.conditions());
  },

  "GET /api/v1/me/quote": async (context, { me, query, language, signal }) => ({
    places: await finishInTurns(quoteJobs(context, me.id, query.jobs, language), signal),
  }),

  "GET /api/v1/me/jobs/{job}/ways": (context, { me, params, query, language }) =>
    withOwnJob(context, me, params.job, (job) => ({
      ways: listJobWays(context, job, query.printer, language),
    })),

  "GET /api/v1/me/jobs/{job}/picture": (context, { me, params, query: { page }, signal }) =>
    withOwnJob(context, me, params.job, async (job) => {
      const body = await readJobPicture(context, job, page, signal);
      const name = page === 1 ? "first-page.png" : `page-${page}.png`;
      return body ? { name, type: "image/png", body } : unknownJob(params.job);
    }),

  "PATCH /api/v1/me/jobs/{job}": (context, { me, params, body, by, language }) =>
    withOwnJob(context, me, params.job, async (job) => {
      const outcome = await changeOwnJob(context, job, body, by);
      return isRefusal(outcome)
        ? outcome
        : buildMyJobView(context, outcome, language, context.printers.conditions());
    }),

  "POST /api/v1/me/jobs/{job}/release": async (context, { me, params, body, by, id, browser }) => {
    const reserved = await releaseOwnJob(context, params.job, body, { me, by, id, address: browser.address });
    return isRefusal(reserved) ? reserved : releaseView(reserved);
  },

  "POST /api/v1/me/jobs/{job}/unlock": (context, { me, params, body, by, session }) =>
    withOwnJob(context, me, params.job, (job) =>
      context.locks.unlock(
        job.id,
        body.secret,
        by,
        () => context.accounting.query({ name: "session", id: session.id }) !== undefined,
      ),
    ),

  "DELETE /api/v1/me/jobs/{job}": (context, { me, params, query, by, language }) =>
    withOwnJob(context, me, params.job, ({ id }) =>
      deleteSoon(context, { job: id, by, reason: "deleted by its owner" }, query.undo, language),
    ),

  "POST /api/v1/me/jobs/{job}/stop": (context, { me, params, by, language }) =>
    withOwnJob(context, me, params.job, (job) => stopJob(context, { job: job.id, by }, language)),

  "POST /api/v1/me/jobs/{job}/keep": (context, { me, params, by, language }) =>
    withOwnJob(context, me, params.job, async ({ id }) => {
      const restored = await keepJob(context, id, by);
      return isRefusal(restored)
        ? restored
        : buildMyJobView(context, restored, language, context.printers.conditions());
    }),

  "POST /api/v1/me/documents": async (context, { me, query, document, declared, language, browser }) => {
    const job = await uploadDocument(context, me, query.queue, {
      title: query.title,
      address: browser.address,
      document,
      declared,
    });
    return isRefusal(job) ? job : buildMyJobView(context, job, language, context.printers.conditions());
  },
};
