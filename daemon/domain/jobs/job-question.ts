// A question is the reason why a job that was expected to print waits for its owner. It is a refusal, kept with
// the job.
import { type Refusal, type RefusalCode, refuse } from "../refusal.ts";
import type { Job } from "./job.ts";
import { joinCauses, splitCauses } from "./print-end.ts";

/** How long a job waits for the answer to a mere suggestion, before it prints as it was sent. */
export const suggestionWaitMs = 30_000;

const questionCodes: ReadonlySet<string | undefined> = new Set<RefusalCode>([
  "activity-needed",
  "job-field-needed",
  "job-sent-twice",
  "job-waited-too-long",
  "rule-approval-awaited",
  "rule-asks",
  "rule-suggests",
  "size-changes",
]);

/** Whether a job that is refused with this code lacks only an answer, rather than money or a right. */
export const asksForAnswer = (code: string | undefined): boolean => questionCodes.has(code);

/** Returns when a job prints as it was sent, in ms since 1970, unless its owner answers a suggestion first. */
export const answerDeadlineOf = ({ question, attempt }: Job): number | undefined =>
  question?.refused === "rule-suggests" && attempt === 0 ? question.with?.until : undefined;

export interface UnprintedJob {
  /** The printer's display name. */
  readonly printer: string;
  readonly causes: readonly string[];
  /** Who sends the job again: the box by itself, its owner, or the print room's staff. */
  readonly resentBy: "box" | "owner" | "print-room";
}

/** Returns the question of a job of which nothing came out. */
export function toUnprintedQuestion({ printer, causes, resentBy }: UnprintedJob): Refusal {
  if (resentBy === "box" && causes.includes("watermark-failed")) return refuse("watermark-unavailable");
  return refuse(resentBy === "box" ? "pool-stopped" : "job-waited-too-long", {
    printer,
    causes: joinCauses(causes),
    // Somebody expects the pages, so the message is sent whatever their preferences.
    confirmed: 1,
    ...(resentBy === "print-room" ? { printRoom: 1 } : {}),
  });
}

/** Lists why nothing came out at a job's last release. It is empty for any other question. */
export const causesOfQuestion = (question: Refusal | undefined): string[] =>
  splitCauses(question?.with?.causes);
