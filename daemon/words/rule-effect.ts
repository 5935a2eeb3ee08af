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

/**
 * Describes in one text what the print rules will change in a job. `effect` is the encoded string that the
 * API and refusals use for those changes.
 */
export const effectText = (language: Language, effect: string): string =>
  effectSentences(language, parseEffect(effect)).join(" ");
