// Get-Jobs and Get-Job-Attributes. Jobs of others are a number and a state.
import { isEnded, type JobState } from "../../../domain/job.ts";
import type { Queue } from "../../../domain/printing.ts";
import { type Answer, ok, say, unsupportedOf } from "../answer.ts";
import { booleanOf, find, numberOf, numbersOf, textOf } from "../../../ipp-protocol/build.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import type { JobView } from "../print-service.ts";
import { jobGroup, queueOf, stateFor } from "../job-attributes.ts";
import type { Group } from "../../../ipp-protocol/message.ts";
import type { Call, IppContext } from "../ipp-context.ts";
import { isMine } from "../sender.ts";
import { addressed, isAddressed } from "./target-job.ts";

/** Get-Job-Attributes: describes one job, as far as the caller may see it. */
export function getJobAttributes(call: Call, context: IppContext): Answer {
  const found = addressed(call, context);
  return isAddressed(found) ? ok(jobGroup(call, context, found.view, found.state, ["all"])) : found;
}

/** Longer lists are asked for from a first-job-id on. */
const mostListed = 500;

const chosen: Readonly<Record<string, (state: JobState) => boolean>> = {
  all: () => true,
  completed: isEnded,
  "not-completed": (state) => !isEnded(state),
  ...Object.fromEntries(
    (["aborted", "canceled", "pending", "pending-held", "processing", "processing-stopped"] as const).map(
      (each) => [each, (state: JobState) => state === each],
    ),
  ),
};

/** Get-Jobs: lists the jobs of a queue by `which-jobs`, up to a limit. */
export function getJobs(call: Call, context: IppContext): Answer {
  const { queue, operation } = call;
  if (queue === undefined) return say(statuses.badRequest, "There is no printer-uri.");
  const which = textOf(operation, "which-jobs") ?? "not-completed";
  const wanted = Object.hasOwn(chosen, which) ? chosen[which] : undefined;
  if (wanted === undefined) {
    return unsupportedOf(
      statuses.attributesOrValuesNotSupported,
      call.operation,
      "which-jobs",
      "Jobs are not listed by that.",
    );
  }
  const limit = numberOf(operation, "limit") ?? mostListed;
  if (limit < 1) return say(statuses.badRequest, "The limit is not at least 1.");
  // PWG 5100.13 §5.4: of what is listed, the first that is wanted.
  let before = (numberOf(operation, "first-index") ?? 1) - 1;
  const listed: Group[] = [];
  for (const view of candidates(call, context, queue, which)) {
    const state = stateFor(call, view, call.box ? queueOf(view, context) : queue);
    if (!wanted(state.state) || before-- > 0) continue;
    listed.push(jobGroup(call, context, view, state, ["job-id", "job-uri"]));
    if (listed.length >= Math.min(limit, mostListed)) break;
  }
  return ok(...listed);
}

/**
 * Yields live jobs, oldest first, then ended ones, newest first (RFC 8011 §4.2.6.2). A live job may be reported as completed. Own jobs that
 * wait for a card come newest first, since no order of their ends is known: Android cancels the first of the list, and means the one it has
 * just sent.
 */
function* candidates(call: Call, context: IppContext, queue: Queue, which: string): Generator<JobView> {
  const mine = booleanOf(call.operation, "my-jobs") === true;
  const first = numberOf(call.operation, "first-job-id") ?? 1;
  const ids =
    find(call.operation, "job-ids") === undefined ? undefined : new Set(numbersOf(call.operation, "job-ids"));
  for (const ended of which === "not-completed" ? [false] : [false, true]) {
    const views = context.service.list({ ended });
    for (const view of mine && !ended && queue.mode === "pull" ? views.toReversed() : views) {
      const { job } = view;
      if (
        (job.queue !== queue.name && !call.box) ||
        job.number < first ||
        (ids && !ids.has(job.number)) ||
        (mine && !isMine(call, job, context.service))
      )
        continue;
      yield view;
    }
  }
}
