// The operations Get-Jobs and Get-Job-Attributes. For other people's jobs, only the number and state are
// shown.
import { isEnded, type JobState } from "#domain/jobs/job-phase.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { booleanOf, findAttribute, numberOf, numbersOf, textOf } from "#ipp-protocol/build.ts";
import { jobStates, statuses } from "#ipp-protocol/codes.ts";
import type { Group } from "#ipp-protocol/message.ts";
import { inTurns } from "#runtime/event-loop.ts";
import { isCallersJob } from "../call-identity.ts";
import { buildJobGroup, findJobQueue, jobStateForCall } from "../job-attributes.ts";
import { isHiddenFrom } from "../outside-access.ts";
import type { JobView } from "../print-service-interface.ts";
import type { Call, IppContext } from "../request-validation.ts";
import {
  type IppResponse,
  noQueueResponse,
  okResponse,
  statusResponse,
  unsupportedAttributeResponse,
} from "../responses.ts";
import { findAddressedJob, isAddressedJob } from "./target-job.ts";

/** Get-Job-Attributes: describes one job, as far as the caller may see it. */
export function getJobAttributes(call: Call, context: IppContext): IppResponse {
  const found = findAddressedJob(call, context);
  return isAddressedJob(found)
    ? okResponse(buildJobGroup(call, context, found.view, found.state, ["all"]))
    : found;
}

/** Maximum jobs in one response. Clients page through longer lists with `first-job-id`. */
const maxListedJobs = 500;

const stateFilters: Readonly<Record<string, (state: JobState) => boolean>> = {
  ...Object.fromEntries(Object.keys(jobStates).map((each) => [each, (state: JobState) => state === each])),
  all: () => true,
  completed: isEnded,
  "not-completed": (state) => !isEnded(state),
};

/** Get-Jobs: lists the jobs of a queue by `which-jobs`, up to a limit. */
export async function getJobs(call: Call, context: IppContext): Promise<IppResponse> {
  const { queue, operation } = call;
  if (queue === undefined) return noQueueResponse;
  const whichJobs = textOf(operation, "which-jobs") ?? "not-completed";
  const matchesState = Object.hasOwn(stateFilters, whichJobs) ? stateFilters[whichJobs] : undefined;
  if (matchesState === undefined) {
    return unsupportedAttributeResponse(
      statuses.attributesOrValuesNotSupported,
      call.operation,
      "which-jobs",
      "Jobs are not listed by that.",
    );
  }
  const limit = numberOf(operation, "limit") ?? maxListedJobs;
  if (limit < 1) return statusResponse(statuses.badRequest, "The limit is not at least 1.");
  // `first-index` is the 1-based position of the first matching job to return (PWG 5100.13 §5.4).
  let toSkip = (numberOf(operation, "first-index") ?? 1) - 1;
  const listed: Group[] = [];
  for await (const view of inTurns(listCandidateJobs(call, context, queue, whichJobs))) {
    const state = jobStateForCall(call, view, call.box ? findJobQueue(view, context) : queue);
    if (!matchesState(state.state) || toSkip-- > 0) continue;
    listed.push(buildJobGroup(call, context, view, state, ["job-id", "job-uri"]));
    if (listed.length >= Math.min(limit, maxListedJobs)) break;
  }
  return okResponse(...listed);
}

/**
 * Yields unfinished jobs, oldest first, then ended ones, newest first (RFC 8011 §4.2.6.2). Unfinished jobs
 * are included even if the client asks for completed ones, because some clients are told that a held job is
 * completed. On a queue in `pull` mode, jobs wait for their owners, so nobody knows in which order they will
 * finish. There the caller's own jobs come newest first. Android depends on that: it cancels the first job
 * listed, assuming that it is the one it just sent.
 */
function* listCandidateJobs(
  call: Call,
  context: IppContext,
  queue: Queue,
  whichJobs: string,
): Generator<JobView> {
  const onlyOwnJobs = booleanOf(call.operation, "my-jobs") === true;
  const firstJobId = numberOf(call.operation, "first-job-id") ?? 1;
  const ids =
    findAttribute(call.operation, "job-ids") === undefined
      ? undefined
      : new Set(numbersOf(call.operation, "job-ids"));
  for (const ended of whichJobs === "not-completed" ? [false] : [false, true]) {
    const views = context.service.list({ ended });
    for (const view of onlyOwnJobs && !ended && queue.mode === "pull" ? views.toReversed() : views) {
      const { job } = view;
      if (
        // The number of another box's job would lead the client to a job of this box.
        job.spoolBox !== context.service.box ||
        (job.queue !== queue.name && !call.box) ||
        isHiddenFrom(call.connection.outside, job) ||
        job.number < firstJobId ||
        (ids && !ids.has(job.number)) ||
        (onlyOwnJobs && !isCallersJob(call, job, context.service))
      )
        continue;
      yield view;
    }
  }
}
