// Finds the job that a request refers to, and checks whether the caller may change it.
import type { Job } from "#domain/jobs/job.ts";
import { isEnded, shownStateOf } from "#domain/jobs/job-phase.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { group } from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { mayAccessJob, mayChangeJob } from "../call-identity.ts";
import type { ClientJobState } from "../client-quirks.ts";
import { buildShortJobGroup, findJobQueue, jobStateForCall } from "../job-attributes.ts";
import { isHiddenFrom } from "../outside-access.ts";
import type { JobView } from "../print-service-interface.ts";
import type { Call, IppContext } from "../request-validation.ts";
import { type IppResponse, okResponse, refusalResponse, statusResponse, translated } from "../responses.ts";

export interface AddressedJob {
  readonly view: JobView;
  readonly queue: Queue | undefined;
  readonly state: ClientJobState;
}

/** Distinguishes a found job from an error response. */
export const isAddressedJob = (value: AddressedJob | IppResponse): value is AddressedJob => "view" in value;

/**
 * Finds the job of a request by job-uri, or by printer-uri and job-id. A job is found only at its own queue.
 */
export function findAddressedJob(call: Call, context: IppContext): AddressedJob | IppResponse {
  if (call.jobNumber === undefined) return statusResponse(statuses.badRequest, "There is no job-id.");
  const view = context.service.find(call.jobNumber);
  if (
    view === undefined ||
    isHiddenFrom(call.connection.outside, view.job) ||
    (call.queue !== undefined && view.job.queue !== call.queue.name)
  )
    return statusResponse(statuses.notFound, translated("ipp.job.unknown"));
  const queue = findJobQueue(view, context);
  return { view, queue, state: jobStateForCall(call, view, queue) };
}

/** Operations that continue an open job. Their client is told to authenticate as it did for the job. */
const continueOperations: ReadonlySet<number> = new Set([
  operations.sendDocument,
  operations.sendUri,
  operations.closeJob,
]);

/** Finds the request's job, and refuses unless the caller may follow it. */
export function findOwnedJob(call: Call, context: IppContext): AddressedJob | IppResponse {
  const found = findAddressedJob(call, context);
  if (!isAddressedJob(found) || mayAccessJob(call, found.view.job, context.service)) return found;
  const { strength, address } = found.view.job.sender;
  const mayBeOwner = address === call.connection.address;
  if (mayBeOwner && strength === "proven") {
    const status = continueOperations.has(call.message.code)
      ? statuses.notAuthenticated
      : statuses.notAuthorized;
    return statusResponse(status, translated("ipp.job.needs-proof"));
  }
  const sentence = mayBeOwner ? "ipp.job.needs-proof" : "ipp.job.not-yours";
  return statusResponse(statuses.notAuthorized, translated(sentence));
}

/** Finds the request's job, and refuses unless the caller may change it. An ended job is left to the operation. */
export function findJobToChange(call: Call, context: IppContext): AddressedJob | IppResponse {
  const found = findOwnedJob(call, context);
  return !isAddressedJob(found) || isEnded(found.state.state) || mayChangeJob(call, found.view.job, context)
    ? found
    : statusResponse(statuses.notAuthorized, translated("ipp.job.needs-proof"));
}

/**
 * Builds the response after a job was created or changed. It lists the unsupported attributes that were
 * ignored.
 */
export function buildJobResponse(
  call: Call,
  context: IppContext,
  outcome: Job | Refusal,
  ignored: readonly Attribute[] = [],
): IppResponse {
  if (isRefusal(outcome)) return refusalResponse(outcome, context.currency);
  const view = context.service.find(outcome.number) ?? { job: outcome, ...shownStateOf(outcome) };
  const job = buildShortJobGroup(call, view, jobStateForCall(call, view, findJobQueue(view, context)));
  if (ignored.length === 0) return okResponse(job);
  return {
    status: statuses.okIgnoredOrSubstituted,
    sentence: translated("ipp.options.ignored", { options: ignored.map((each) => each.name).join(", ") }),
    groups: [group(tags.unsupported, ignored), job],
  };
}
