// Tells staff why somebody else's print is refused. A refusal's own sentence speaks to the owner, and advises them.
import { missingCreditOf } from "#domain/jobs/release-step.ts";
import type { Refusal } from "#domain/refusal.ts";
import { unprintedOutcome } from "../printing/print-end.ts";
import { fill, isKey, type Language } from "../say.ts";
import { isPayingEnough, type obstacleSentences } from "./obstacle-sentences.ts";
import { chooseMessage, formatFacts, refusalSentence } from "./refusal-sentence.ts";

/** Who reads about a job: its owner, or somebody in the console. */
export type Reader = "owner" | "staff";

/**
 * The text `staff.X` replaces the message `refused.X`, and `staff.CODE.any` replaces the other messages of a code.
 * A message that has neither suits both readers.
 */
export function staffSentence(language: Language, refusal: Refusal, currency: string, zone?: string): string {
  const unprinted = unprintedOutcome(language, refusal);
  if (unprinted !== undefined) return unprinted;
  const message = chooseMessage(refusal).replace(/^refused\./, "");
  const [key] = [`staff.${message}`, `staff.${refusal.refused}.any`].filter(isKey);
  if (key) return fill(language, key, formatFacts(language, refusal, currency, zone));
  const sentence = refusalSentence(language, refusal, currency, zone);
  // The message about a document says what is wrong with it, and then what its owner can do.
  return refusal.refused.startsWith("document-") ? sentence.replace(/(?<=\.) .*/, "") : sentence;
}

export const refusalSentenceFor: Readonly<Record<Reader, typeof refusalSentence>> = {
  owner: refusalSentence,
  staff: staffSentence,
};

/** Missing credit that is not the only obstacle is told as a later step. */
export const staffObstacleSentences: typeof obstacleSentences = (language, obstacles, currency, zone) =>
  obstacles.map((obstacle) => {
    if (missingCreditOf(obstacle) === undefined || isPayingEnough(obstacles))
      return staffSentence(language, obstacle, currency, zone);
    const key = obstacle.with?.ifBlack ? "staff.credit-later.black" : "staff.credit-later";
    return fill(language, key, formatFacts(language, obstacle, currency, zone));
  });
