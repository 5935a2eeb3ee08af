// Writes the sentence of a refusal, with its facts in the reader's language.
import { type Money, money } from "#domain/money/money.ts";
import type { Refusal } from "#domain/refusal.ts";
import { formatBytes, formatCount, formatDate, formatIsoDay, formatMoney, formatTime } from "../format.ts";
import { unprintedSentence } from "../printing/print-end.ts";
import { joinConditions } from "../printing/rule-conditions.ts";
import { effectText } from "../printing/rule-effect.ts";
import { sizeText } from "../printing/size-change.ts";
import { wayRoundSentence } from "../printing/ways-round.ts";
import { reasonSentence } from "../reasons.ts";
import { fill, isKey, type Language, type PlaceholderValue } from "../say.ts";
import { explainConnectionLine } from "./connection-failure.ts";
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
  const connection = explainConnectionLine(language, String(facts["told"]));
  if (connection !== undefined && facts["remedy"] === undefined) return connection;
  const message = refusals[refusal.refused].sentences.find(({ needs }) =>
    needs.every((name) => (facts[name] ?? "") !== ""),
  );
  const values: Record<string, PlaceholderValue> = {};
  for (const [name, fact] of Object.entries(facts))
    values[name] = formatFact(language, name, fact, currency, zone);
  // The refusal's `field` and `detail` values are not shown directly. Each selects another translated text,
  // which is inserted instead. The placeholders of that text are filled from the refusal's other values.
  for (const [name, label] of [
    ["field", `field.${values["field"]}`],
    ["detail", `detail.${values["detail"]}`],
  ] as const)
    if (isKey(label)) values[name] = fill(language, label, values);
  if (refusal.refused === "bad-input") {
    values["field"] = values["label"] ?? values["field"] ?? "";
    values["detail"] = String(values["detail"]).replace(/\.$/, "");
  }
  const counted = facts["afterOthers"] ? `${fill(language, "way.together", values)} ` : "";
  const sentence = counted + fill(language, message?.key ?? "fault.bug", values);
  if (refusal.refused === "printer-not-calibrated" && facts["reason"] !== undefined)
    return `${sentence} ${wayRoundSentence(language, String(facts["reason"]))}`;
  return refusal.refused === "quota-reached" && facts["renews"] !== undefined
    ? `${sentence} ${fill(language, "way.renews", values)}`
    : sentence;
}

type Facts = NonNullable<Refusal["with"]>;

/** Adds the count that chooses singular or plural. Where nothing is left, "print fewer pages" is no advice. */
function toFacts({ refused, with: facts = {} }: Refusal): Facts {
  if (refused === "budget-reached" && facts["left"] === 0) return { ...facts, isEmpty: 1 };
  if (refused !== "quota-reached") return facts;
  const { pages, color, left, ...others } = facts;
  if ((pages ?? left) === 0 && others["manager"] === undefined) return others;
  return { ...facts, n: pages ?? color ?? 0 };
}

/** Facts that choose a sentence without appearing in it. */
export const selectingFacts: ReadonlySet<string> = new Set([
  "apple",
  "out",
  "archive",
  "drawing",
  "ebook",
  "picture",
  "recording",
  "voucher",
  "shared",
  "wideRule",
  "othersWaiting",
  "ownerOnly",
  "typed",
  "unknown",
  "ambiguous",
  "isClosed",
  "full",
  "parts",
  "long",
  "establishment",
  "gone",
  "unnamed",
  "isEmpty",
  "same",
  "allowsCredit",
  "hasOffered",
  "credit",
  "cutOff",
  "noQueue",
  "purse",
]);

const moneyFacts: ReadonlySet<string> = new Set([
  "balance",
  "debt",
  "reserved",
  "here",
  "left",
  "lent",
  "missing",
  "most",
  "share",
  "spendable",
  "total",
]);

function formatFact(
  language: Language,
  name: string,
  fact: string | number,
  currency: string,
  zone: string | undefined,
): PlaceholderValue {
  if (typeof fact === "number" && moneyFacts.has(name)) return formatMoney(language, asMoney(fact), currency);
  if (typeof fact === "number" && (name === "limit" || name === "unpacked"))
    return formatBytes(language, fact);
  if (typeof fact === "number" && name === "maxPages") return formatCount(language, fact);
  if (typeof fact === "number" && name === "until") return formatTime(language, fact, zone);
  if (typeof fact === "number" && name === "day") return formatDate(language, fact, zone);
  if (name === "renews" && /^\d+-\d+-\d+$/.test(String(fact))) return formatIsoDay(language, String(fact));
  if (name === "effect") return effectText(language, String(fact));
  if (name === "conditions")
    return joinConditions(
      { language, money: (amount) => formatMoney(language, asMoney(amount), currency) },
      JSON.parse(String(fact)),
    );
  if (name === "resized") return sizeText(language, String(fact));
  if (name === "reason") return reasonSentence(language, String(fact)) ?? String(fact);
  const thing = `thing.${String(fact).replaceAll(" ", "-")}`;
  if (name === "kind" && isKey(thing)) return fill(language, thing, {});
  const option = `lacks.${String(fact)}`;
  if (name === "option" && isKey(option)) return fill(language, option, {});
  const right = `right.${String(fact)}`;
  if (name === "function" && isKey(right)) return fill(language, right, {});
  return typeof fact === "number" && name === "n" ? fact : String(fact);
}

const asMoney = (amount: number): Money => money(Math.round(amount));
