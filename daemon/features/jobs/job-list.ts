// Lists of live and ended jobs: filtered, sorted and cut into pages.

import type { EndedJobsQuery } from "#books/index.ts";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { RowId } from "#domain/ids.ts";
import { isUnowned, type Job } from "#domain/jobs/job.ts";
import { phaseOf } from "#domain/jobs/job-phase.ts";
import { badInput, isRefusal } from "#domain/refusal.ts";
import { withActiveOrClosedUser } from "#http/find-user.ts";
import type { Call } from "#http/handler.ts";
import { encodeCursor, type ListSource, paginateRows, parseListQuery } from "#http/lists.ts";
import { finishInTurns, mapInTurns } from "#runtime/event-loop.ts";
import type { Language } from "#words/index.ts";
import { buildEndedJobView, buildJobView } from "./job-view.ts";
import type { jobRoutes } from "./routes/jobs.ts";
import type { JobsContext } from "./service.ts";

/** Lists live jobs, or ended ones where the query asks for them. */
export async function listJobs(context: JobsContext, query: JobsQuery, language: Language) {
  const owner =
    query.user === undefined ? undefined : withActiveOrClosedUser(context, query.user, (user) => user);
  if (isRefusal(owner)) return owner;
  const { held, unclaimed, ended, review, state, printer, from = 0, to = Number.MAX_SAFE_INTEGER } = query;
  const { waitsFor } = query;
  if (waitsFor && (ended || review || state)) return { jobs: [], total: 0 };
  const ownerFilter = owner ? { user: owner.id } : {};
  if (ended || review || state)
    return listEndedJobs(
      context,
      query,
      { ...ownerFilter, joined: owner?.joinedFrom, review: review ?? false },
      language,
    );
  const found = context.accounting
    .query({
      name: "jobs",
      ...defined({ held, unclaimed, waitsFor }),
      ...ownerFilter,
    })
    .filter((job) => unclaimed || waitsFor || phaseOf(job) !== "unowned")
    .filter(({ createdAt, printer: at }) => createdAt >= from && createdAt < to && (printer ?? at) === at);
  const page = await finishInTurns(paginateRows(found, query, liveColumns(context)));
  if (isRefusal(page)) return page;
  const { rows, ...rest } = page;
  return { jobs: await mapInTurns(rows, (job) => buildJobView(context, job, language)), ...rest };
}

type JobsQuery = Call<(typeof jobRoutes)["GET /api/v1/jobs"]>["query"];
type JobColumn = "number" | "title" | "user" | "state" | "queue" | "since";

function liveColumns(core: Core): ListSource<Job, JobColumn> {
  const login = ({ sender }: Job): string =>
    (sender.user === undefined
      ? undefined
      : core.accounting.query({ name: "user", id: sender.user })?.login) ?? sender.named;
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

/** Lists ended jobs from the ledger, newest first. Any other order needs a report. */
async function listEndedJobs(
  core: Core,
  { sort, search, after, limit, from, to, state, printer, printed, saved, ...query }: JobsQuery,
  ownerFilter: Pick<EndedJobsQuery, "user" | "joined" | "review">,
  language: Language,
) {
  if (sort !== "since") return badInput("sort", "ended");
  const paging = parseListQuery({ sort: "-ended", limit, ...defined({ after }) });
  if (isRefusal(paging)) return paging;
  const { group, department, paidBy, activity, format, source } = query;
  const { jobs, total } = await core.books.endedJobs({
    ...ownerFilter,
    facts: defined({ group, department, paidBy, activity, format, source }),
    ...defined({ saved }),
    limit: limit + 1, // the extra row shows whether there is a next page
    ...defined({ search, since: from, to, end: state, printer, printed }),
    ...(paging.after ? { before: paging.after.id as RowId } : {}),
  });
  const last = jobs[limit - 1];
  const next =
    jobs.length > limit && last ? { next: encodeCursor("-ended", { at: last.at, id: last.id }) } : {};
  return {
    jobs: await mapInTurns(jobs.slice(0, limit), (row) => buildEndedJobView(core, row, language)),
    total,
    ...next,
  };
}
