// Words the conditions of a print rule, for the console and for somebody whose print the rule refuses. Each is a
// clause about a document, whose variable words stand in square brackets: "has [more than 10 pages]".
import type { PrinterName, QueueName } from "#domain/ids.ts";
import type { RuleCondition } from "#domain/limits/print-rule.ts";
import type { Key } from "../en.ts";
import { toUpperStart } from "../format.ts";
import { localeOf } from "../languages.ts";
import { fill, type Language } from "../say.ts";
import { formatTimeOfDay, formatWeekday } from "./opening-hours.ts";

/** A text cut at its brackets. The parts with an odd index are the variable words. */
export type Clause = readonly string[];

export function buildClause(language: Language, key: Key, value: string | number = ""): Clause {
  // A text is put in after the cut, since it may have brackets of its own.
  if (typeof value === "number") return fill(language, key, { n: value }).split(/[[\]]/);
  return fill(language, key, {})
    .split(/[[\]]/)
    .map((part) => part.replace("{value}", () => value));
}

/** The kinds of document that the console offers as a condition. */
export const formatNames: Readonly<Record<string, string>> = {
  "application/pdf": "PDF",
  "application/vnd.openxmlformats-officedocument.wordprocessingml.document": "Word",
  "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": "Excel",
  "application/vnd.openxmlformats-officedocument.presentationml.presentation": "PowerPoint",
  "image/jpeg": "JPEG",
  "image/png": "PNG",
  "text/plain": "TXT",
};

type Plain<Value> = Value extends number
  ? number
  : Value extends readonly (PrinterName | QueueName)[]
    ? readonly string[]
    : Value;

/** Conditions as the API has them, with plain names and amounts. */
export type PlainConditions = {
  readonly [Name in keyof RuleCondition]: Plain<Required<RuleCondition>[Name]>;
};
export type ConditionName = keyof PlainConditions;
type Conditions = Required<PlainConditions>;

export interface ConditionWording {
  readonly language: Language;
  readonly money: (amount: number) => string;
  /** Returns what people read for a name in a list. By default that is the name. */
  readonly titleOf?: (list: ConditionName, name: string) => string;
}

const joinWords = (language: Language, words: readonly string[], type: Intl.ListFormatType): string =>
  new Intl.ListFormat(localeOf(language), { type }).format(words);

const listOf =
  (list: "groups" | "departments" | "logins" | "queues" | "printers") =>
  ({ language, titleOf }: ConditionWording, names: readonly string[]): readonly [Key, string] => [
    `rule.if.${list}`,
    joinWords(
      language,
      names.map((name) => titleOf?.(list, name) ?? name),
      "disjunction",
    ),
  ];

function describeHours({ language }: ConditionWording, { from, to, days }: Conditions["hours"]): string {
  const times = `${formatTimeOfDay(language, from)} – ${formatTimeOfDay(language, to)}`;
  return days ? `${times} (${days.map((day) => formatWeekday(language, day, "short")).join(", ")})` : times;
}

/** The text and the value of each condition, in the order in which they are said. */
const texts: {
  readonly [Name in ConditionName]: (
    words: ConditionWording,
    value: Conditions[Name],
  ) => readonly [Key, (string | number)?];
} = {
  pagesOver: (_, n) => ["rule.if.pages", n],
  colorPagesOver: (_, n) => ["rule.if.color-pages", n],
  color: (_, isSet) => [isSet ? "rule.if.color" : "rule.if.black"],
  twoSided: (_, isSet) => [isSet ? "rule.if.two-sided" : "rule.if.one-sided"],
  costOver: ({ money }, cost) => ["rule.if.cost", money(cost)],
  size: (_, size) => ["rule.if.size", toUpperStart(size)],
  format: (_, format) => ["rule.if.format", formatNames[format] ?? format],
  title: (_, pattern) => {
    const [, word] = /^\*([^*]+)\*$/.exec(pattern) ?? [];
    return word === undefined ? ["rule.if.title", pattern] : ["rule.if.title-word", word];
  },
  label: (_, label) => [`rule.if.label.${label}`],
  groups: listOf("groups"),
  departments: listOf("departments"),
  logins: (words, logins) => (logins.length > 0 ? listOf("logins")(words, logins) : ["rule.if.named-person"]),
  pagesLeftUnder: (_, n) => ["rule.if.pages-left", n],
  colorPagesLeftUnder: (_, n) => ["rule.if.color-pages-left", n],
  amountLeftUnder: ({ money }, left) => ["rule.if.amount-left", money(left)],
  printers: listOf("printers"),
  queues: listOf("queues"),
  hours: (words, hours) => ["rule.if.hours", describeHours(words, hours)],
  sources: ({ language }, sources) => [
    "rule.if.sources",
    joinWords(
      language,
      sources.map((source) => fill(language, `rule.source.${source}`, {})),
      "disjunction",
    ),
  ],
};

const listConditions = (when: PlainConditions): ConditionName[] =>
  (Object.keys(texts) as ConditionName[]).filter((name) => when[name] !== undefined);

export function buildConditionClause<Name extends ConditionName>(
  words: ConditionWording,
  when: PlainConditions,
  name: Name,
): Clause {
  return buildClause(words.language, ...texts[name](words, when[name] as Conditions[Name]));
}

/** Says all conditions, as in "has more than 10 pages and is printed at Hall". */
export const joinConditions = (words: ConditionWording, when: PlainConditions): string =>
  joinWords(
    words.language,
    listConditions(when).map((name) => buildConditionClause(words, when, name).join("")),
    "conjunction",
  );
