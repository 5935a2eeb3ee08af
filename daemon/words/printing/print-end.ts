// Says why nothing came out of a printer, or why a print is not what its owner asked for. Pure.
import { isLastingRefusal, splitCauses } from "#domain/jobs/print-end.ts";
import type { Refusal } from "#domain/refusal.ts";
import { causesSentence } from "../reasons.ts";
import { type Language, say } from "../say.ts";

/** Gives the causes of a print's end as a sentence, or "" if there are none. `printer` is a display name. */
export function endCausesSentence(
  language: Language,
  printer: string | undefined,
  causes: readonly string[] | undefined,
): string {
  const reasons = causesSentence(language, causes);
  if (reasons === "") return "";
  return say(language, "screen.result.why", { printer: printer ?? say(language, "end.printer"), reasons });
}

/** Says that nothing came out, and why. Undefined if the question is about something else. */
export function unprintedOutcome(language: Language, { with: facts }: Refusal): string | undefined {
  const reasons = causesSentence(language, splitCauses(facts?.causes));
  if (reasons === "") return undefined;
  const printer = facts?.printer;
  return printer === undefined
    ? say(language, "end.not-printed", { reasons })
    : say(language, "end.not-printed.at", { printer, reasons });
}

/** Adds to {@link unprintedOutcome} what happens next, for the job's owner. */
export function unprintedSentence(language: Language, refusal: Refusal): string | undefined {
  const { refused, with: facts } = refusal;
  const outcome = unprintedOutcome(language, refusal);
  if (outcome === undefined || facts?.printRoom) return outcome;
  const causes = splitCauses(facts?.causes);
  if (refused === "pool-stopped") return `${outcome} ${say(language, "end.next.retry")}`;
  return `${outcome} ${say(language, isLastingRefusal(causes) ? "end.next.elsewhere" : "end.next.again")}`;
}
