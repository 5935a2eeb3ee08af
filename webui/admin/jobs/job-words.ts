// Labels, colours and explanations for displaying a job.

import type { JobView } from "#features/jobs/routes/jobs.ts";
import type { Words } from "#shared/languages/words.tsx";
import type { Tone } from "#shared/layout/theme.ts";
import { toLowerStart } from "#words/format.ts";
import { type JobPhase, phaseKeyOf, phaseOfView } from "#words/printing/job-phase.ts";
import { explainReview } from "#words/printing/unpaid-copies.ts";
import { stopReasonsSentence } from "#words/reasons.ts";

export interface JobStateLabel {
  readonly tone: Tone;
  readonly word: string;
}

const phaseTones: Readonly<Record<JobPhase, Tone>> = {
  incoming: "unknown",
  unowned: "waiting",
  held: "held",
  ordered: "held",
  deleting: "held",
  queued: "ready",
  printing: "ready",
  stopped: "needs",
  completed: "ready",
  aborted: "unknown",
  canceled: "unknown",
};

/** Returns the label and the colour tone of a job's state, as lists show it: a word or two. */
export function jobStateLabelOf({ say }: Pick<Words, "say">, job: JobView): JobStateLabel {
  const phase = phaseOfView(job);
  if (phase !== "unowned" && job.endedAt === undefined) {
    if (job.held && job.problem !== undefined) return { tone: "needs", word: say("admin.job.cannot") };
    if (job.away) return { tone: "unknown", word: say("admin.job.away") };
    if (job.approver) return { tone: "held", word: say("admin.job.approval") };
    if (job.waitsForPrinter || phase === "queued") return { tone: "held", word: say("admin.job.in-line") };
  }
  if (job.review !== undefined) return { tone: "needs", word: say("admin.job.review") };
  if (job.refund) return { tone: "unknown", word: say(`admin.job.refunded.${job.refund}`) };
  const key =
    phase === "completed" && job.service ? (`copier.made.${job.service}` as const) : phaseKeyOf(job);
  return { tone: key === "job.checking" ? "unknown" : phaseTones[phase], word: say(key) };
}

/** Explains why a job is waiting or how it ended; undefined if there is no explanation. */
export function explainJobState(
  { say, language, away }: Pick<Words, "say" | "language" | "away">,
  job: JobView,
): string | undefined {
  if (job.login !== undefined && job.sentence !== undefined) return job.sentence;
  if (job.approver) return say("print-approval.awaited-from", { approver: job.approver });
  if (job.away) return `${say("staff.job-not-here.named", { box: job.away.box })} (${away(job.away)})`;
  if (job.review !== undefined) return explainReview(language, job);
  const { releasedBy: name, releasedByProgram } = job;
  const releaser = name && say("job.released-by", { name: releasedByProgram ? toLowerStart(name) : name });
  return (
    job.waitReason ??
    ([stopReasonsSentence(language, job.reason), releaser].filter(Boolean).join(" · ") || undefined)
  );
}

/**
 * Formats a job's number as users type it. Each box numbers its own jobs, so another box's job reads
 * `12@north`.
 */
export const formatJobNumber = ({ number, box }: JobView): string =>
  box === undefined ? String(number) : `${number}@${box}`;

/**
 * Returns a job's title, or a placeholder if there is none. The title is hidden while a job has no owner yet,
 * and is erased when a job is deleted.
 */
export function formatJobTitle({ say }: Pick<Words, "say">, job: JobView): string {
  if (job.title !== "") return job.title;
  const phase = phaseOfView(job);
  if (phase === "unowned") return say("admin.job.hidden");
  return say(phase === "canceled" ? "admin.job.title-gone" : "portal.untitled");
}
