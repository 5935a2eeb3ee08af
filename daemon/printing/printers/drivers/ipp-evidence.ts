// Sums up a printer's answers about one job. Pure: readings in, evidence out.
import { defined } from "../../../domain/defined.ts";
import type { Evidence, FinalState } from "../../../domain/evidence.ts";
import type { JobState } from "../../../domain/job.ts";
import type { JobReading } from "./ipp-messages.ts";

/** Summary of the readings so far. */
export interface ReadingSummary {
  readonly last: JobReading | undefined;
  readonly impressions: Counter;
  readonly sheets: Counter;
}

interface Counter {
  readonly last?: number;
  readonly highest?: number;
  readonly wentBack: boolean;
}

export const nothingSeen: ReadingSummary = {
  last: undefined,
  impressions: { wentBack: false },
  sheets: { wentBack: false },
};

/** Adds a reading of a job to the summary of those before. */
export const see = (seen: ReadingSummary, reading: JobReading): ReadingSummary => ({
  last: reading,
  impressions: counted(seen.impressions, reading.impressions),
  sheets: counted(seen.sheets, reading.sheets),
});

function counted(before: Counter, now: number | undefined): Counter {
  if (now === undefined) return before;
  return {
    last: now,
    highest: Math.max(before.highest ?? 0, now),
    wentBack: before.wentBack || now < (before.last ?? 0),
  };
}

/**
 * Reason in the evidence, beside the printer's own words, for the operator's report. A lower last count is believed; 0 after a higher
 * number is a reset, and the highest number counts.
 */
export const counterWentBack = "quoin-counter-went-back";

/**
 * The printer's last word counts, as long as it says something: some reset the counter to 0 when the job leaves, and then the highest
 * number shown before is what came out. A last number lower than an earlier one is believed: a page that the printer takes back is not
 * charged.
 */
const settled = ({ last, highest }: Counter): number | undefined =>
  last !== undefined && last > 0 ? last : highest !== undefined && highest > 0 ? highest : last;

/** Turns the readings of a job into evidence. `keeps`: the printer was asked to drop the job, and has it still. */
export function evidenceOf(seen: ReadingSummary, final: FinalState, sent: boolean, keeps = false): Evidence {
  const impressions = settled(seen.impressions);
  const sheets = settled(seen.sheets);
  const reasons = [...(seen.last?.reasons ?? []), ...(seen.impressions.wentBack ? [counterWentBack] : [])];
  return {
    source: "ipp",
    final,
    sent,
    ...defined({ impressions, sheets }),
    ...(reasons.length === 0 ? {} : { reasons }),
    ...(keeps ? { keeps } : {}),
  };
}

/** The final state that a job's state means; undefined: the job is not over. */
export const finalOf = (state: JobState | undefined): Exclude<FinalState, "unknown"> | undefined =>
  state === "completed" || state === "aborted" || state === "canceled" ? state : undefined;

/** Says whether the document has not arrived in full (RFC 8011 §5.3.8): such a job can only be canceled, never completed by us. */
export const isIncomplete = ({ state, reasons }: JobReading): boolean =>
  finalOf(state) === undefined &&
  (state === "pending-held" || reasons.includes("job-incoming") || reasons.includes("job-data-insufficient"));

/**
 * Says whether a job is stopped.
 * Many printers leave it at `processing` when paper runs out and say it in its reasons, or in the printer's own state only.
 */
export const isStopped = ({ state, reasons }: JobReading): boolean =>
  state === "processing-stopped" || reasons.includes("printer-stopped");
