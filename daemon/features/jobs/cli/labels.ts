// Describes the state of a job in words, for the command line.

import { unreachableBoxText } from "#words/away.ts";
import { phaseKeyOf, phaseOfView } from "#words/printing/job-phase.ts";
import { fill, isKey, type Language, say } from "#words/say.ts";
import type { JobView } from "../routes/jobs.ts";

/** Says a job's state in words: how it ended, why it is held, or that it prints. */
export function jobLabel(language: Language, job: JobView, zone?: string): string {
  const problem = `problem.${job.problem}`;
  if (job.held && isKey(problem)) return fill(language, problem, {});
  if (job.held && phaseOfView(job) !== "unowned") {
    if (job.approver) return say(language, "print-approval.awaited-from", { approver: job.approver });
    if (job.away) return `${job.away.box}: ${unreachableBoxText(language, job.away, zone)}`;
  }
  return say(language, phaseKeyOf(job));
}
