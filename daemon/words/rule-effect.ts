// Sentences about what the print rules do to a job, for a person who is asked again.
import { parseEffect, type RuleEffect } from "../domain/rule-effect.ts";
import { fill, type Language } from "./say.ts";

export function effectSentences(language: Language, { becomes, activity }: RuleEffect): readonly string[] {
  const sentences = [
    ...becomes.map((change) => fill(language, `rule.becomes.${change}`, {})),
    ...(activity === undefined ? [] : [fill(language, "rule.becomes.activity", { activity })]),
  ];
  return sentences.length > 0 ? sentences : [fill(language, "rule.becomes.nothing", {})];
}

/** The same in one text, for an effect as the API and refusals carry it. */
export const effectText = (language: Language, effect: string): string =>
  effectSentences(language, parseEffect(effect)).join(" ");
