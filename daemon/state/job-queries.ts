// Answers queries about jobs and their releases. Reads only.
import { unreachable } from "../domain/bug.ts";
import { isHeld, type Job, mayReadBetter } from "../domain/job.ts";
import type { Quote } from "../domain/price.ts";
import { isRefusal, type Refusal } from "../domain/refusal.ts";
import { priceRelease } from "./decide/pricing.ts";
import { keys } from "./keys.ts";
import type { Answer, JobFilter, Query } from "./queries.ts";
import type { StateReader } from "./reader.ts";

export type JobQuery = Query<
  | "job"
  | "job-by-number"
  | "jobs"
  | "ended-job"
  | "ended-jobs"
  | "quote"
  | "reservation"
  | "reservations"
  | "resolution"
>;

export function jobQuestion(query: JobQuery, state: StateReader): Answer<JobQuery["name"]> {
  switch (query.name) {
    case "job":
      return state.jobs.job(query.id);
    case "job-by-number":
      return state.jobs.byNumber(query.number);
    case "jobs":
      return jobs(state, query);
    case "ended-job":
      return state.jobs.ended(query);
    case "ended-jobs":
      return state.jobs.allEnded();
    case "quote":
      return quoteJob(state, query);
    case "reservation":
      return state.get(keys.reservation(query.id));
    case "reservations":
      return [...state.scan("/q/reservation/")];
    case "resolution":
      return state.get(keys.resolve(query.id));
    default:
      return unreachable(query);
  }
}

/** A person's jobs by index; anything else walks the live jobs. Ids are UUIDv7, so their order is age. */
function jobs(state: StateReader, filter: JobFilter): Job[] {
  const found: Job[] = [];
  for (const job of filter.user === undefined ? state.jobs.all() : state.jobs.jobsOf(filter.user)) {
    if (filter.queue !== undefined && job.queue !== filter.queue) continue;
    if (filter.held !== undefined && isHeld(job) !== filter.held) continue;
    if (filter.unclaimed !== undefined && (job.sender.user === undefined) !== filter.unclaimed) continue;
    if (filter.open && !job.unsent && !job.holdUntil && !mayReadBetter(job)) continue;
    found.push(job);
  }
  return found.sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** Price of releasing the job now: at a printer, or at the cheapest that can take it. */
function quoteJob(state: StateReader, query: Query<"quote">): Quote | Refusal {
  const job = state.jobs.job(query.job);
  if (!job) return { refused: "job-not-found" };
  const ticket = query.ticket ?? job.ticket;
  const printers =
    query.printer === undefined ? (state.get(keys.queue(job.queue))?.printers ?? []) : [query.printer];
  let best: Quote | Refusal = { refused: "no-such-thing", with: { kind: "printer", name: "" } };
  for (const printer of printers) {
    const priced = priceRelease(state, job, printer, ticket, state.engines);
    if (isRefusal(priced)) {
      if (isRefusal(best)) best = priced;
    } else if (isRefusal(best) || priced.quote.total < best.total) best = priced.quote;
  }
  return best;
}
