// Carries out a bulk act on jobs.
import type { Core } from "../../core.ts";
import type { CommandId, JobId, UserId } from "../../domain/ids.ts";
import { unexplained } from "../../domain/job.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import type { JobAct } from "./routes/acts.ts";
import { deleteSoon, keepJob } from "./job-stop.ts";
import { noSuchUser, withUser } from "../../http/find-user.ts";
import type { JobsContext } from "./service.ts";
import { type ActRequest, applyToEach } from "../../http/acts.ts";
import type { DoneView } from "../../http/schemas/acts.ts";
import { reservedAmount } from "./release.ts";

/** Each job gets a command id of its own, so that a repeated request does nothing twice. */
export async function actOnJobs(
  deps: JobsContext,
  jobs: readonly JobId[],
  what: JobAct,
  { by, id, language }: ActRequest,
): Promise<DoneView | Refusal> {
  const to = what.act === "assign" ? withUser(deps, what.login, (user) => user.id) : undefined;
  if (isRefusal(to)) return to;
  let reserved = 0;
  const act = async (job: JobId): Promise<Refusal | undefined> => {
    const outcome = await actOnJob(deps, job, what, { by, id: `${id}.${job}` as CommandId, to, language });
    if (isRefusal(outcome)) return outcome;
    reserved += outcome;
    return undefined;
  };
  // Read the names first, because a deleted job no longer has one.
  const names = new Map(jobs.map((job) => [job, jobName(deps, job)]));
  const result = await applyToEach(deps, language, jobs, act, (job) => names.get(job) ?? "");
  if (what.act === "delete")
    return { ...result, pending: result.done.filter((job) => deps.deletions.canUndo(job as JobId, by)) };
  return what.act === "release" ? { ...result, reserved } : result;
}

interface OfJob extends ActRequest {
  readonly to: UserId | undefined;
}

/** Answers what was set aside for it. */
async function actOnJob(
  deps: JobsContext,
  job: JobId,
  what: JobAct,
  { by, id, to, language }: OfJob,
): Promise<number | Refusal> {
  const { accounting } = deps;
  switch (what.act) {
    case "release": {
      const reserved = await deps.release({ id, job, printer: what.printer, by });
      return isRefusal(reserved) ? reserved : reservedAmount(reserved);
    }
    case "delete":
      return nothing(
        await deleteSoon(deps, { job, by, id, reason: what.reason ?? unexplained }, what.undo, language),
      );
    case "keep":
      return nothing(await keepJob(deps, job, by));
    case "assign":
      if (to === undefined) return noSuchUser(what.login);
      return nothing(
        await accounting.execute({ name: "assign-job", by, id, job, user: to, reason: what.reason }),
      );
    case "move":
      return nothing(await accounting.execute({ name: "move-job", by, id, job, queue: what.queue }));
  }
}

const nothing = (outcome: object): 0 | Refusal => (isRefusal(outcome) ? outcome : 0);

const jobName = ({ accounting }: Core, id: JobId): string => {
  const job = accounting.query({ name: "job", id });
  return job?.sender.user === undefined ? String(job?.number ?? id) : job.title || String(job.number);
};
