// Names of the box's keywords for people: states of jobs, printers and devices, kinds of rows. Programs read the keywords (`--json`).
import type { JobView } from "../../jobs/routes/jobs.ts";
import type { PrinterView } from "../routes/printers.ts";
import type { QueueView } from "../routes/queues.ts";
import { awayText } from "../../../words/away.ts";
import { reasonsSentence } from "../../../words/reasons.ts";
import { fill, isKey, type Language, say } from "../../../words/say.ts";

/** A keyword that has no words yet is better shown than hidden. */
const labelled = (language: Language, key: string, keyword: string): string =>
  isKey(key) ? fill(language, key, {}) : keyword;

/** Says a job's state in words: how it ended, why it is held, or that it prints. */
export function jobLabel(language: Language, job: JobView, zone?: string): string {
  if (job.endedAt !== undefined) return endLabel(language, job);
  if (job.held) {
    const problem = `problem.${job.problem}`;
    if (isKey(problem)) return fill(language, problem, {});
    if (job.login === undefined) return say(language, "job.unclaimed");
    if (job.away) return `${job.away.box}: ${awayText(language, job.away, zone)}`;
    return say(
      language,
      job.impressions === undefined && job.problem === undefined ? "job.checking" : "job.waiting",
    );
  }
  if (job.state === "processing") return say(language, "job.printing");
  return say(language, job.state === "processing-stopped" ? "job.stopped" : "job.waiting");
}

function endLabel(language: Language, { state, impressions = 0 }: JobView): string {
  if (state === "completed") return say(language, "job.printed");
  if (impressions > 0) return say(language, "job.partly-printed");
  return say(language, state === "canceled" ? "job.deleted" : "job.not-printed");
}

/** Says a printer's state in words, followed by its reasons. */
export const printerLabel = (
  language: Language,
  { state, reasons }: Pick<PrinterView, "reasons"> & { readonly state: string },
): string =>
  [labelled(language, `printer.${state}`, state), reasonsSentence(language, reasons)]
    .filter((part) => part !== "")
    .join(", ");

/** Names the mode of a queue. */
export const modeLabel = (language: Language, mode: QueueView["mode"]): string =>
  say(language, `mode.${mode}`);
/** Names the least strength that a queue asks of senders. */
export const leastLabel = (language: Language, least: QueueView["least"]): string =>
  say(language, `least.${least}`);

/** Names the kind and the state of a device; unknown keywords are shown as they are. */
export const deviceLabel = (
  language: Language,
  { kind, state }: { readonly kind: string; readonly state: string },
): string => `${labelled(language, `device.${kind}`, kind)}, ${labelled(language, `device.${state}`, state)}`;

/** Names the kind of a ledger row; an unknown keyword is shown as it is. */
export const rowLabel = (language: Language, kind: string): string =>
  labelled(language, kind === "job" ? "thing.job" : `money.${kind}`, kind);
