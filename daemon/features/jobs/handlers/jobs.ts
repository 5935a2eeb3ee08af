// Lists, releases, deletes and assigns jobs.
import { defined } from "../../../domain/defined.ts";
import type { JobId, PrinterName, QueueName, RowId } from "../../../domain/ids.ts";
import { isHeld, isUnowned, type Job, unexplained } from "../../../domain/job.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { money } from "../../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { jobRoutes } from "../routes/jobs.ts";
import type { EndedJobsQuery } from "../../../books/index.ts";
import type { Call, Handlers } from "../../../http/handler.ts";
import { deleteSoon, keepJob, stopJob } from "../job-stop.ts";
import { endedByNumber, jobId, type JobRef, liveJob, unknownJob } from "../job-refs.ts";
import { asked, cursorOf, type ListSource, pageOf } from "../../../http/lists.ts";
import { printersForJob } from "../job-printers.ts";
import { moneyOf, planRefund, refundJob } from "../../credit/refunds.ts";
import { withUser } from "../../../http/find-user.ts";
import type { JobsContext } from "../service.ts";
import { endedView, jobView, justEndedView } from "../job-view.ts";

export const jobHandlers: Handlers<typeof jobRoutes, JobsContext> = {
  "GET /api/v1/jobs": (deps, { query, language }) => {
    const owner = query.user === undefined ? undefined : withUser(deps, query.user, (user) => user);
    if (isRefusal(owner)) return owner;
    const { held, unclaimed, ended, review, state, printer, from = 0, to = Number.MAX_SAFE_INTEGER } = query;
    const whose = owner ? { user: owner.id } : {};
    if (ended || review || state) return endedJobs(deps, query, { ...whose, review: review ?? false });
    const found = deps.accounting
      .ask({
        name: "jobs",
        ...defined({ held, unclaimed }),
        ...whose,
      })
      .filter((job) => unclaimed || !(isHeld(job) && isUnowned(job)))
      .filter(({ createdAt, printer: at }) => createdAt >= from && createdAt < to && (printer ?? at) === at);
    const page = pageOf(found, query, liveColumns(deps));
    if (isRefusal(page)) return page;
    const { rows, ...rest } = page;
    return { jobs: rows.map((job) => jobView(deps, job, language)), ...rest };
  },

  "GET /api/v1/jobs/{job}": async (deps, { params, query, language }) => {
    const job = liveJob(deps, params.job);
    if (job) {
      const places =
        isHeld(job) && job.document?.facts
          ? printersForJob(deps, job, language, deps.printers.conditions())
          : undefined;
      return { ...jobView(deps, job, language, query.printer), ...(places ? { places } : {}) };
    }
    const id = jobId(deps, params.job);
    const just = id && deps.accounting.ask({ name: "ended-job", id });
    // The job may have ended after this request arrived, and the refundable part of its charge is in the ledger only.
    if (just) await deps.catchUp();
    const ended = id && deps.books.endedJob(id);
    if (just)
      return {
        ...justEndedView(deps, just),
        ...defined({ activity: ended?.activity, namedActivity: ended?.namedActivity }),
        ...moneyOf(deps, ended),
      };
    return ended ? { ...endedView(deps, ended), ...moneyOf(deps, ended) } : unknownJob(params.job);
  },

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
    return isRefusal(job) ? job : deps.accounting.propose({ name: "approve-charge", by, job });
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
    if (isRefusal(reservation)) return reservation;
    return {
      reservation: reservation.id,
      reserved: reservation.holds.reduce((sum, hold) => sum + hold.amount, 0),
      impressions: reservation.quote.impressions,
    };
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
        const outcome = await deps.accounting.propose({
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
      const outcome = await deps.accounting.propose({ name: "move-job", by, job: job.id, queue });
      return isRefusal(outcome) ? outcome : jobView(deps, outcome, language);
    }),
};

