// Takes jobs back from a stopped printer, and releases each of them anew at a working one.
import type { CommandId, JobId } from "../../../domain/ids.ts";
import { isHeld, type Job } from "../../../domain/job.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { encodeRuleEffect } from "../../../domain/rule-effect.ts";
import type { ActRequest } from "../../../http/bulk-actions.ts";
import { findLivePart } from "../../../printing/jobs/live-part.ts";
import type { ReroutedJobView, ReroutingResultView } from "../routes/rerouting.ts";
import type { JobsContext } from "../service.ts";
import { type Consent, isAllowed, type Judgement, judgeJob, type Route, readBoxStops } from "./judgement.ts";
import { checkRoute, toReroutedJobView } from "./plan.ts";

export async function rerouteJobs(
  context: JobsContext,
  ids: readonly JobId[],
  printers: Pick<Route, "from" | "to">,
  request: ActRequest,
): Promise<ReroutingResultView | Refusal> {
  const route = { ...printers, boxStops: await readBoxStops(context, printers.from) };
  const source = checkRoute(context, route.from, route.to);
  if (isRefusal(source)) return source;
  const waiting = context.accounting
    .query({ name: "jobs", waitsFor: route.from })
    .filter(({ id }) => ids.includes(id));
  // All are stopped at once and the newest first, so that none moves up into the stopped printer.
  const takenBack = await Promise.all(
    waiting.toReversed().map(async (job) => ({ job, first: await takeBack(context, job, route, request) })),
  );
  const jobs: ReroutedJobView[] = [];
  for (const { job, first } of takenBack.reverse()) {
    const outcome = isAllowed(first) ? await releaseAnew(context, job, first.consent, route, request) : first;
    jobs.push(toReroutedJobView(context, job, outcome, request.language));
  }
  return { jobs, gone: [...new Set(ids)].filter((id) => !waiting.some((job) => job.id === id)) };
}

/** Stops a job at its printer, unless it has to stay. What came out is taken off the price agreed. */
async function takeBack(
  context: JobsContext,
  job: Job,
  route: Route,
  { by }: ActRequest,
): Promise<Judgement> {
  const judgement = judgeJob(context, job, route);
  if (!isAllowed(judgement) || isHeld(job)) return judgement;
  const stopped = await context.stops.stop({ job: job.id, by, elsewhere: "if-stalled" });
  if (isRefusal(stopped)) return stopped.refused === "job-not-possible" ? "still-printing" : stopped;
  if (!stopped.settled) return refuse("rest-not-ready");
  const { quote, maxPrice } = judgement.consent;
  return { ...judgement, consent: { quote, maxPrice: maxPrice - stopped.settled.charged } };
}

async function releaseAnew(
  context: JobsContext,
  before: Job,
  consent: Consent,
  route: Route,
  { by, id }: ActRequest,
): Promise<Judgement> {
  const { accounting } = context;
  const job = findLivePart(accounting, before.id);
  // Somebody else may have released or reassigned the job in the meantime.
  if (!job || !isHeld(job) || job.attempt !== before.attempt || job.sender.user !== before.sender.user)
    return "gone";
  const judgement = judgeJob(context, job, route, consent);
  if (!isAllowed(judgement)) return judgement;
  const { queue, quote } = judgement;
  const move = { name: "move-job", by, job: job.id } as const;
  const moved = queue === job.queue ? job : await accounting.execute({ ...move, queue });
  if (isRefusal(moved)) return moved;
  const released = await context.release({
    id: `${id}.${job.id}` as CommandId,
    job: job.id,
    printer: route.to,
    by,
    shown: quote.total,
    effect: encodeRuleEffect(quote),
  });
  if (!isRefusal(released)) return judgement;
  if (queue !== job.queue) await accounting.execute({ ...move, queue: job.queue });
  return released;
}
