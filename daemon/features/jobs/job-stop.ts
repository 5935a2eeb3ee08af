// Stops and deletes jobs, for operators and for their owners: one that is being printed is stopped before it is deleted.
import type { CommandId, JobId } from "../../domain/ids.ts";
import { mayUndo } from "../../domain/actor.ts";
import { isHeld, isLeaving, type Job } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal, type Refusal, type RefusalCode, refuse } from "../../domain/refusal.ts";
import type { StopRequest } from "../../printing/jobs/stops.ts";
import { isFault } from "../../runtime/faults.ts";
import type { Language } from "../../words/index.ts";
import { stoppedSentence } from "../../words/stopped.ts";
import type { StoppedView } from "../../http/schemas/shapes.ts";
import { printerName } from "../../http/printer-titles.ts";
import type { JobsContext } from "./service.ts";

/** Stops a job that is being printed, and answers what came out, what was charged, and a sentence about it. */
export async function stopJob(
  deps: JobsContext,
  request: StopRequest,
  language: Language,
): Promise<StoppedView | Refusal> {
  // Outside the scope of who asks.
  if (!deps.accounting.query({ name: "job", id: request.job })) return refuse("job-not-found");
  const stopped = await deps.stops.stop(request);
  if (isRefusal(stopped)) return stopped;
  const { printer, settled, deleted = false } = stopped;
  const sentence = stoppedSentence(
    language,
    { ...stopped, printer: printerName(deps, printer) },
    deps.currency,
  );
  if (!settled) return { done: true, printer, sentence };
  const { impressions, charged, refunded, heldAgain } = settled;
  return { done: true, printer, impressions, charged, refunded, held: heldAgain && !deleted, sentence };
}

interface Deletion {
  readonly job: JobId;
  readonly by: Actor;
  readonly reason: string;
  readonly id?: CommandId;
}

/**
 * Deletes a waiting job some seconds later, so that it can be undone. One at a printer would be on paper by then, and one whose box is silent
 * may be out of reach: both are decided at once, so that the answer is true.
 */
export async function deleteSoon(
  deps: JobsContext,
  deletion: Deletion,
  undoS: number | undefined,
  language: Language,
): Promise<StoppedView | Refusal> {
  const { job: id, by } = deletion;
  const job = deps.accounting.query({ name: "job", id });
  // Deleting an unclaimed job may be refused, and the caller must hear that at once.
  const isAtOnce =
    undoS === undefined ||
    job?.sender.user === undefined ||
    deps.stops.isPrinting(id) ||
    deps.away(job) !== undefined;
  if (isAtOnce) return deleteJob(deps, deletion, language);
  const ms = undoS * 1000;
  const marking = markDeletion(deps, { job: id, by }, ms + decidingMs);
  deps.deletions.begin(id, {
    by,
    ms,
    act: async () => (isMarked(await marking) && isKept(deps, id)) || deleteNow(deps, deletion, language),
  });
  const marked = await marking;
  // Another box was faster: it is stopped there.
  if (marked && isRefusal(marked) && deps.stops.isPrinting(id) && deps.deletions.undo(id, by))
    return deleteJob(deps, deletion, language);
  return { done: true, pending: true };
}

/** Time for the deletion itself, once it cannot be undone any more. */
const decidingMs = 10_000;

const isMarked = (marked: Job | Refusal | undefined): boolean => marked !== undefined && !isRefusal(marked);

/**
 * Tells the other boxes of a deletion that can be undone for `ms`, or of its end. A box that is cut off cannot: the job is deleted, or kept, all the
 * same.
 */
async function markDeletion(
  { accounting, log }: JobsContext,
  { job, by }: Pick<Deletion, "job" | "by">,
  ms: number,
): Promise<Job | Refusal | undefined> {
  try {
    return await accounting.execute({ name: "delete-later", job, ms, by });
  } catch (error) {
    log.warn("the other boxes do not know of a deletion that can be undone", { job, error });
    return undefined;
  }
}

/** Says whether the deletion was undone at another box. */
function isKept({ accounting }: JobsContext, id: JobId): boolean {
  const job = accounting.query({ name: "job", id });
  return job !== undefined && isHeld(job) && job.leaving === undefined;
}

/** Says whether the job is to be deleted, by this box or another. */
export const isToBeDeleted = (
  { deletions, clock }: Pick<JobsContext, "deletions" | "clock">,
  job: Job,
): boolean => isHeld(job) && (deletions.has(job.id) || isLeaving(job, clock.now()));

/** Says whether `by` can undo the deletion of a job. */
export const canKeep = ({ deletions }: JobsContext, { id, leaving }: Job, by: Actor): boolean =>
  deletions.has(id) ? deletions.canUndo(id, by) : leaving !== undefined && mayUndo(leaving.by, by);

/** Refusals that end when boxes answer again. */
const passing: ReadonlySet<RefusalCode> = new Set(["box-cut-off", "job-prints-elsewhere"]);

/** Answers whether the deletion is decided. Another box may print the job by now: it is stopped there. */
async function deleteNow(deps: JobsContext, deletion: Deletion, language: Language): Promise<boolean> {
  const { job } = deletion;
  try {
    const outcome = await deleteJob(deps, deletion, language);
    if (!isRefusal(outcome)) return true;
    deps.log.info("a deleted job stays", { job, refusal: outcome.refused });
    return !passing.has(outcome.refused);
  } catch (error) {
    deps.log.warn("a deleted job stays", { job, error });
    return !isFault(error) || error.retry === "never";
  }
}

/** Takes back a deletion that has not begun. A waiting job without one is kept already. */
export async function keepJob(deps: JobsContext, id: JobId, by: Actor): Promise<Job | Refusal> {
  const { accounting, deletions, clock } = deps;
  const job = accounting.query({ name: "job", id });
  if (!job) return refuse("job-not-found");
  const isUndone = deletions.undo(id, by);
  if (!isUndone && (!isHeld(job) || deletions.has(id))) return refuse("job-not-possible");
  if (!isLeaving(job, clock.now())) return job;
  const kept = await markDeletion(deps, { job: id, by }, 0);
  const { leaving: _, ...waiting } = job;
  return kept && (!isUndone || !isRefusal(kept)) ? kept : waiting;
}

/** Deletes a job; one that is being printed is stopped first. */
export async function deleteJob(
  deps: JobsContext,
  { reason, ...request }: Deletion,
  language: Language,
): Promise<StoppedView | Refusal> {
  const { job, by } = request;
  if (deps.stops.isPrinting(job)) {
    const stopped = await stopJob(deps, { job, by, delete: reason }, language);
    // The job may have ended, or been held again, before the stop reached it.
    if (!isRefusal(stopped) || stopped.refused !== "job-not-printing") return stopped;
  }
  return deps.accounting.execute({ name: "cancel-job", ...request, reason });
}
