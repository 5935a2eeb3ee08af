// Stops and deletes jobs for operators and owners. A job that is printing is stopped before it is deleted.

import { mayUndo } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId, JobId, UserId } from "#domain/ids.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import { phaseOf } from "#domain/jobs/job-phase.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, type Refusal, type RefusalCode, refuse } from "#domain/refusal.ts";
import { printerDisplayName } from "#http/printer-titles.ts";
import type { StoppedView } from "#http/schemas/shapes.ts";
import type { StopRequest } from "#printing/jobs/stop-printing.ts";
import { isFault } from "#runtime/faults.ts";
import type { Language } from "#words/index.ts";
import { stoppedSentence } from "#words/printing/stopped.ts";
import type { JobsContext } from "./service.ts";

/**
 * Stops a job that is printing, and returns the pages printed, the amount charged and a sentence for the
 * user.
 */
export async function stopJob(
  context: JobsContext,
  request: StopRequest,
  language: Language,
): Promise<StoppedView | Refusal> {
  // This query also finds nothing for a job that the caller is not allowed to see.
  if (!context.accounting.query({ name: "job", id: request.job })) return refuse("job-not-found");
  const stopped = await context.stops.stop(request);
  if (isRefusal(stopped)) return stopped;
  const { printer, settled, deleted = false } = stopped;
  const sentence = stoppedSentence(
    language,
    { ...stopped, printer: printerDisplayName(context, printer) },
    context.currency,
  );
  if (!settled) return { done: true, printer, sentence };
  const { impressions, charged, refunded, heldAgain } = settled;
  return {
    done: true,
    printer,
    impressions,
    charged,
    refunded,
    held: heldAgain && !deleted,
    sentence,
    ...defined({ restJob: settled.rest && restIdOf(request.job) }),
  };
}

interface Deletion {
  readonly job: JobId;
  readonly by: Actor;
  readonly reason: string;
  readonly id?: CommandId;
  /** The owner who says that the job is not theirs. It then only leaves their list. */
  readonly disownedBy?: UserId;
}

/**
 * Deletes a held job after a delay of `undoS` seconds, during which the deletion can be undone. There is no
 * delay if the job is printing or the box that stores it is unreachable, because a delayed deletion might
 * then fail.
 */
export async function deleteSoon(
  context: JobsContext,
  deletion: Deletion,
  undoS: number | undefined,
  language: Language,
): Promise<StoppedView | Refusal> {
  const { job: id, by } = deletion;
  const job = context.accounting.query({ name: "job", id });
  // A job that does not belong to any user yet is also deleted at once. Deleting such a job can be refused,
  // and the caller needs to learn that now.
  const isAtOnce =
    undoS === undefined ||
    job?.sender.user === undefined ||
    context.stops.isPrinting(id) ||
    context.unreachableBox(job) !== undefined;
  if (isAtOnce) return deleteJob(context, deletion, language);
  const ms = undoS * 1000;
  const marking = markDeletion(context, { job: id, by }, ms + deletionGraceMs);
  context.deletions.begin(id, {
    by,
    ms,
    act: async () =>
      (isMarked(await marking) && wasUndoneElsewhere(context, id)) || deleteNow(context, deletion, language),
  });
  const marked = await marking;
  // Another box began printing the job first, so stop and delete it now.
  if (marked && isRefusal(marked) && context.stops.isPrinting(id) && context.deletions.undo(id, by))
    return deleteJob(context, deletion, language);
  return { done: true, pending: true };
}

/** Time allowed for the deletion itself after the undo period. */
const deletionGraceMs = 10_000;

const isMarked = (marked: Job | Refusal | undefined): boolean => marked !== undefined && !isRefusal(marked);

/**
 * Tells the other boxes that a job is about to be deleted, and that this can be undone for `ms`. An `ms` of 0
 * tells them that the deletion was undone. If this box is cut off from the cluster, it proceeds without
 * telling them.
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
function wasUndoneElsewhere({ accounting }: JobsContext, id: JobId): boolean {
  const job = accounting.query({ name: "job", id });
  return job !== undefined && isHeld(job) && job.leaving === undefined;
}

/** Says whether the job is to be deleted, by this box or another. */
export const isToBeDeleted = (
  { deletions, clock }: Pick<JobsContext, "deletions" | "clock">,
  job: Job,
): boolean => phaseOf(job, clock.now()) === "deleting" || (isHeld(job) && deletions.has(job.id));

/** Says whether `by` can undo the deletion of a job. */
export const canUndoDeletion = ({ deletions }: JobsContext, { id, leaving }: Job, by: Actor): boolean =>
  deletions.has(id) ? deletions.canUndo(id, by) : leaving !== undefined && mayUndo(leaving.by, by);

/** Temporary refusals, which end when the boxes can reach each other again. */
const temporaryRefusals: ReadonlySet<RefusalCode> = new Set(["box-cut-off", "job-prints-elsewhere"]);

/**
 * Carries out a delayed deletion, stopping the job if a box is printing it by now. Returns false if the
 * deletion should be retried.
 */
async function deleteNow(context: JobsContext, deletion: Deletion, language: Language): Promise<boolean> {
  const { job } = deletion;
  try {
    const outcome = await deleteJob(context, deletion, language);
    if (!isRefusal(outcome)) return true;
    context.log.info("a deleted job stays", { job, refusal: outcome.refused });
    return !temporaryRefusals.has(outcome.refused);
  } catch (error) {
    context.log.warn("a deleted job stays", { job, error });
    return !isFault(error) || error.retry === "never";
  }
}

/** Undoes a job's pending deletion. Also succeeds for a held job that is not being deleted. */
export async function keepJob(context: JobsContext, id: JobId, by: Actor): Promise<Job | Refusal> {
  const { accounting, deletions, clock } = context;
  const job = accounting.query({ name: "job", id });
  if (!job) return refuse("job-not-found");
  const isUndone = deletions.undo(id, by);
  if (!isUndone && (!isHeld(job) || deletions.has(id))) return refuse("job-not-possible");
  if (phaseOf(job, clock.now()) !== "deleting") return job;
  const unmarked = await markDeletion(context, { job: id, by }, 0);
  const { leaving: _, ...waiting } = job;
  return unmarked && (!isUndone || !isRefusal(unmarked)) ? unmarked : waiting;
}

/** Deletes a job; one that is being printed is stopped first. */
export async function deleteJob(
  context: JobsContext,
  { reason, disownedBy, ...request }: Deletion,
  language: Language,
): Promise<StoppedView | Refusal> {
  const { job, by } = request;
  if (disownedBy) return context.accounting.execute({ name: "disown-job", ...request, user: disownedBy });
  if (context.stops.isPrinting(job)) {
    const stopped = await stopJob(context, { job, by, delete: reason }, language);
    // The job may have ended, or been held again, before the stop reached it.
    if (!isRefusal(stopped) || stopped.refused !== "job-not-printing") return stopped;
  }
  return context.accounting.execute({ name: "cancel-job", ...request, reason });
}
