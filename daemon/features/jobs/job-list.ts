// Lists of live and ended jobs: filtered, sorted and cut into pages.
import { endedView, jobView } from "./job-view.ts";
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import type { RowId } from "../../domain/ids.ts";
import { isHeld, isUnowned, type Job } from "../../domain/job.ts";
import { isRefusal, refuse } from "../../domain/refusal.ts";
import type { jobRoutes } from "./routes/jobs.ts";
import type { EndedJobsQuery } from "../../books/index.ts";
import type { Call } from "../../http/handler.ts";
import { asked, cursorOf, type ListSource, pageOf } from "../../http/lists.ts";
import type { JobsContext } from "./service.ts";
import type { Language } from "../../words/index.ts";
import { withUser } from "../../http/find-user.ts";

/** Lists live jobs, or ended ones where the query asks for them. */
export function listJobs(deps: JobsContext, query: JobsQuery, language: Language) {
  const owner = query.user === undefined ? undefined : withUser(deps, query.user, (user) => user);
  if (isRefusal(owner)) return owner;
  const { held, unclaimed, ended, review, state, printer, from = 0, to = Number.MAX_SAFE_INTEGER } = query;
  const whose = owner ? { user: owner.id } : {};
  if (ended || review || state) return endedJobs(deps, query, { ...whose, review: review ?? false });
  const found = deps.accounting
    .query({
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
}

type JobsQuery = Call<(typeof jobRoutes)["GET /api/v1/jobs"]>["query"];
type JobColumn = "number" | "title" | "user" | "state" | "queue" | "since";

function liveColumns(deps: Core): ListSource<Job, JobColumn> {
  const login = ({ sender }: Job): string =>
    (sender.user === undefined ? undefined : deps.accounting.query({ name: "user", id: sender.user })?.login) ??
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
  deps: Core,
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
