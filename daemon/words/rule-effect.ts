// Describes what the print rules will change in a job, for a user who is asked to confirm.
import { parseEffect, type RuleEffect } from "../domain/rule-effect.ts";
import { fill, type Language } from "./say.ts";

export function effectSentences(language: Language, { becomes, activity }: RuleEffect): readonly string[] {
  const sentences = [
    ...becomes.map((change) => fill(language, `rule.becomes.${change}`, {})),
    ...(activity === undefined ? [] : [fill(language, "rule.becomes.activity", { activity })]),
  ];
  return sentences.length > 0 ? sentences : [fill(language, "rule.becomes.nothing", {})];
}

/** Describes an effect, given in the string form used by the API and refusals, as a single text. */
export const effectText = (language: Language, effect: string): string =>
  effectSentences(language, parseEffect(effect)).join(" ");
