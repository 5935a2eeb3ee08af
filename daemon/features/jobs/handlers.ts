// The API handlers of the jobs feature.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { type JobId, type UserId, userAccount } from "#domain/ids.ts";
import { defaultDeletionReason, type Job, mayDisown } from "#domain/jobs/job.ts";
import { money } from "#domain/money/money.ts";
import { listOwnAccounts } from "#domain/people/user.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import {
  bookBeforeStatement,
  jobDetailsOf,
  listPriceLines,
  measureMove,
  moveCharge,
  planRefund,
  refundJob,
  toStatementRows,
  tryActivityMove,
  tryMove,
} from "#features/credit/index.ts";
import { rememberSmallWindow } from "#http/cookies-and-csrf.ts";
import { withUser } from "#http/find-user.ts";
import type { Handlers } from "#http/handler.ts";
import { toRefusalField } from "#http/previews.ts";
import { finishInTurns, mapInTurns } from "#runtime/event-loop.ts";
import { answerAtRelease, answerForOwner } from "./answers-for-owner.ts";
import {
  chooseActivity,
  chooseJobPurse,
  releaseOrExplain,
  releaseOwnJob,
  releaseView,
} from "./api-release-checks.ts";
import { actOnJobs, previewActOnJobs } from "./bulk-actions.ts";
import { sortCloudFiles, uploadCloudFile } from "./cloud-files.ts";
import {
  buildDelegationsView,
  findDelegatedJob,
  listDelegatedJobs,
  removeDelegation,
  setDelegation,
} from "./delegations.ts";
import { changeOwnJob, chooseQueue, findNewOwner } from "./job-changes.ts";
import { readJobPicture, readJobPreview } from "./job-contents.ts";
import { describeJob } from "./job-details.ts";
import { listJobs } from "./job-list.ts";
import { quoteJobs } from "./job-quotes.ts";
import {
  refuseJobRef,
  resolveEndedJobId,
  resolveJobId,
  resolveJobToRelease,
  unknownJob,
  withJob,
  withOwnJob,
} from "./job-refs.ts";
import { prepareOwnRest, prepareRest } from "./job-rests.ts";
import { deleteSoon, keepJob, stopJob } from "./job-stop.ts";
import { buildEndedJobView, buildJobView, toJobFieldView } from "./job-view.ts";
import { listJobWays } from "./job-ways.ts";
import { chargeOf, findLastPrint, labelActivityOf, summarizeUse } from "./my-history.ts";
import { buildDelegatedJobView, buildMyJobView } from "./my-job-view.ts";
import { listOwnJobs, pageOwnJobs } from "./own-jobs.ts";
import { buildPlainPrintingView } from "./plain-printing-view.ts";
import { planRerouting } from "./rerouting/plan.ts";
import { rerouteJobs } from "./rerouting/send.ts";
import type { routes } from "./routes.ts";
import { claimJob, listUnclaimedJobs, toClaimOffer } from "./senders/claims.ts";
import { buildTaughtNamesView } from "./senders/views.ts";
import type { JobsContext } from "./service.ts";
import { readTerminalPreview } from "./terminal-preview.ts";
import { uploadDocument } from "./upload-rules.ts";
import { findWindowNews } from "./window-news.ts";

