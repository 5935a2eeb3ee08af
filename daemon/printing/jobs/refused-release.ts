// What follows a refused release: a request for approval, and a line in the owner's history.
import type { Accounting } from "#accounting.ts";
import { reasonOfRefusal } from "#domain/jobs/release-refusals.ts";
import { afterRequest, type Refusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import { type ApprovalRequest, requestApproval } from "./approval-request.ts";

interface RefusalDeps {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * The longest time that the response to a refused release waits for the refusal to be written to the user's
 * history.
 */
const recordTimeoutMs = 1_000;

/**
 * Acts on a refused release: asks for the approval that it needs, and records the refusal in the owner's
 * history. Returns the refusal as it stands afterwards. Never rejects.
 */
export async function handleRefusal(
  deps: RefusalDeps,
  request: ApprovalRequest,
  found: Refusal,
): Promise<Refusal> {
  const { accounting, log } = deps;
  const refusal =
    found.refused === "rule-approval-needed"
      ? await requestApproval(accounting, request).then(
          (refused) => refused ?? afterRequest(found),
          (error: unknown) => {
            log.warn("an approval was not requested", { error, job: request.job });
            return found;
          },
        )
      : found;
  if (refusal.refused === "size-changes" && request.by.kind === "user")
    void tellOwner(deps, request, refusal);
  await recordRefusal(deps, request, refusal);
  return refusal;
}

/** Tells an owner that a job they had confirmed still waits, even if they have turned such messages off. */
export const tellOfConfirmedJob: typeof tellOwner = (deps, request, refusal) =>
  tellOwner(deps, request, { ...refusal, with: { ...refusal.with, confirmed: 1 } });

/** Says why a job still waits where no screen can: at a lone reader, at a copier's panel, or after its owner has left. */
async function tellOwner(
  { accounting, log }: RefusalDeps,
  { job: id, by }: Pick<ApprovalRequest, "job" | "by">,
  refusal: Refusal,
): Promise<void> {
  const job = accounting.query({ name: "job", id });
  if (job?.sender.user === undefined) return;
  await accounting
    .execute({ name: "tell-refusal", user: job.sender.user, job: id, title: job.title, refusal, by })
    .catch((error: unknown) => log.warn("a refusal was not told", { error, refused: refusal.refused }));
}

async function recordRefusal(
  deps: RefusalDeps,
  { job, printer, by }: ApprovalRequest,
  refusal: Refusal,
): Promise<void> {
  const { accounting, clock, log } = deps;
  // A job that nobody stands at is left waiting by a price that a cut has raised, so its owner must learn why.
  const waitsForYes = by.kind === "box" && refusal.with?.cutOff !== undefined;
  if (reasonOfRefusal(refusal.refused).isTransient && !waitsForYes) return;
  const recorded = accounting
    .execute({ name: "record-refusal", job, printer, refusal, by })
    .catch((error: unknown) =>
      log.warn("a refusal was not recorded", { error, job, refused: refusal.refused }),
    );
  await Promise.race([recorded, clock.sleep(recordTimeoutMs)]);
}
