// Writes what stands between a person and a print, one sentence for each obstacle.
import { isQuestion, missingCreditOf } from "#domain/jobs/release-step.ts";
import type { Refusal } from "#domain/refusal.ts";
import { formatMoney } from "../format.ts";
import { type Language, say } from "../say.ts";
import { refusalSentence } from "./refusal-sentence.ts";

export const isPayingEnough = (obstacles: readonly Refusal[]): boolean =>
  obstacles.every((each) => isQuestion(each) || missingCreditOf(each) !== undefined);

/** Takes the `obstacles` of an explanation. Missing credit that is not the only refusal is told as a later step. */
export function obstacleSentences(
  language: Language,
  obstacles: readonly Refusal[],
  currency: string,
  zone?: string,
): string[] {
  return obstacles.map((obstacle) => {
    const missing = missingCreditOf(obstacle);
    if (missing === undefined || isPayingEnough(obstacles))
      return refusalSentence(language, obstacle, currency, zone);
    const key = obstacle.with?.ifBlack ? "way.credit-later.black" : "way.credit-later";
    return say(language, key, { missing: formatMoney(language, missing, currency) });
  });
}

/** Returns what to append to the sentence of the obstacle `told`, so that it names all. Empty if that is none of them. */
export function otherObstaclesText(
  language: Language,
  told: string | undefined,
  obstacles: readonly Refusal[],
  currency: string,
  zone?: string,
): string {
  const index = obstacles.findIndex(({ refused }) => refused === told);
  const others = index < 0 ? [] : obstacleSentences(language, obstacles, currency, zone).toSpliced(index, 1);
  return others.map((sentence) => ` ${sentence}`).join("");
}
