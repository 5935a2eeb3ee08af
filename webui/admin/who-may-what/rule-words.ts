// Describes a print rule as a sentence: "Students, more than 10 pages: print on both sides."
import type { RulesView } from "../../../daemon/features/who-may-what/routes/rules.ts";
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

/** The ways by which a job can arrive. */
export const ruleSources = ["ipp", "portal", "mail", "lpd", "socket"] as const;

/**
 * Returns the pattern to store for what was typed as a document's name. A stored pattern must match the whole
 * name, so a text without `*` gets one on each side. A pattern that was left as it was keeps its meaning.
 */
export function toTitlePattern(typed: string, stored: string | undefined): string | undefined {
  const text = typed.trim();
  if (text === "") return undefined;
  return text === stored || text.includes("*") ? text : `*${text}*`;
}

function describeFormat({ say }: Pick<Words, "say">, format: string): string {
  const known = ruleFormats.find((each) => each === format);
  return known ? say(`report.format.${known}`) : format;
}

type Condition = Required<Rule["when"]>;
type Formats = Pick<Words, "printerName" | "say" | "money"> & {
  readonly people?: ReadonlyMap<string, string>;
};

const joinNames = (_: Formats, names: readonly string[]): string => names.join(", ");

/** Formatter for each condition, in the order in which they appear in the sentence. */
const conditionFormatters: {
  readonly [Name in keyof Condition]: (words: Formats, value: Condition[Name]) => string;
} = {
  groups: joinNames,
  departments: joinNames,
  logins: ({ people }, logins) => logins.map((login) => people?.get(login) ?? login).join(", "),
  queues: ({ say }, names) => say("rule.if.queues", { names: names.join(", ") }),
  printers: ({ say, printerName }, names) =>
    say("rule.if.printers", { names: names.map(printerName).join(", ") }),
  pagesOver: ({ say }, n) => say("rule.if.pages", { n }),
  colorPagesOver: ({ say }, n) => say("rule.if.color-pages", { n }),
  costOver: ({ say, money }, cost) => say("rule.if.cost", { amount: money(cost) }),
  color: ({ say }, isSet) => say(isSet ? "rule.if.color" : "rule.if.black"),
  twoSided: ({ say }, isSet) => say(isSet ? "rule.if.two-sided" : "rule.if.one-sided"),
  size: ({ say }, size) => say("rule.if.size", { size: size.toUpperCase() }),
  title: ({ say }, title) => say("rule.if.title", { title }),
  format: describeFormat,
  hours: ({ say }, { from, to }) => say("rule.if.hours", { from, to }),
  sources: ({ say }, sources) =>
    say("rule.if.sources", { names: sources.map((source) => say(`report.source.${source}`)).join(", ") }),
  label: ({ say }, label) => say(`rule.if.label.${label}`),
  pagesLeftUnder: ({ say }, n) => say("rule.if.pages-left", { n }),
  colorPagesLeftUnder: ({ say }, n) => say("rule.if.color-pages-left", { n }),
  amountLeftUnder: ({ say, money }, left) => say("rule.if.amount-left", { amount: money(left) }),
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
export function describeRuleAction(
  { say, printerName, people }: Omit<Formats, "money">,
  { action }: Pick<Rule, "action">,
): string {
  switch (action.do) {
    case "suggest":
    case "redirect":
      return say(`rule.do.${action.do}.at`, { name: printerName(action.printer) });
    case "activity":
      return say("rule.do.activity.at", { name: action.activity });
    case "approve":
      return "name" in action.approver
        ? say(`rule.do.approve.${action.approver.kind}`, {
            name:
              (action.approver.kind === "person" && people?.get(action.approver.name)) ||
              action.approver.name,
          })
        : say(`rule.do.approve.${action.approver.kind}`);
    case "mail":
      return say("rule.do.mail.at", { to: action.to });
    case "price":
      return say("rule.do.price.at", { percent: action.permille / 10 });
    case "watermark": {
      const name = say(action.diagonal ? "rule.do.watermark.diagonal" : "rule.do.watermark");
      return action.message === undefined
        ? name
        : say("rule.do.saying", { action: name, message: action.message });
    }
    case "refuse":
    case "ask":
      return action.message === undefined
        ? say(`rule.do.${action.do}`)
        : say("rule.do.saying", { action: say(`rule.do.${action.do}`), message: action.message });
    default:
      return say(`rule.do.${action.do}`);
  }
}

export const describeRule = (words: Formats, rule: Rule): string =>
  words.say("rule.sentence", { when: describeConditions(words, rule), act: describeRuleAction(words, rule) });
