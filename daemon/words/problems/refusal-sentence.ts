// Writes the sentence of a refusal, with its facts in the reader's language.

import { type Money, money } from "#domain/money/money.ts";
import type { AnyFacts, FactName, Refusal } from "#domain/refusal.ts";
import type { Flag } from "#domain/refusal-facts.ts";
import type { Key } from "../en.ts";
import { formatBytes, formatCount, formatDate, formatIsoDay, formatMoney, formatTime } from "../format.ts";
import { defaultPriceName, priceTitle } from "../money/price-names.ts";
import { unprintedSentence } from "../printing/print-end.ts";
import { joinConditions } from "../printing/rule-conditions.ts";
import { effectText } from "../printing/rule-effect.ts";
import { sizeText } from "../printing/size-change.ts";
import { wayRoundSentence } from "../printing/ways-round.ts";
import { reasonSentence } from "../reasons.ts";
import { fill, isKey, type Language, type PlaceholderValue } from "../say.ts";
import { explainConnectionLine } from "./connection-failure.ts";
import type { SentenceFacts } from "./refusal-entry.ts";
import { refusals } from "./refusals.ts";

/**
 * Returns a refusal's user-facing message. `zone` is the site's time zone, for messages that contain a time.
 */
export function refusalSentence(
  language: Language,
  refusal: Refusal,
  currency: string,
  zone?: string,
): string {
  const unprinted = unprintedSentence(language, refusal);
  if (unprinted !== undefined) return unprinted;
  const facts = toFacts(refusal);
  // A failed connection has the same sentences in every refusal, unless the refusal carries them as its remedy.
  const connection = explainConnectionLine(language, String(facts.told));
  if (connection !== undefined && facts.remedy === undefined) return connection;
  const values = formatFacts(language, refusal, currency, zone);
  const counted = facts.afterOthers ? `${fill(language, "way.together", values)} ` : "";
  const sentence = counted + fill(language, chooseMessage(refusal), values);
  if (refusal.refused === "printer-not-calibrated" && facts.reason !== undefined)
    return `${sentence} ${wayRoundSentence(language, facts.reason)}`;
  return refusal.refused === "quota-reached" && facts.renews !== undefined
    ? `${sentence} ${fill(language, "way.renews", values)}`
    : sentence;
}

/** Returns the key of the most detailed message for which a refusal has the facts. */
export function chooseMessage(refusal: Refusal): Key {
  const facts = toFacts(refusal);
  const { sentences } = refusals[refusal.refused];
  return sentences.find(({ needs }) => needs.every((name) => (facts[name] ?? "") !== ""))?.key ?? "fault.bug";
}

/** Returns the values of a refusal's placeholders. */
export function formatFacts(language: Language, refusal: Refusal, currency: string, zone?: string) {
  const values: Record<string, PlaceholderValue> = {};
  for (const [name, fact] of Object.entries(toFacts(refusal)))
    values[name] =
      typeof fact === "number"
        ? formatNumber(language, name, fact, currency, zone)
        : formatString(language, name as keyof AnyFacts, fact, currency);
  if (toFacts(refusal).kind === "price" && values["name"] === defaultPriceName)
    values["name"] = priceTitle(language, defaultPriceName);
  // The refusal's `field`, `detail` and `term` values are not shown directly. Each selects another translated text,
  // which is inserted instead. The placeholders of that text are filled from the refusal's other values.
  for (const [name, label] of [
    ["field", `field.${values["field"]}`],
    ["detail", `detail.${values["detail"]}`],
    ["term", `budget.declines.${values["term"]}`],
  ] as const)
    if (isKey(label)) values[name] = fill(language, label, values);
  if (refusal.refused === "bad-input") {
    values["field"] = values["label"] ?? values["field"] ?? "";
    values["detail"] = String(values["detail"]).replace(/\.$/, "");
  }
  return values;
}

