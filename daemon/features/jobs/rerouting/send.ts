// Takes jobs back from a stopped printer, and releases each of them anew at a working one.

import { isTrustedProgram } from "#domain/access/actor.ts";
import type { CommandId, JobId, PrinterName } from "#domain/ids.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import { findPart, firstPartOf } from "#domain/jobs/job-parts.ts";
import { encodeRuleEffect } from "#domain/limits/rule-effect.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { ActRequest } from "#http/bulk-actions.ts";
import { isObserver } from "#http/change-settings.ts";
import { findLivePart } from "#printing/jobs/live-part.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import type { ReroutedJobView, ReroutingResultView } from "../routes/rerouting.ts";
import type { JobsContext } from "../service.ts";
import { type Consent, isAllowed, type Judgement, judgeJob, type Route, readBoxStops } from "./judgement.ts";
import { checkRoute, describeJob, refreshPrinters, toReroutedJobView } from "./plan.ts";

/** Each cancellation has a few seconds. Dozens at once would miss that time, and be canceled but not sent. */
const maxConcurrentStops = 4;

/**
 * Sends the jobs, and reports each under the id that the caller gave. An id also stands for the job's rest, and
 * a job that is already at the other printer is reported as sent. A request can thus be repeated after a crash
 * or a lost answer.
 */
export async function rerouteJobs(
  context: JobsContext,
  ids: readonly JobId[],
  { from, to }: Pick<Route, "from" | "to">,
  request: ActRequest,
): Promise<ReroutingResultView | Refusal> {
  await refreshPrinters(context, [from, to]);
  const asked = new Map(ids.map((id) => [firstPartOf(id), id]));
  const arrived = [...asked.values()].flatMap((id) => describeIfArrived(context, id, to) ?? []);
  if (from !== to && arrived.length === asked.size) return { jobs: arrived, gone: [] };
  const source = checkRoute(context, from, to);
  if (isRefusal(source)) return source;
  const waiting = context.accounting
    .query({ name: "jobs", waitsFor: from })
    .filter(({ id }) => asked.has(firstPartOf(id)));
  const route = { from, to, boxStops: await readBoxStops(context, from, waiting) };
  const takenBack = await takeAllBack(context, waiting, route, request);
  const jobs = [...arrived];
  for (const job of waiting) {
    const first = takenBack.get(job) ?? "gone";
    const outcome = isAllowed(first)
      ? await releaseAgain(context, job, first.consent, route, request)
      : first;
    const id = asked.get(firstPartOf(job.id)) ?? job.id;
    jobs.push({ ...toReroutedJobView(context, job, outcome, request.language), id });
  }
  return { jobs, gone: [...new Set(ids)].filter((id) => !jobs.some((job) => job.id === id)) };
}

/** Describes a job whose last part is printing at this printer, or was recently completed there. */
function describeIfArrived(
  context: JobsContext,
  id: JobId,
  printer: PrinterName,
): ReroutedJobView | undefined {
  const { accounting } = context;
  const live = findLivePart(accounting, id);
  if (live) {
    const reservation = live.reservation && accounting.query({ name: "reservation", id: live.reservation });
    if (reservation?.printer !== printer) return undefined;
    return { ...describeJob(context, live), id, price: reservation.quote.total };
  }
  return findPart(id, (part) => {
    const ended = accounting.query({ name: "ended-job", id: part });
    if (ended?.state !== "completed" || ended.job.printer !== printer) return undefined;
    return { ...describeJob(context, ended.job), id, price: ended.charged };
  });
}

/** Begins with the job that was released last. Otherwise the box would hand the next one to the stopped printer. */
async function takeAllBack(
  context: JobsContext,
  jobs: readonly Job[],
  route: Route,
  request: ActRequest,
): Promise<Map<Job, Judgement>> {
  const releasedAt = ({ reservation: id }: Job): number =>
    id === undefined ? 0 : (context.accounting.query({ name: "reservation", id })?.at ?? 0);
  const judged = await mapInTurns(jobs, (job) => [job, judgeJob(context, job, route)] as const);
  const pending = judged
    .sort(([a], [b]) => releasedAt(a) - releasedAt(b))
    .reverse()
    .values();
  const outcomes = new Map<Job, Judgement>();
  const worker = async (): Promise<void> => {
    for (const [job, judgement] of pending)
      outcomes.set(job, await takeBack(context, job, judgement, request));
  };
  await Promise.all(Array.from({ length: maxConcurrentStops }, worker));
  return outcomes;
}

/** Cancels a job that may be sent at its printer, and lowers its price limit by what was charged there. */
async function takeBack(
  context: JobsContext,
  job: Job,
  judgement: Judgement,
  { by }: ActRequest,
): Promise<Judgement> {
  if (!isAllowed(judgement) || isHeld(job)) return judgement;
  // The voters would refuse the move, because an observer cannot prove who uses its command line.
  if (judgement.queue !== job.queue && isObserver(context) && isTrustedProgram(by))
    return refuse("browser-needed");
  const stopped = await context.stops.stop({ job: job.id, by, elsewhere: "if-stalled" });
  if (isRefusal(stopped)) return stopped.refused === "job-not-possible" ? "still-printing" : stopped;
  if (!stopped.settled) return refuse("rest-not-ready");
  const { quote, maxPrice } = judgement.consent;
  return { ...judgement, consent: { quote, maxPrice: maxPrice - stopped.settled.charged } };
}

/** Judges the held job or its rest again, and releases it. After a refusal it returns to its queue. */
async function releaseAgain(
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
