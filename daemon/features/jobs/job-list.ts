// Lists of live and ended jobs: filtered, sorted and cut into pages.

import type { EndedJobsQuery } from "#books/index.ts";
import type { EndedJobSums } from "#books/reports/ended-job-sums.ts";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { RowId } from "#domain/ids.ts";
import { isUnowned, type Job } from "#domain/jobs/job.ts";
import { phaseOf } from "#domain/jobs/job-phase.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { badInput, isRefusal } from "#domain/refusal.ts";
import { containsAllWords, foldForSearch, splitSearchWords } from "#domain/search-text.ts";
import { sumBy } from "#domain/sum.ts";
import { chargesOfJob, withCurrentPayer } from "#features/credit/index.ts";
import { withActiveOrClosedUser } from "#http/find-user.ts";
import type { Call } from "#http/handler.ts";
import { encodeCursor, type ListSource, paginateRows, parseListQuery } from "#http/lists.ts";
import { findSiteReach } from "#http/operator-scope.ts";
import { finishInTurns, flatMapInTurns, mapInTurns } from "#runtime/event-loop.ts";
import type { Language } from "#words/index.ts";
import { isToBeDeleted } from "./job-stop.ts";
import { buildEndedJobView, buildJobView, countImpressions } from "./job-view.ts";
import type { JobView, jobRoutes } from "./routes/jobs.ts";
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
  return {
    jobs: await mapInTurns(rows, (job) => buildJobView(context, job, language)),
    ...rest,
    ...(query.totals && { totals: await sumLiveJobs(context, found, query.search) }),
  };
}

/** Counts pages without pricing them, which would take a quote for each job. */
async function sumLiveJobs(context: JobsContext, jobs: readonly Job[], search = "") {
  const { text } = liveColumns(context);
  const words = splitSearchWords(search);
  const counts = await flatMapInTurns(jobs, (job) =>
    isToBeDeleted(context, job) || !containsAllWords(foldForSearch(text(job)), words)
      ? []
      : [countImpressions(job) ?? {}],
  );
  return {
    impressions: sumBy(counts, ({ impressions = 0 }) => impressions),
    impressionsColor: sumBy(counts, ({ impressionsColor = 0 }) => impressionsColor),
  };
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
  { sort, search, after, limit, from, to, state, printer, printed, saved, site, totals, ...query }: JobsQuery,
  ownerFilter: Pick<EndedJobsQuery, "user" | "joined" | "review">,
  language: Language,
) {
  if (sort !== "since") return badInput("sort", "ended");
  const paging = parseListQuery({ sort: "-ended", limit, ...defined({ after }) });
  if (isRefusal(paging)) return paging;
  const { group, department, paidBy, activity, format, source } = query;
  const reach = site === undefined ? undefined : findSiteReach(core, site);
  if (isRefusal(reach)) return reach;
  const { jobs, total, sums } = await core.books.endedJobs({
    ...ownerFilter,
    ...defined({ users: reach && core.accounting.query({ name: "people-within", reach }), withSums: totals }),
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
    jobs: await mapInTurns(jobs.slice(0, limit), (row) => ({
      ...buildEndedJobView(core, row, language),
      ...toRefundField(core, row),
    })),
    total,
    ...next,
    ...(sums && { totals: await addCurrentCharges(core, sums) }),
  };
}

function toRefundField(core: Core, row: JobRow): Pick<JobView, "refund"> {
  const charges = chargesOfJob(core, row);
  if (!charges.some(({ refund }) => refund)) return {};
  const isWhole = charges.every(
    ({ whole, refund }) =>
      (refund?.legs[0]?.amount ?? 0) >= whole.paid && (refund?.pages ?? whole.pages) >= whole.pages,
  );
  return { refund: isWhole ? "whole" : "part" };
}

/** Counts each job with the charge that its row in the list shows. */
async function addCurrentCharges(core: Core, { recharged, ...sums }: EndedJobSums) {
  const charges = await mapInTurns(recharged, (job) => {
    const row = core.books.endedJob(job);
    return row ? withCurrentPayer(core, row).charged : 0;
  });
  return { ...sums, charged: money(sums.charged + sumBy(charges, (charge) => charge)) };
}
