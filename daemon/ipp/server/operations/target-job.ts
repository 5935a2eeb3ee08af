// Finds the job that a request is about, and whether its caller may change it.
import type { Job } from "../../../domain/job.ts";
import type { Queue } from "../../../domain/printing.ts";
import { isRefusal, type Refusal } from "../../../domain/refusal.ts";
import { type Answer, ok, refused, say } from "../answer.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import type { JobView } from "../print-service.ts";
import { jobBriefly, queueOf, stateFor } from "../job-attributes.ts";
import { type Attribute, tags } from "../../../ipp-protocol/message.ts";
import { group } from "../../../ipp-protocol/build.ts";
import type { Call, IppContext } from "../ipp-context.ts";
import { mayTouch } from "../sender.ts";
import type { ClientJobState } from "../client-quirks.ts";

export interface AddressedJob {
  readonly view: JobView;
  readonly queue: Queue | undefined;
  readonly state: ClientJobState;
}

/** Tells a job that was found from the answer that refuses the request. */
export const isAddressed = (value: AddressedJob | Answer): value is AddressedJob => "view" in value;

/** Finds the job of a request by job-uri, or by printer-uri and job-id. A job is found only at its own queue. */
export function addressed(call: Call, context: IppContext): AddressedJob | Answer {
  if (call.jobNumber === undefined) return say(statuses.badRequest, "There is no job-id.");
  const view = context.service.find(call.jobNumber);
  if (view === undefined || (call.queue !== undefined && view.job.queue !== call.queue.name))
    return say(statuses.notFound, "There is no such job.");
  const queue = queueOf(view, context);
  return { view, queue, state: stateFor(call, view, queue) };
}

/** Finds the job of a request that changes it. */
export function owned(call: Call, context: IppContext): AddressedJob | Answer {
  const found = addressed(call, context);
  if (!isAddressed(found) || mayTouch(call, found.view.job, context.service)) return found;
  return say(statuses.notAuthorized, "This job is somebody else's.");
}

/**
 * Finds the job of a request that brings its document. A job that began with a user's proof is charged to them, so only that proof goes on
 * with it, not their address.
 */
export function fillable(call: Call, context: IppContext): AddressedJob | Answer {
  const found = owned(call, context);
  if (!isAddressed(found) || !needsProof(found.view.job) || call.proven?.id === found.view.job.sender.user)
    return found;
  return say(
    statuses.notAuthenticated,
    "Its sender signed in for this job; its document comes the same way.",
  );
}

/** Says whether a job's sender signed in for it: its document then needs a sign-in, too. */
export const needsProof = ({ sender }: Job): boolean => sender.strength === "proven";

/** The answer after a job was made or changed. What could not be had is named, and the job goes on without it. */
export function tellJob(
  call: Call,
  context: IppContext,
  outcome: Job | Refusal,
  ignored: readonly Attribute[] = [],
): Answer {
  if (isRefusal(outcome)) return refused(outcome, call.language, context.currency);
  const view = context.service.find(outcome.number) ?? {
    job: outcome,
    state: outcome.state,
    reasons: outcome.reasons,
  };
  const job = jobBriefly(call, view, stateFor(call, view, queueOf(view, context)));
  if (ignored.length === 0) return ok(job);
  return {
    status: statuses.okIgnoredOrSubstituted,
    sentence: `Not possible here, so left out: ${ignored.map((each) => each.name).join(", ")}.`,
    groups: [group(tags.unsupported, ignored), job],
  };
}
