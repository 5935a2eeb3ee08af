// Tells an administrator which print rules cannot have an effect, and why.
import type { Core } from "#core.ts";
import type { Rule, RuleBook } from "#domain/limits/print-rule.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import type { IneffectiveRule } from "#state/limits/ineffective-rules.ts";
import { type Language, say } from "#words/index.ts";
import type { RulesView } from "./routes/rules.ts";
import { toOwnRulesView } from "./views.ts";

export const toCheckedRulesView = async (
  core: Core,
  language: Language,
  book: RuleBook | undefined,
): Promise<RulesView> => ({
  ...toOwnRulesView(core, book),
  ...(await toIneffectiveField(core, language, book?.rules ?? [])),
});

/** Checks `checked`, which are among `rules`. Returns the field of an answer, which is absent if all is well. */
export async function toIneffectiveField(
  { accounting, mailer, scope }: Core,
  language: Language,
  rules: readonly Rule[],
  checked = rules.filter(({ off }) => !off),
): Promise<Pick<RulesView, "ineffective">> {
  const isOwn = (rule: Rule): boolean => scope?.own.hasRule(rule) ?? true;
  const found = await finishInTurns(
    accounting.query({
      name: "ineffective-rules",
      rules,
      checked: checked.filter(isOwn),
      hasMailServer: mailer.isSetUp,
    }),
  );
  const describe = ({ rule, reason, name = "", other }: IneffectiveRule): string => {
    const otherName = other && (isOwn(other) ? (other.title ?? other.id) : say(language, "rule.of-place"));
    const why = say(language, `rule.ineffective.${reason}`, { name: otherName ?? name });
    // Such a rule does act, but not as it was meant to.
    const blocks =
      reason === "no-approver" ||
      (rule.action.do === "redirect" && (reason === "missing-printer" || reason === "other-queue"));
    return say(language, blocks ? "rule.blocks" : "rule.no-effect", { why });
  };
  const ineffective = found.map((each) => ({
    rule: each.rule.id,
    reason: each.reason,
    sentence: describe(each),
  }));
  return ineffective.length > 0 ? { ineffective } : {};
}
