// Says a print rule as a sentence: "If a document has more than 10 pages, then print on both sides."
import type { RulesView } from "#features/who-may-what/routes/rules.ts";
import type { Words } from "#shared/languages/words.tsx";
import { toLowerStart, toUpperStart } from "#words/format.ts";
import {
  buildClause,
  type Clause,
  type ConditionWording,
  joinConditions,
} from "#words/printing/rule-conditions.ts";

export type Rule = RulesView["rules"][number];

export type RuleWords = ConditionWording &
  Pick<Words, "say"> & { readonly labelActivity?: (name: string) => string };

/**
 * Returns the pattern to store for what was typed as a document's name. A stored pattern must match the whole
 * name, so a text without `*` gets one on each side.
 */
export function toTitlePattern(typed: string): string {
  const text = typed.trim();
  return text === "" || text.includes("*") ? text : `*${text}*`;
}

/** The first variable words of the clause name the action, and the second ones its terms. */
export function buildActionClause(
  { language, say, titleOf, labelActivity }: RuleWords,
  action: Rule["action"],
): Clause {
  switch (action.do) {
    case "suggest":
    case "redirect":
      return buildClause(language, `rule.then.${action.do}`, titleOf?.("printers", action.printer));
    case "activity":
      return buildClause(language, "rule.then.activity", labelActivity?.(action.activity) ?? action.activity);
    case "mail":
      return buildClause(language, "rule.then.mail", action.to);
    case "price":
      return buildClause(language, "rule.then.price", action.permille / 10);
    case "approve": {
      const { approver } = action;
      // A school has a wording of its own, which only the page's `say` knows.
      if (!("name" in approver)) return say(`rule.then.approve.${approver.kind}`).split(/[[\]]/);
      const name = titleOf?.(approver.kind === "person" ? "logins" : "groups", approver.name);
      return buildClause(language, `rule.then.approve.${approver.kind}`, name);
    }
    case "watermark":
    case "refuse":
    case "ask": {
      const kind = action.do === "watermark" && action.diagonal ? "diagonal" : action.do;
      return buildClause(language, `rule.then.${kind}${action.message ? ".message" : ""}`, action.message);
    }
    default: {
      const { do: kind, ...terms } = action;
      terms satisfies Record<string, never>;
      return buildClause(language, `rule.then.${kind}`);
    }
  }
}

export const describeConditions = (words: RuleWords, { when }: Pick<Rule, "when">): string =>
  Object.keys(when).length === 0
    ? words.say("rule.always")
    : words.say("rule.when", { conditions: joinConditions(words, when) });

export function describeRuleAction(words: RuleWords, { action }: Pick<Rule, "action">): string {
  return toUpperStart(buildActionClause(words, action).join(""));
}

export const describeRule = (words: RuleWords, rule: Pick<Rule, "when" | "action">): string =>
  words.say(Object.keys(rule.when).length === 0 ? "rule.sentence.always" : "rule.sentence", {
    when: describeConditions(words, rule),
    act: toLowerStart(describeRuleAction(words, rule)),
  });
