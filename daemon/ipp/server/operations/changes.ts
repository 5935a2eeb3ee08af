// Cancel-Job, Cancel-My-Jobs, Cancel-Jobs, Hold-Job, Release-Job. A client cannot lift the wait for its owner's card.
import { isEnded } from "../../../domain/job.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { type Answer, ok, refused, say, unsupportedOf } from "../answer.ts";
import { numbersOf, textOf } from "../../../ipp-protocol/build.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import type { JobView } from "../print-service.ts";
import { queueOf, stateFor } from "../job-attributes.ts";
import type { Call, IppContext } from "../ipp-context.ts";
import { actorOf, isMine } from "../sender.ts";
import { heldFor, type Hold, holdOf, holdsOffered } from "../ticket.ts";
import { type AddressedJob, isAddressed, owned, tellJob } from "./target-job.ts";

const over = (found: AddressedJob): Answer => say(statuses.notPossible, `The job is ${found.state.state}.`);

/** Cancel-Job: cancels a job that the caller may change and that has not ended. */
export async function cancelJob(call: Call, context: IppContext): Promise<Answer> {
  const found = owned(call, context);
  if (!isAddressed(found)) return found;
  if (isEnded(found.state.state)) return over(found);
  const done = await context.service.cancel(found.view.job.id, actorOf(call));
  return isRefusal(done) ? refused(done, call.language, context.currency) : ok();
}

/**
 * Cancel-My-Jobs: cancels all of the caller's jobs, or those of `job-ids`; none if one of these is another's or over (PWG 5100.11 §5.3).
 */
export async function cancelMyJobs(call: Call, context: IppContext): Promise<Answer> {
  const { queue, operation } = call;
  if (queue === undefined) return say(statuses.badRequest, "There is no printer-uri.");
  const live = context.service
    .list({ ended: false })
    .filter(({ job }) => (call.box || job.queue === queue.name) && isMine(call, job, context.service));
  const mine = new Map(
    live
      .filter((view) => !isEnded(stateFor(call, view, queueOf(view, context)).state))
      .map((view) => [view.job.number, view]),
  );
  const ids = numbersOf(operation, "job-ids");
  if (ids.some((id) => !mine.has(id))) {
    return unsupportedOf(
      statuses.notPossible,
      call.operation,
      "job-ids",
      "One of the jobs is not yours, or is over.",
    );
  }
  const chosen: readonly JobView[] =
    ids.length === 0
      ? [...mine.values()]
      : ids.map((id) => mine.get(id)).filter((view) => view !== undefined);
  return cancelAll(chosen, call, context);
}

/** Cancels all jobs of a queue, or those of `job-ids`: for administrators (PWG 5100.11 §5.2). */
export async function cancelJobs(call: Call, context: IppContext): Promise<Answer> {
  const { queue } = call;
  if (queue === undefined) return say(statuses.badRequest, "There is no printer-uri.");
  const live = new Map(
    context.service
      .list({ ended: false })
      .filter(({ job }) => job.queue === queue.name)
      .map((view) => [view.job.number, view]),
  );
  const ids = numbersOf(call.operation, "job-ids");
  if (ids.some((id) => !live.has(id)))
    return unsupportedOf(statuses.notPossible, call.operation, "job-ids", "One of the jobs is over.");
  return cancelAll(
    ids.length === 0 ? [...live.values()] : ids.flatMap((id) => live.get(id) ?? []),
    call,
    context,
  );
}

async function cancelAll(views: readonly JobView[], call: Call, context: IppContext): Promise<Answer> {
  for (const { job } of views) {
    const done = await context.service.cancel(job.id, actorOf(call));
    // A job that has just ended by itself counts as canceled.
    if (isRefusal(done) && done.refused !== "job-not-possible" && done.refused !== "job-not-found")
      return refused(done, call.language, context.currency);
  }
  return ok();
}

/** Hold-Job: holds a job until a time that its queue offers; without `job-hold-until`, indefinitely. */
export async function holdJob(call: Call, context: IppContext): Promise<Answer> {
  const found = owned(call, context);
  if (!isAddressed(found)) return found;
  const asked = textOf(call.operation, "job-hold-until") ?? "indefinite";
  const hold = found.queue && holdsOffered(found.queue).find((each) => each === asked);
  if (hold === undefined) {
    return unsupportedOf(
      statuses.attributesOrValuesNotSupported,
      call.operation,
      "job-hold-until",
      "A job cannot be held until then here.",
    );
  }
  return changeHold(call, context, hold);
}

/** Lifts the client's own job-hold-until; `job-release-wait` stays until a card. */
export const releaseJob = (call: Call, context: IppContext): Promise<Answer> =>
  changeHold(call, context, "no-hold");

async function changeHold(call: Call, context: IppContext, hold: Hold): Promise<Answer> {
  const found = owned(call, context);
  if (!isAddressed(found)) return found;
  const { job, state } = found.view;
  if (isEnded(found.state.state) || state === "processing" || state === "processing-stopped")
    return over(found);
  const now = holdOf(job);
  if (hold === "no-hold" && now === hold)
    return say(
      statuses.notPossible,
      "The job is not held by its client; its owner releases it at the printer.",
    );
  if (hold === now) return tellJob(call, context, job);
  return tellJob(call, context, await context.service.change(job.id, heldFor(hold), actorOf(call)));
}
