// Applies a bulk action to jobs.
import type { Core } from "#core.ts";
import type { CommandId, JobId, UserId } from "#domain/ids.ts";
import { defaultDeletionReason } from "#domain/jobs/job.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { type ActRequest, applyToEach, previewId } from "#http/bulk-actions.ts";
import { noSuchUser } from "#http/find-user.ts";
import { describeConsequences, rehearse } from "#http/previews.ts";
import type { BulkResultView } from "#http/schemas/bulk-actions.ts";
import { reservedAmount } from "./api-release-checks.ts";
import { findNewOwner } from "./job-changes.ts";
import { deleteSoon, keepJob } from "./job-stop.ts";
import type { JobAct, JobActPreview } from "./routes/acts.ts";
import type { JobsContext } from "./service.ts";

/**
 * Applies an action to each of the given jobs. Each job's command gets its own id, so that a repeated request
 * does nothing twice.
 */
export async function actOnJobs(
  context: JobsContext,
  jobs: readonly JobId[],
  action: JobAct,
  { by, id, language }: ActRequest,
): Promise<BulkResultView | Refusal> {
  const to = action.act === "assign" ? findNewOwner(context, action.login) : undefined;
  if (isRefusal(to)) return to;
  let reserved = 0;
  const act = async (job: JobId): Promise<Refusal | undefined> => {
    const outcome = await actOnJob(context, job, action, {
      by,
      id: `${id}.${job}` as CommandId,
      to,
      language,
    });
    if (isRefusal(outcome)) return outcome;
    reserved += outcome;
    return undefined;
  };
  // Read the names first, because a deleted job no longer has one.
  const names = new Map(jobs.map((job) => [job, jobName(context, job)]));
  const result = await applyToEach(context, language, jobs, act, (job) => names.get(job) ?? "");
  if (action.act === "delete")
    return { ...result, pending: result.done.filter((job) => context.deletions.canUndo(job as JobId, by)) };
  return action.act === "release" ? { ...result, reserved } : result;
}

/** Says what assigning or moving the jobs would change. The other actions reach a printer or a spool. */
export async function previewActOnJobs(
  context: JobsContext,
  jobs: readonly JobId[],
  action: Extract<JobAct, { act: "assign" | "move" }>,
  { by, language, maySeePeople }: Omit<ActRequest, "id"> & { readonly maySeePeople?: boolean },
): Promise<JobActPreview | Refusal> {
  const tried = rehearse(context);
  const result = await actOnJobs(tried, jobs, action, { by: { ...by }, id: previewId, language });
  if (isRefusal(result)) return result;
  const consequences = await describeConsequences(tried, language, { hidesPeople: maySeePeople === false });
  return { consequences, failed: result.failed };
}

interface OfJob extends ActRequest {
  readonly to: UserId | undefined;
}

/**
 * Applies an action to one job. Returns the amount of money reserved for printing it, which is 0 unless the
 * action is a release.
 */
async function actOnJob(
  context: JobsContext,
  job: JobId,
  action: JobAct,
  { by, id, to, language }: OfJob,
): Promise<number | Refusal> {
  const { accounting } = context;
  switch (action.act) {
    case "release": {
      const reserved = await context.release({ id, job, printer: action.printer, by, unseen: true });
      return isRefusal(reserved) ? reserved : reservedAmount(reserved);
    }
    case "delete":
      return toZeroOrRefusal(
        await deleteSoon(
          context,
          { job, by, id, reason: action.reason ?? defaultDeletionReason },
          action.undo,
          language,
        ),
      );
    case "keep":
      return toZeroOrRefusal(await keepJob(context, job, by));
    case "assign":
      if (to === undefined) return noSuchUser(action.login);
      return toZeroOrRefusal(
        await context.accounting.execute({
          name: "assign-job",
          by,
          id,
          job,
          user: to,
          reason: action.reason,
        }),
      );
    case "move":
      return toZeroOrRefusal(
        await accounting.execute({ name: "move-job", by, id, job, queue: action.queue }),
      );
  }
}

const toZeroOrRefusal = (outcome: object): 0 | Refusal => (isRefusal(outcome) ? outcome : 0);

const jobName = ({ accounting }: Core, id: JobId): string => {
  const job = accounting.query({ name: "job", id });
  return job?.sender.user === undefined ? String(job?.number ?? id) : job.title || String(job.number);
};
