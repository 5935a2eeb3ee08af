// A user's own jobs in the portal: listed with their printers, changed, printed, deleted; and uploads.
import { defined } from "../../../domain/defined.ts";
import { isHeld, isUnowned } from "../../../domain/job.ts";
import { money } from "../../../domain/money.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { myJobRoutes } from "../routes/my-jobs.ts";
import type { Handlers } from "../../../http/handler.ts";
import { liveJob, unknownJob, withMine } from "../job-refs.ts";
import { canKeep, deleteSoon, isToBeDeleted, keepJob, stopJob } from "../job-stop.ts";
import { printerName } from "../../../http/printer-titles.ts";
import type { JobsContext } from "../service.ts";
import { myJobView } from "../my-job-view.ts";
import { findReleasableJob, isNear, releaseView } from "../release.ts";
import { changeOwnJob } from "../job-changes.ts";
import { hasReachedVisitLimit, queueFor } from "../my-documents.ts";
import { quoteJobs } from "../job-quotes.ts";

export const myJobHandlers: Handlers<typeof myJobRoutes, JobsContext> = {
  "GET /api/v1/me/jobs": async (deps, { me, by, language }) => {
    const conditions = deps.printers.conditions();
    // Newest first, as at a terminal.
    const jobs = deps.accounting
      .query({ name: "jobs", user: me.id })
      // An administrator's deletion is not theirs to undo.
      .filter((job) => !isToBeDeleted(deps, job) || canKeep(deps, job, by))
      .toReversed();
    return { jobs: jobs.map((job) => myJobView(deps, job, language, conditions)) };
  },

  "GET /api/v1/me/unclaimed": ({ accounting }, { browser }) => ({
    jobs: accounting
      .query({ name: "jobs" })
      .filter((job) => isHeld(job) && isUnowned(job) && job.sender.address === browser.address)
      .map(({ id, createdAt, document }) => ({
        id,
        createdAt,
        ...(document?.facts ? { impressions: document.facts.pages.length } : {}),
      })),
  }),

  "POST /api/v1/me/unclaimed/{job}": async (deps, { me, params, by, browser, language }) => {
    const job = liveJob(deps, params.job);
    if (!job || job.sender.address !== browser.address) return unknownJob(params.job);
    const sender = {
      strength: "bound",
      user: me.id,
      named: job.sender.named,
      address: browser.address,
    } as const;
    const claimed = await deps.accounting.execute({ name: "claim-job", by, job: job.id, sender });
    return isRefusal(claimed) ? claimed : myJobView(deps, claimed, language, deps.printers.conditions());
  },

  "GET /api/v1/me/quote": (deps, { me, query }) => ({ places: quoteJobs(deps, me.id, query.jobs) }),

  "GET /api/v1/me/jobs/{job}/picture": (deps, { me, params }) =>
    withMine(deps, me, params.job, async (job) => {
      const body = deps.locks.of(job) ? undefined : await deps.pictures.read(job.id);
      return body ? { name: "first-page.png", type: "image/png", body } : unknownJob(params.job);
    }),

  "PATCH /api/v1/me/jobs/{job}": (deps, { me, params, body, by, language }) =>
    withMine(deps, me, params.job, async (job) => {
      const outcome = await changeOwnJob(deps, job, body, by);
      return isRefusal(outcome) ? outcome : myJobView(deps, outcome, language, deps.printers.conditions());
    }),

  "POST /api/v1/me/jobs/{job}/release": async (deps, { me, params, body, by, id, browser }) => {
    if (!isNear(deps, browser.address, body))
      return refuse("not-at-printer", { name: printerName(deps, body.printer) });
    const job = findReleasableJob(deps, me, params.job);
    if (!job) return unknownJob(params.job);
    const { printer, instead, effect } = body;
    const reserved = await deps.release({
      id,
      job: job.id,
      printer,
      by,
      shown: money(body.shown),
      ...defined({ instead, effect }),
    });
    return isRefusal(reserved) ? reserved : releaseView(reserved);
  },

  "POST /api/v1/me/jobs/{job}/unlock": (deps, { me, params, body, by, session }) =>
    withMine(deps, me, params.job, (job) =>
      deps.locks.unlock(
        job.id,
        body.secret,
        by,
        () => deps.accounting.query({ name: "session", id: session.id }) !== undefined,
      ),
    ),

  "DELETE /api/v1/me/jobs/{job}": (deps, { me, params, query, by, language }) =>
    withMine(deps, me, params.job, ({ id }) =>
      deleteSoon(deps, { job: id, by, reason: "deleted by its owner" }, query.undo, language),
    ),

  "POST /api/v1/me/jobs/{job}/stop": (deps, { me, params, by, language }) =>
    withMine(deps, me, params.job, (job) => stopJob(deps, { job: job.id, by }, language)),

  "POST /api/v1/me/jobs/{job}/keep": (deps, { me, params, by, language }) =>
    withMine(deps, me, params.job, async ({ id }) => {
      const kept = await keepJob(deps, id, by);
      return isRefusal(kept) ? kept : myJobView(deps, kept, language, deps.printers.conditions());
    }),

  "POST /api/v1/me/documents": async (deps, { me, query, document, declared, language, browser }) => {
    const queue = queueFor(deps, me, query.queue);
    if (!queue) return refuse("no-such-thing", { kind: "queue", name: query.queue ?? "" });
    if (hasReachedVisitLimit(deps, me)) return refuse("spool-quota-reached");
    const job = await deps.upload({
      user: me,
      queue,
      title: query.title,
      address: browser.address,
      document,
      declared,
    });
    return isRefusal(job) ? job : myJobView(deps, job, language, deps.printers.conditions());
  },
};