export const handlers: Handlers<typeof routes, JobsContext> = {
  // Applies one action to many jobs.

  "POST /api/v1/jobs/acts": (context, { body, ...request }) =>
    actOnJobs(context, body.jobs as JobId[], body.what, request),

  "POST /api/v1/jobs/acts/preview": (context, { body, ...request }) =>
    previewActOnJobs(context, body.jobs as JobId[], body.what, request),

  // List and remove the user names that were learnt from claims.

  "GET /api/v1/me/taught-names": (context, { me }) => buildTaughtNamesView(context, me),

  "DELETE /api/v1/me/taught-names/{id}": ({ accounting }, { me, params, by }) =>
    accounting.execute({ name: "remove-taught-name", by, user: me.id, taught: params.id as JobId }),

  "GET /api/v1/users/{login}/taught-names": (context, { params }) =>
    withUser(context, params.login, (user) => buildTaughtNamesView(context, user)),

  "DELETE /api/v1/users/{login}/taught-names/{id}": (context, { params, by }) =>
    withUser(context, params.login, ({ id }) =>
      context.accounting.execute({ name: "remove-taught-name", by, user: id, taught: params.id as JobId }),
    ),

  // Let owners and operators manage delegations, and list the jobs delegated to a user.

  "GET /api/v1/users/{login}/delegations": (context, { params }) =>
    withUser(context, params.login, (user) => buildDelegationsView(context, user)),

  "PUT /api/v1/users/{login}/delegations/{to}": (context, { params, body, by }) =>
    withUser(context, params.login, (user) =>
      setDelegation(context, user, { to: params.to, until: body.until, by }),
    ),

  "DELETE /api/v1/users/{login}/delegations/{to}": (context, { params, by }) =>
    withUser(context, params.login, (user) => removeDelegation(context, user, params.to, by)),

  "GET /api/v1/me/delegations": (context, { me }) => buildDelegationsView(context, me),

  "PUT /api/v1/me/delegations/{to}": (context, { me, params, body, by }) =>
    setDelegation(context, me, { to: params.to, until: body.until, by }),

  "DELETE /api/v1/me/delegations/{to}": (context, { me, params, by }) =>
    removeDelegation(context, me, params.to, by),

  "GET /api/v1/me/shared-jobs": async (context, { me, query, language, signal }) => {
    const page = await pageOwnJobs(listDelegatedJobs(context, me), query);
    if (isRefusal(page)) return page;
    const { rows, ...rest } = page;
    const conditions = rows.length === 0 ? [] : context.printers.conditions();
    const toView = (job: Job) => ({
      ...buildDelegatedJobView(context, job, language, conditions),
      owner: nameOf(context, job.sender.user),
    });
    return { jobs: await mapInTurns(rows, toView, signal), ...rest };
  },

  // Tells who still prints without TLS.

  "GET /api/v1/plain-printing": buildPlainPrintingView,

  "PUT /api/v1/plain-printing/devices/{address}": async ({ plainDevices }, { params, by }) =>
    (await plainDevices.allow(params.address, by)) ?? { done: true },

  "DELETE /api/v1/plain-printing/devices/{address}": async ({ plainDevices }, { params, by }) =>
    (await plainDevices.remove(params.address, by)) ?? { done: true },

  // The custom fields that administrators define for jobs.

  "GET /api/v1/job-fields": ({ accounting }) => ({
    fields: accounting.query({ name: "job-fields" }).map(toJobFieldView),
  }),

  "PUT /api/v1/job-fields": async ({ accounting }, { body, by }) => {
    const set = await accounting.execute({ name: "set-job-fields", by, fields: body.fields });
    return isRefusal(set) ? set : { fields: set.fields.map(toJobFieldView) };
  },

  // Lists, releases, deletes and assigns jobs.

  "GET /api/v1/jobs": (context, { query, language }) => listJobs(context, query, language),

  "GET /api/v1/jobs/{job}": async (context, { params, query, language, by }) => {
    const job = await describeJob(context, params.job, language, query.printer);
    const { payer, login, activity } = query;
    if (isRefusal(job) || (payer ?? activity) === undefined) return job;
    const id = resolveEndedJobId(context, params.job);
    const refuseWith = (tried: unknown) => ({ ...job, ...toRefusalField(context, tried, language) });
    if (isRefusal(id)) return refuseWith(id);
    if (payer !== undefined) {
      const tried = await tryMove(context, id, { purse: payer, login }, by);
      return isRefusal(tried) ? refuseWith(tried) : { ...job, ...tried };
    }
    const move = await tryActivityMove(context, id, activity ?? "", by);
    return isRefusal(move) ? refuseWith(move) : { ...job, move };
  },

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
    const job = resolveEndedJobId(context, params.job, ({ review }) => review !== undefined);
    return isRefusal(job) ? job : context.accounting.execute({ name: "approve-charge", by, job });
  },

  "POST /api/v1/jobs/{job}/release": async (context, { params, body, by, id }) => {
    const job = resolveJobToRelease(context, params.job, id);
    if (job === undefined) return refuseJobRef(context, params.job);
    const shownPrice = body.shown === undefined ? {} : { shown: money(body.shown) };
    const refusal =
      (body.activity === undefined ? undefined : await chooseActivity(context, job, body.activity, by)) ??
      (await chooseJobPurse(context, job, body.purse, by)) ??
      (await answerAtRelease(context, job, body, by));
    if (refusal) return refusal;
    const reservation = await releaseOrExplain(context, {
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
    withJob(context, params.job, async (job) => {
      const user = findNewOwner(context, body.login);
      if (isRefusal(user)) return user;
      const outcome = await context.accounting.execute({
        name: "assign-job",
        by,
        job: job.id,
        user,
        reason: body.reason,
      });
      return isRefusal(outcome) ? outcome : buildJobView(context, outcome, language);
    }),

  "POST /api/v1/jobs/{job}/activity": (context, { params, body: { activity }, by, language }) =>
    withJob(context, params.job, async ({ id, sender: { user } }) => {
      const { accounting } = context;
      if (!user || accounting.query({ name: "named-activity", user, named: { activity } }) !== activity)
        return refuse("purse-not-allowed", {
          name: accounting.query({ name: "unit-title", kind: "activity", unit: activity }),
        });
      const outcome = await accounting.execute({ name: "change-job", by, job: id, activity });
      return isRefusal(outcome) ? outcome : buildJobView(context, outcome, language);
    }),

  "POST /api/v1/jobs/{job}/queue": (context, { params, body, by, language }) =>
    withJob(context, params.job, async (job) => {
      const queue = body.queue ?? chooseQueue(context, job, body.printer);
      if (isRefusal(queue)) return queue;
      const outcome = await context.accounting.execute({ name: "move-job", by, job: job.id, queue });
      return isRefusal(outcome) ? outcome : buildJobView(context, outcome, language);
    }),

  // Printing a user's files from the site's cloud storage. The user's cloud password is never entered on the
  // box.

  "GET /api/v1/me/clouds": ({ clouds }, { me }) => ({
    clouds: clouds.of(me.id).map(({ kind, address, access }) => ({
      kind,
      address,
      ...defined({ login: access?.login, since: access?.since }),
    })),
  }),

  "POST /api/v1/me/clouds/{cloud}/sign-in": ({ clouds }, { me, params }) => clouds.begin(me.id, params.cloud),

  "POST /api/v1/me/clouds/{cloud}/permission": async ({ clouds }, { me, body, by }) => {
    const isGranted = await clouds.finish(me.id, body.ticket, by);
    return isRefusal(isGranted) ? isGranted : { given: isGranted };
  },

  "DELETE /api/v1/me/clouds/{cloud}/permission": async ({ clouds }, { me, params, by }) =>
    (await clouds.end(me.id, params.cloud, by)) ?? { done: true },

  "POST /api/v1/me/clouds/{cloud}/folder": async ({ clouds }, { me, params, body, language }) => {
    const files = await clouds.list(me.id, params.cloud, body.path);
    if (isRefusal(files)) return files;
    return {
      files: sortCloudFiles(files, language).map(({ name, isFolder, bytes }) => ({
        name,
        folder: isFolder,
        ...defined({ bytes }),
      })),
    };
  },

  "POST /api/v1/me/clouds/{cloud}/documents": async (context, { me, params, body, browser, language }) => {
    const job = await uploadCloudFile(context, me, {
      ...body,
      cloud: params.cloud,
      address: browser.address,
    });
    return isRefusal(job) ? job : buildMyJobView(context, job, language, context.printers.conditions());
  },

  // A user's own job history, statement and usage, read from the ledger.

  "GET /api/v1/me/history": async (core, { language, me, query: { before, ...filter } }) => {
    const lastSeenJob = before === undefined ? undefined : core.books.endedJob(before);
    const { jobs, total } = await core.books.endedJobs({
      user: me.id,
      joined: me.joinedFrom,
      ...filter,
      ...(lastSeenJob ? { before: lastSeenJob.id } : {}),
    });
    const kept = new Set(core.kept.list(me.id).map(({ id }) => id));
    return {
      jobs: await mapInTurns(jobs, (job) => ({
        ...buildEndedJobView(core, job, language),
        ...(kept.has(job.job) ? { kept: true as const } : {}),
        ...chargeOf(core, job),
        ...defined({
          ordered: job.ordered,
          refunded: job.refunded,
          activityLabel: labelActivityOf(core, job),
        }),
      })),
      total,
    };
  },

  "GET /api/v1/me/statement": async (core, { me, query, language }) => {
    await bookBeforeStatement(core, me.id);
    // The extra row shows whether there is a next page.
    const found = core.books.statement(userAccount(me.id), {
      ...query,
      limit: query.limit + 1,
      joined: me.joinedFrom,
    });
    const rows = found.slice(0, query.limit);
    const rowsById = new Map(rows.map((row) => [row.id as string, row]));
    return {
      rows: toStatementRows(core, language, rows, ...listOwnAccounts(me)).map((row) => ({
        ...row,
        lines: listPriceLines(core, rowsById.get(row.id)),
        ...jobDetailsOf(core, row),
      })),
      ...defined({ next: found.length > rows.length ? rows.at(-1)?.id : undefined }),
    };
  },

  "GET /api/v1/me/use": (core, { me, query }) => summarizeUse(core, me, query.period),

  // Users list, change, release, delete and upload their own jobs in the portal.

  "GET /api/v1/me/jobs": async (context, { me, by, query, language, signal }) => {
    const page = await pageOwnJobs(listOwnJobs(context, me, by), query);
    if (isRefusal(page)) return page;
    const { rows, ...rest } = page;
    const conditions = context.printers.conditions();
    return {
      jobs: await mapInTurns(rows, (job) => buildMyJobView(context, job, language, conditions), signal),
      ...defined({ lastPrint: query.lastPrint ? await findLastPrint(context, me.id, language) : undefined }),
      ...rest,
    };
  },

  "GET /api/v1/me/window": (context, { me, session, browser, language }) => {
    rememberSmallWindow(context, browser, session);
    return defined({ news: findWindowNews(context, { user: me.id, address: browser.address, language }) });
  },

  "GET /api/v1/me/unclaimed": (context, request) => {
    const { jobs, withheld } = listUnclaimedJobs(context, request);
    return {
      jobs: jobs.map((job) => toClaimOffer(request, job)),
      ...defined({ withheld }),
    };
  },

  "POST /api/v1/me/unclaimed/{job}": async (context, { params, body, language, ...claimant }) => {
    const claimed = await claimJob(context, claimant, params.job, body.word);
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
      keepHours: me.visit === undefined ? context.config.spool.holdHours : context.config.visits.keepHours,
    })),

  "GET /api/v1/me/jobs/{job}/picture": (context, { me, params, query: { page }, browser, signal }) =>
    withOwnJob(context, me, params.job, async (job) => {
      const reader = { user: me.id, shown: browser.shown("session") ?? "", signal };
      const body = await readJobPicture(context, job, { page }, reader);
      const name = page === 1 ? "first-page.png" : `page-${page}.png`;
      return body ? { name, type: "image/png", body } : unknownJob(params.job);
    }),

  "GET /api/v1/me/jobs/{job}/preview": (context, { me, params, query, browser, signal }) =>
    withOwnJob(context, me, params.job, async (job) => {
      const reader = { user: me.id, shown: browser.shown("session") ?? "", signal };
      return (await readJobPreview(context, job, query, reader)) ?? unknownJob(params.job);
    }),

  "GET /api/v1/kiosk/jobs/{job}/preview": (context, { terminal, params, query, signal }) =>
    readTerminalPreview(context, { terminal, job: params.job, side: query.side, signal }),

  "PATCH /api/v1/me/jobs/{job}": async (context, { me, params, body, by, language }) => {
    const delegated = findDelegatedJob(context, me, params.job);
    const outcome = await (delegated
      ? answerForOwner(context, delegated, body, by)
      : withOwnJob(context, me, params.job, (job) => changeOwnJob(context, job, body, by)));
    const buildView = delegated ? buildDelegatedJobView : buildMyJobView;
    return isRefusal(outcome)
      ? outcome
      : buildView(context, outcome, language, context.printers.conditions());
  },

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
    withOwnJob(context, me, params.job, (job) => {
      const deletion = { job: job.id, by, reason: "deleted by its owner" };
      if (!query.notMine) return deleteSoon(context, deletion, query.undo, language);
      return (
        (mayDisown(job) ? undefined : refuse("job-not-possible")) ??
        deleteSoon(context, { ...deletion, disownedBy: me.id }, query.undo, language)
      );
    }),

  "POST /api/v1/me/jobs/{job}/stop": (context, { me, params, by, language }) =>
    withOwnJob(context, me, params.job, (job) => stopJob(context, { job: job.id, by }, language)),

  "POST /api/v1/me/jobs/{job}/keep": async (context, { me, params, by, language }) => {
    const printed = resolveJobId(context, params.job);
    const job = await ((printed && context.kept.hold(me.id, printed)) ??
      withOwnJob(context, me, params.job, ({ id }) => keepJob(context, id, by)));
    return isRefusal(job) ? job : buildMyJobView(context, job, language, context.printers.conditions());
  },

  "POST /api/v1/me/documents": async (context, { me, query, document, declared, language, browser }) => {
    const job = await uploadDocument(context, me, query.queue, {
      title: query.title,
      address: browser.address,
      document,
      declared,
    });
    return isRefusal(job) ? job : buildMyJobView(context, job, language, context.printers.conditions());
  },

  // Send the jobs of a stopped printer to a working one.

  "GET /api/v1/printers/{printer}/rerouting": (context, { params, query, language }) =>
    planRerouting(context, params.printer, query.to, language),

  "POST /api/v1/printers/{printer}/rerouting": (context, { params, body, ...request }) =>
    rerouteJobs(context, body.jobs, { from: params.printer, to: body.to }, request),

  // The rest of a stopped job.

  "POST /api/v1/jobs/{job}/rest": async (context, { params, body, by, language }) => {
    const job = await prepareRest(context, params.job, body, by);
    return isRefusal(job) ? job : buildJobView(context, job, language, { printer: body.printer });
  },

  "POST /api/v1/me/jobs/{job}/rest": async (context, { params, body, me, by, language }) => {
    const job = await prepareOwnRest(context, params.job, body, { me, by });
    if (isRefusal(job)) return job;
    const { id, impressions, rest } = buildJobView(context, job, language);
    return { id, ...defined({ impressions, rest }) };
  },
};

const nameOf = ({ accounting }: Core, id: UserId | undefined): string =>
  (id === undefined ? undefined : accounting.query({ name: "user", id })?.name) ?? "";