/** Finds the queue for a printer: the current one if it has it, else the first that holds jobs. */
function queueOf({ accounting }: JobsContext, job: Job, printer?: PrinterName): QueueName | Refusal {
  if (printer === undefined) return refuse("bad-input", { field: "queue", detail: "too-short", n: 1 });
  const queues = accounting
    .ask({ name: "queues" })
    .filter(({ mode, printers }) => mode !== "tracked" && printers.includes(printer));
  const queue =
    queues.find(({ name }) => name === job.queue) ?? queues.find(({ mode }) => mode === "pull") ?? queues[0];
  return queue?.name ?? refuse("no-such-thing", { kind: "printer", name: printer });
}

type JobsQuery = Call<(typeof jobRoutes)["GET /api/v1/jobs"]>["query"];
type JobColumn = "number" | "title" | "user" | "state" | "queue" | "since";

function liveColumns(deps: JobsContext): ListSource<Job, JobColumn> {
  const login = ({ sender }: Job): string =>
    (sender.user === undefined ? undefined : deps.accounting.ask({ name: "user", id: sender.user })?.login) ??
    sender.named;
  const title = (job: Job): string => (isUnowned(job) ? "" : job.title);
  return {
    id: ({ id }) => id,
    text: (job) => [job.number, title(job), login(job), job.queue, job.printer ?? ""].join(" "),
    columns: {
      number: ({ number }) => number,
      title,
      user: login,
      state: ({ state }) => state,
      queue: ({ queue }) => queue,
      since: ({ createdAt }) => createdAt,
    },
  };
}

/** Lists ended jobs from the ledger, newest first: to sort all that was ever printed in another way is a report. */
async function endedJobs(
  deps: JobsContext,
  { sort, search, after, limit, from, to, state, printer, printed, saved, ...query }: JobsQuery,
  whose: Pick<EndedJobsQuery, "user" | "review">,
) {
  if (sort !== "since") return refuse("bad-input", { field: "sort", detail: "ended" });
  const wanted = asked({ sort: "-ended", limit, ...defined({ after }) });
  if (isRefusal(wanted)) return wanted;
  const { group, department, activity, format, source } = query;
  const { jobs, total } = await deps.books.endedJobs({
    ...whose,
    facts: defined({ group, department, activity, format, source }),
    ...defined({ saved }),
    limit: limit + 1, // one more than asked tells of a next page
    ...defined({ search, since: from, to, end: state, printer, printed }),
    ...(wanted.after ? { before: wanted.after.id as RowId } : {}),
  });
  const last = jobs[limit - 1];
  const next = jobs.length > limit && last ? { next: cursorOf("-ended", { at: last.at, id: last.id }) } : {};
  return { jobs: jobs.slice(0, limit).map((row) => endedView(deps, row)), total, ...next };
}

/** Finds exactly one ended job: with a number that several jobs had, another user would be paid. */
function endedId(deps: JobsContext, ref: JobRef): JobId | Refusal {
  if ("number" in ref && endedByNumber(deps, ref).length > 1)
    return refuse("job-not-possible", { number: ref.number });
  return jobId(deps, ref) ?? unknownJob(ref);
}

function withJob<A>(deps: JobsContext, ref: JobRef, act: (job: Job) => A): A | Refusal {
  const job = liveJob(deps, ref);
  if (job) return act(job);
  const id = jobId(deps, ref);
  return id && deps.books.endedJob(id) ? refuse("job-not-found") : unknownJob(ref);
}

/** Notes what a job is for. One that is printing or over keeps what it has: a repeated request finds it so. */
async function chooseActivity(
  { accounting }: JobsContext,
  id: JobId,
  activity: string,
  by: Actor,
): Promise<Refusal | undefined> {
  const job = accounting.ask({ name: "job", id });
  const owner = job?.sender.user && accounting.ask({ name: "user", id: job.sender.user });
  if (owner?.activities?.length) {
    const [found] = accounting.ask({
      name: "activities-of",
      user: owner.id,
      search: activity,
      limit: 1,
    }).activities;
    if (found?.name !== activity) return refuse("no-such-thing", { kind: "activity", name: activity });
  }
  if (job && isHeld(job) && job.activity !== activity)
    await accounting.propose({ name: "change-job", by, job: id, activity });
  return undefined;
}
