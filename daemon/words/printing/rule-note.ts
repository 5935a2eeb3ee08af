// Chooses the console's note under a print rule's action, which says where the rule works only in part.
import { actions, isKnownTo, type RuleAction } from "#domain/limits/print-rule.ts";
import type { PlainConditions } from "./rule-conditions.ts";

/** Returns the key of the note. Not every action has such a text. */
export const noteKeyOf = (when: PlainConditions, kind: RuleAction["do"]): string =>
  actions[kind].atCopiers && !isKnownTo("copiers", when) ? "rule.partly.no-copies" : `rule.partly.${kind}`;
