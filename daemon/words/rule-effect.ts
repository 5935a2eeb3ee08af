// Describes what the print rules will change in a job, for a user who is asked to confirm.
import { parseEffect, type RuleEffect, purseOfEffect } from "../domain/limits/rule-effect.ts";
import { purseLabel } from "./purses.ts";
import { fill, type Language } from "./say.ts";

export function effectSentences(language: Language, { becomes, activity }: RuleEffect): readonly string[] {
  const sentences = [
    ...becomes.map((change) => fill(language, `rule.becomes.${change}`, {})),
    ...(activity === undefined ? [] : [fill(language, "rule.becomes.activity", { activity })]),
  ];
  return sentences.length > 0 ? sentences : [fill(language, "rule.becomes.nothing", {})];
}

/**
 * Describes in one text what the print rules will change in a job, and who else pays. `effect` is the encoded string that the
 * API and refusals use for those changes.
 */
export function effectText(language: Language, effect: string): string {
  const rules = parseEffect(effect);
  const purse = purseOfEffect(effect);
  if (purse === "credit") return effectSentences(language, rules).join(" ");
  const isRuled = rules.becomes.length > 0 || rules.activity !== undefined;
  const payer = fill(language, "purse.paid-by", { payer: purseLabel(language, purse) });
  return [...(isRuled ? effectSentences(language, rules) : []), payer].join(" ");
}
