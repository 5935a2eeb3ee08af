// Describes a print rule as a sentence: "Students, more than 10 pages: print on both sides."
import type { RulesView } from "../../../daemon/features/limits/routes/rules.ts";
import type { Words } from "../../shared/words.tsx";

export type Rule = RulesView["rules"][number];

/** Media types of the documents that a rule can match. */
export const ruleFormats = [
  "application/pdf",
  "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
  "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
  "application/vnd.openxmlformats-officedocument.presentationml.presentation",
  "image/jpeg",
  "image/png",
  "text/plain",
] as const;

function describeFormat({ say }: Pick<Words, "say">, format: string): string {
  const known = ruleFormats.find((each) => each === format);
  return known ? say(`report.format.${known}`) : format;
}

type Condition = Required<Rule["when"]>;
type Formats = Pick<Words, "say" | "money">;

const joinNames = (_: Formats, names: readonly string[]): string => names.join(", ");

/** Formatter for each condition, in the order in which they appear in the sentence. */
const conditionFormatters: {
  readonly [Name in keyof Condition]: (words: Formats, value: Condition[Name]) => string;
} = {
  groups: joinNames,
  departments: joinNames,
  logins: joinNames,
  queues: ({ say }, names) => say("rule.if.queues", { names: names.join(", ") }),
  printers: ({ say }, names) => say("rule.if.printers", { names: names.join(", ") }),
  pagesOver: ({ say }, n) => say("rule.if.pages", { n }),
  colorPagesOver: ({ say }, n) => say("rule.if.color-pages", { n }),
  costOver: ({ say, money }, cost) => say("rule.if.cost", { amount: money(cost) }),
  color: ({ say }, isSet) => say(isSet ? "rule.if.color" : "rule.if.black"),
  twoSided: ({ say }, isSet) => say(isSet ? "rule.if.two-sided" : "rule.if.one-sided"),
  size: ({ say }, size) => say("rule.if.size", { size: size.toUpperCase() }),
  title: ({ say }, title) => say("rule.if.title", { title }),
  format: describeFormat,
  hours: ({ say }, { from, to }) => say("rule.if.hours", { from, to }),
};

/**
 * Describes a rule's conditions in words. A rule without conditions is described as applying to every job.
 */
export function describeConditions(words: Formats, { when }: Pick<Rule, "when">): string {
  const parts = (Object.keys(conditionFormatters) as (keyof Condition)[]).flatMap((name) => {
    const value = when[name];
    return value === undefined
      ? []
      : [(conditionFormatters[name] as (words: Formats, value: unknown) => string)(words, value)];
  });
  const text = parts.length === 0 ? words.say("rule.if.always") : parts.join(" · ");
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}

/** Describes a rule's action in words, with its printer, activity, address, percentage or message. */
export function describeRuleAction({ say }: Pick<Words, "say">, { action }: Pick<Rule, "action">): string {
  switch (action.do) {
    case "suggest":
    case "redirect":
      return say(`rule.do.${action.do}.at`, { name: action.printer });
    case "activity":
      return say("rule.do.activity.at", { name: action.activity });
    case "mail":
      return say("rule.do.mail.at", { to: action.to });
    case "price":
      return say("rule.do.price.at", { percent: action.permille / 10 });
    case "refuse":
    case "ask":
      return action.message === undefined
        ? say(`rule.do.${action.do}`)
        : say("rule.do.saying", { action: say(`rule.do.${action.do}`), message: action.message });
    default:
      return say(`rule.do.${action.do}`);
  }
}
