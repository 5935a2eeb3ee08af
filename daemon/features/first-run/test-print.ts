// Submits and releases the test print of the first-run wizard.

import type { CommandId, JobId, PrinterName } from "#domain/ids.ts";
import { defaultDeletionReason, isHeld, type Job } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { type Language, say } from "#words/index.ts";
import type { FirstRunContext } from "./service.ts";

/**
 * Puts the test document into the default queue, as a job of the user with this login.
 * It will be refunded, unless this is an observer that cannot tell a voter so now.
 */
export async function submitTestPrint(
  context: FirstRunContext,
  login: string,
  { address, language, by }: { readonly address: string; readonly language: Language; readonly by: Actor },
): Promise<{ readonly job: Job; readonly isRefunded: boolean } | Refusal> {
  const user = context.accounting.query({ name: "user-by-login", login });
  if (!user || user.closed) return notFound("user", login);
  const queue = context.accounting.query({ name: "default-queue" });
  if (!queue) return notFound("queue", "");
  const title = say(language, "first-run.test.title");
  const job = await context.upload({
    user,
    queue,
    title,
    address,
    document: context.testDocument(),
    declared: undefined,
  });
  if (isRefusal(job)) return job;
  const refusal = await context.refundTest({ job: job.id, reason: title, by });
  if (refusal) context.log.warn("test print not refunded", { job: job.id, refused: refusal.refused });
  return { job, isRefunded: refusal === undefined };
}

const pollMs = 100;
const pricingTimeoutMs = 60_000;

/** Prints the test once it is priced. If that is refused, the job is deleted, so that nothing is left waiting. */
export async function releaseTestPrint(
  { accounting, clock, release, box }: FirstRunContext,
  job: JobId,
  printer: PrinterName,
  by: Actor,
): Promise<Refusal | undefined> {
  const until = clock.monotonic() + pricingTimeoutMs;
  // An uploaded job reaches the state a moment after the upload has answered.
  const isBeingPriced = (): boolean => {
    const document = accounting.query({ name: "job", id: job })?.document;
    return !document?.facts && !document?.problem && !accounting.query({ name: "ended-job", id: job });
  };
  while (isBeingPriced() && clock.monotonic() < until) await clock.sleep(pollMs);
  const outcome = await release({ id: `test-print.${job}` as CommandId, job, printer, by, isTest: true });
  const live = accounting.query({ name: "job", id: job });
  // A direct or tracked queue may have released the job first.
  const isReleased = live ? !isHeld(live) : accounting.query({ name: "ended-job", id: job })?.impressions;
  if (!isRefusal(outcome) || isReleased) return undefined;
  const byBox = { kind: "box", name: box } as const;
  await accounting.execute({ name: "cancel-job", by: byBox, job, reason: defaultDeletionReason });
  return outcome;
}
