// Names a job's phase, for the pages and the command line.
import { type JobPhase, phaseOfView, phaseRules } from "#domain/jobs/job-phase.ts";
import type { Key } from "../en.ts";
import { lacksCount } from "./rest.ts";

export { type JobPhase, phaseOfView, phaseRules };

const phaseKeys = {
  incoming: "job.checking",
  unowned: "job.unclaimed",
  held: "job.waiting",
  ordered: "job.waiting",
  deleting: "job.waiting",
  queued: "job.printing",
  printing: "job.printing",
  stopped: "job.stopped",
  completed: "job.printed",
  aborted: "job.not-printed",
  canceled: "job.deleted",
} as const satisfies Record<JobPhase, Key>;

type ShownJob = Parameters<typeof phaseOfView>[0] & Parameters<typeof lacksCount>[0] & { problem?: string };

export function phaseKeyOf(job: ShownJob): (typeof phaseKeys)[JobPhase] | "job.partly-printed" {
  const key = phaseKeys[phaseOfView(job)];
  if (key === "job.waiting" && (job.impressions ?? job.problem) === undefined) return "job.checking";
  if (lacksCount(job)) return "job.stopped";
  return job.impressions && (key === "job.not-printed" || key === "job.deleted") ? "job.partly-printed" : key;
}

/** Says what a released job does at its printer. */
export function printingKeyOf(job: ShownJob & { waitsForPrinter?: true }) {
  if (job.waitsForPrinter) return "job.waiting-for";
  return phaseOfView(job) === "stopped" ? "job.stopped-at" : "job.printing-at";
}
