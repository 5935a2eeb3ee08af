// Puts a job back among the held ones after a release that printed nothing, and tells its owner why.
import { isSameActor, isUser } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { isKeptAsRepeat, printsWithoutCard } from "#domain/jobs/automatic-print.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation, Resolution } from "#domain/jobs/charges/reservation.ts";
import { hasStrength, type Job, toHeldJob } from "#domain/jobs/job.ts";
import { causesOfQuestion, toUnprintedQuestion } from "#domain/jobs/job-question.ts";
import { findPrintEnd, isLastingRefusal } from "#domain/jobs/print-end.ts";
import { isPool } from "#domain/printers/pool.ts";
import { displayName } from "#domain/printers/printing.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { notifyOfQuestion, notifyRefusal, removeQuestionMessages } from "../reports/notifications.ts";
import { ownerOfJob } from "../users.ts";

interface UnprintedRelease {
  readonly how: Resolution;
  /** False if a byte may have reached the printer, or a person stopped the job. */
  readonly mayRetry: boolean;
  /** What the printer reported. A release that was voided never got as far. */
  readonly evidence?: Evidence;
}

/** Returns the job as it waits now. */
export function holdAgain(view: View, job: Job, reservation: Reservation, release: UnprintedRelease): Job {
  const { id, by, printer } = reservation;
  view.put(keys.resolve(id), release.how);
  const { reservation: _done, printer: _at, unsent: _before, question, ...rest } = job;
  const { user, strength } = job.sender;
  const queue = view.get(keys.queue(job.queue));
  const causes = listCausesToTell(view, job, reservation, release.evidence);
  const hasOtherPrinters = queue !== undefined && isPool(queue);
  const mayRetry = release.mayRetry && (hasOtherPrinters || !isLastingRefusal(causes));
  // Whoever answers a job's question expects it to print as if they had not been asked.
  const isAutomatic =
    queue !== undefined &&
    hasStrength(strength, "bound") &&
    printsWithoutCard(job, queue.mode, ownerOfJob(view, job));
  // A job that was already left to its owner after a failure stays theirs.
  const wasAsked = question?.refused !== "job-waited-too-long" || causesOfQuestion(question).length === 0;
  const isAnswered =
    mayRetry &&
    by.kind === "user" &&
    question !== undefined &&
    wasAsked &&
    isAutomatic &&
    !isKeptAsRepeat(job, queue.mode);
  // The box would not retry at a printer outside the queue, but at the one that they turned down.
  const isRetried = (mayRetry && by.kind === "box") || (isAnswered && queue.printers.includes(printer));
  // A pool goes on to its next printer, and tells the owner if none is left.
  const isTold = causes.length > 0 && !(isRetried && hasOtherPrinters);
  const told = isTold ? buildQuestion(view, job, reservation, causes, isRetried) : undefined;
  // A suggestion stays, so that the retry counts it as declined.
  const isSuggestionKept = question?.refused === "rule-suggests" && (isRetried || !told);
  const isOutdated = isAnswered || (!isRetried && causesOfQuestion(question).length > 0);
  const held = toHeldJob({
    ...rest,
    ...(isRetried ? { unsent: true } : {}),
    ...defined({ question: isSuggestionKept ? question : (told ?? (isOutdated ? undefined : question)) }),
    resolved: [...job.resolved, id],
  });
  view.put(keys.job(job.id), held);
  if (!user) return held;
  if (told && !(isRetried && job.unsent && by.kind === "box"))
    notifyOfQuestion(view, user, { id: `not-printed ${id}`, job: job.id, title: job.title, refusal: told });
  else if (!told && isAnswered && !isRetried) {
    const refusal = refuse("job-waited-too-long");
    notifyRefusal({ name: "tell-refusal", by, user, job: job.id, title: job.title, refusal }, view);
  } else if (!held.question && causesOfQuestion(question).length > 0)
    removeQuestionMessages(view, user, job.id);
  return held;
}

/** Whoever stops their own print knows why nothing came out. */
function listCausesToTell(
  view: View,
  job: Job,
  { by }: Reservation,
  evidence: Evidence | undefined,
): readonly string[] {
  if (!evidence) return [];
  const { causes } = findPrintEnd({ none: true, impressions: 0, evidence });
  const { stoppedBy } = evidence;
  if (!stoppedBy) return causes;
  const isByOther =
    stoppedBy.kind === "operator" && !isUser(stoppedBy, ownerOfJob(view, job)) && !isSameActor(stoppedBy, by);
  return isByOther ? [...causes, "job-canceled-by-operator"] : [];
}

function buildQuestion(
  view: View,
  { order }: Job,
  { printer }: Reservation,
  causes: readonly string[],
  isRetried: boolean,
): Refusal {
  const record = view.get(keys.printer(printer));
  const resentBy = isRetried ? "box" : order === undefined ? "owner" : "print-room";
  return toUnprintedQuestion({ printer: record ? displayName(record) : printer, causes, resentBy });
}
