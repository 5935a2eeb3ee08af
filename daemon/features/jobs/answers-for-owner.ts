// Somebody who prints a job for its owner may answer its open questions, but changes nothing that the owner has chosen.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { JobId } from "#domain/ids.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import type { JobChanges } from "./job-changes.ts";

export async function answerForOwner(
  { accounting }: Core,
  job: Job,
  { activity, fields, agreed, ...others }: JobChanges,
  by: Actor,
): Promise<Job | Refusal> {
  const { user } = job.sender;
  const overwrites = Object.entries(fields ?? {}).some(
    ([name, value]) => (job.fields?.[name] || value) !== value,
  );
  if (!user || overwrites || Object.keys(others).length > 0) return refuse("account-authorization-failed");
  if (activity !== undefined && activity !== job.activity) {
    if (!accounting.query({ name: "activity-asked", user, named: job }))
      return refuse("account-authorization-failed");
    // Any other text could name a payer, whom only the owner may choose.
    const { activities } = accounting.query({ name: "activities-of", user, search: activity, limit: 2 });
    if (!activities.some(({ name }) => name === activity)) return notFound("activity", activity);
  }
  return accounting.execute({
    name: "change-job",
    by,
    job: job.id,
    ...defined({ activity, fields, agreed }),
  });
}

/** Records the answers that come with a release. A job that is no longer held is left alone, so that a retry succeeds. */
export async function answerAtRelease(
  core: Core,
  id: JobId,
  { fields, agreed }: Pick<JobChanges, "fields" | "agreed">,
  by: Actor,
): Promise<Refusal | undefined> {
  const job = core.accounting.query({ name: "job", id });
  if (!(fields ?? agreed) || !job || !isHeld(job)) return undefined;
  const answered = await answerForOwner(core, job, defined({ fields, agreed }), by);
  return isRefusal(answered) ? answered : undefined;
}
