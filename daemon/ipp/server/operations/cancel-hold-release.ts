// The operations Cancel-Job, Cancel-My-Jobs, Cancel-Jobs, Hold-Job and Release-Job. A client cannot release a
// job that is waiting for its owner's card.
import { isEnded } from "#domain/jobs/job-phase.ts";
import { isRefusal } from "#domain/refusal.ts";
import { numbersOf, textOf } from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import { actorOfCall, isCallersJob, mayChangeJob } from "../call-identity.ts";
import { findJobQueue, jobStateForCall } from "../job-attributes.ts";
import { type Hold, holdKeywordOf, holdsOffered, toHoldFields } from "../job-template-reader.ts";
import type { JobView } from "../print-service-interface.ts";
import type { Call, IppContext } from "../request-validation.ts";
import {
  type IppResponse,
  noQueueResponse,
  okResponse,
  refusalResponse,
  statusResponse,
  translated,
  unsupportedAttributeResponse,
} from "../responses.ts";
import {
  type AddressedJob,
  buildJobResponse,
  findJobToChange,
  findOwnedJob,
  isAddressedJob,
} from "./target-job.ts";

const wrongStateResponse = (found: AddressedJob): IppResponse =>
  statusResponse(statuses.notPossible, translated("ipp.job.wrong-state", { state: found.state.state }));

/** Cancel-Job: cancels a job that the caller may change and that has not ended. */
export async function cancelJob(call: Call, context: IppContext): Promise<IppResponse> {
  const found = findJobToChange(call, context);
  if (!isAddressedJob(found)) return found;
  if (isEnded(found.state.state)) return wrongStateResponse(found);
  const result = await context.service.cancel(found.view.job.id, actorOfCall(call));
  return isRefusal(result) ? refusalResponse(result, context.currency) : okResponse();
}

/**
 * Cancel-My-Jobs: cancels all of the caller's jobs, or those in `job-ids`. Cancels nothing if a listed job is
 * someone else's or has ended (PWG 5100.11 §5.3).
 */
export async function cancelMyJobs(call: Call, context: IppContext): Promise<IppResponse> {
  const { queue } = call;
  if (queue === undefined) return noQueueResponse;
  const live = context.service
    .list({ ended: false })
    .filter(({ job }) => (call.box || job.queue === queue.name) && isCallersJob(call, job, context.service));
  const unfinished = live.filter(
    (view) =>
      mayChangeJob(call, view.job, context) &&
      !isEnded(jobStateForCall(call, view, findJobQueue(view, context)).state),
  );
  return cancelChosen(unfinished, call, context);
}

/** Cancel-Jobs, for administrators: cancels all jobs of a queue, or those in `job-ids` (PWG 5100.11 §5.2). */
export async function cancelJobs(call: Call, context: IppContext): Promise<IppResponse> {
  const { queue } = call;
  if (queue === undefined) return noQueueResponse;
  const live = context.service.list({ ended: false }).filter(({ job }) => job.queue === queue.name);
  return cancelChosen(live, call, context);
}

/** Cancels the jobs that `job-ids` names, or else all. A number names a job of this box: others use it too. */
async function cancelChosen(
  views: readonly JobView[],
  call: Call,
  context: IppContext,
): Promise<IppResponse> {
  const ids = new Set(numbersOf(call.operation, "job-ids"));
  const named = views.filter(({ job }) => job.spoolBox === context.service.box && ids.has(job.number));
  if (named.length < ids.size)
    return unsupportedAttributeResponse(
      statuses.notPossible,
      call.operation,
      "job-ids",
      translated("ipp.job.unknown"),
    );
  for (const { job } of ids.size === 0 ? views : named) {
    const result = await context.service.cancel(job.id, actorOfCall(call));
    // A job that has just ended by itself counts as canceled.
    if (isRefusal(result) && result.refused !== "job-not-possible" && result.refused !== "job-not-found")
      return refusalResponse(result, context.currency);
  }
  return okResponse();
}

/** Hold-Job: holds a job until a time that its queue offers; without `job-hold-until`, indefinitely. */
export async function holdJob(call: Call, context: IppContext): Promise<IppResponse> {
  const found = findJobToChange(call, context);
  if (!isAddressedJob(found)) return found;
  const requestedHold = textOf(call.operation, "job-hold-until") ?? "indefinite";
  const hold = found.queue && holdsOffered(found.queue).find((each) => each === requestedHold);
  if (hold === undefined) {
    return unsupportedAttributeResponse(
      statuses.attributesOrValuesNotSupported,
      call.operation,
      "job-hold-until",
      "A job cannot be held until then here.",
    );
  }
  return changeHold(call, context, hold);
}

/**
 * Release-Job: lifts only a hold that the client itself set with `job-hold-until`. A job with the state
 * reason `job-release-wait` still waits for its owner to release it with a card, so the job's user name is enough.
 */
export const releaseJob = (call: Call, context: IppContext): Promise<IppResponse> =>
  changeHold(call, context, "no-hold");

async function changeHold(call: Call, context: IppContext, hold: Hold): Promise<IppResponse> {
  const found = findOwnedJob(call, context);
  if (!isAddressedJob(found)) return found;
  const { job, state } = found.view;
  if (isEnded(found.state.state) || state === "processing" || state === "processing-stopped")
    return wrongStateResponse(found);
  const currentHold = holdKeywordOf(job);
  if (hold === "no-hold" && currentHold === hold)
    return statusResponse(statuses.notPossible, translated("ipp.job.held"));
  if (hold === currentHold) return buildJobResponse(call, context, job);
  return buildJobResponse(
    call,
    context,
    await context.service.change(job.id, toHoldFields(hold), actorOfCall(call)),
  );
}