/** Says what is wrong with a field's value without naming the field: "4 to 16 digits". */
export const describeInvalidValue = (
  language: Language,
  refusal: Refusal<"bad-input">,
  currency: string,
): string | undefined =>
  refusal.with?.detail ? String(formatFacts(language, refusal, currency)["detail"]) : undefined;

/** Adds the count that chooses singular or plural. Where nothing is left, "print fewer pages" is no advice. */
function toFacts({ refused, with: facts = {} }: Refusal): SentenceFacts {
  if (refused === "budget-reached" && facts.left === 0) return { ...facts, isEmpty: 1 };
  if (refused === "right-missing" && facts.function === "print") return { ...facts, barsPrinting: 1 };
  if (refused !== "quota-reached") return facts;
  const { pages, color, left, ...others } = facts;
  if ((pages ?? left) === 0 && others.manager === undefined) return others;
  return { ...facts, n: pages ?? color ?? 0 };
}

/** How each number is written. `digits` have no separators, and `n` stays a number, since it chooses the plural. */
const numberFormats: {
  readonly [Name in Exclude<FactName<number>, FactName<Flag>>]: Name extends FactName<Money>
    ? "money"
    : "bytes" | "count" | "date" | "digits" | "plural" | "time";
} = {
  balance: "money",
  debt: "money",
  given: "money",
  here: "money",
  inBlack: "money",
  left: "money",
  lent: "money",
  missing: "money",
  most: "money",
  reserved: "money",
  saved: "money",
  share: "money",
  spendable: "money",
  toRecall: "money",
  total: "money",
  limit: "bytes",
  unpacked: "bytes",
  maxPages: "count",
  n: "plural",
  at: "time",
  until: "time",
  day: "date",
  bitsPerPixel: "digits",
  color: "digits",
  colorOrder: "digits",
  colorSpace: "digits",
  copy: "digits",
  digits: "digits",
  job: "digits",
  jobs: "digits",
  megapixels: "digits",
  name: "digits",
  number: "digits",
  page: "digits",
  pages: "digits",
  row: "digits",
  seconds: "digits",
  squareMetres: "digits",
  uncharged: "digits",
};

function formatNumber(
  language: Language,
  name: string,
  fact: number,
  currency: string,
  zone: string | undefined,
): PlaceholderValue {
  // A flag has no format, nor has a fact that only another release knows.
  switch (numberFormats[name as keyof typeof numberFormats] ?? "digits") {
    case "money":
      return formatMoney(language, asMoney(fact), currency);
    case "bytes":
      return formatBytes(language, fact);
    case "count":
      return formatCount(language, fact);
    case "time":
      return formatTime(language, fact, zone);
    case "date":
      return formatDate(language, fact, zone);
    case "plural":
      return fact;
    case "digits":
      return String(fact);
  }
}

/** A string is shown as it is, unless it is a day, a keyword or an encoded value. */
function formatString(language: Language, name: keyof AnyFacts, fact: string, currency: string): string {
  if ((name === "renews" || name === "on") && /^\d+-\d+-\d+$/.test(fact)) return formatIsoDay(language, fact);
  if (name === "effect") return effectText(language, fact);
  if (name === "conditions")
    return joinConditions(
      { language, money: (amount) => formatMoney(language, asMoney(amount), currency) },
      JSON.parse(fact),
    );
  if (name === "resized") return sizeText(language, fact);
  if (name === "reason") return reasonSentence(language, fact) ?? fact;
  const thing = `thing.${fact.replaceAll(" ", "-")}`;
  if ((name === "kind" || name === "removedKind") && isKey(thing)) return fill(language, thing, {});
  const option = `lacks.${fact}`;
  if (name === "option" && isKey(option)) return fill(language, option, {});
  const right = `right.${fact}`;
  if (name === "function" && isKey(right)) return fill(language, right, {});
  return fact;
}

const asMoney = (amount: number): Money => money(Math.round(amount));
