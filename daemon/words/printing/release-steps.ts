// Puts the steps of a release, and the ways out of a refusal, into sentences.

import { defined } from "#domain/defined.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import type { ReleaseChange, ReleaseStep, WayOut } from "#domain/jobs/release-step.ts";
import { defaultRightsGroup } from "#domain/limits/access-right.ts";
import { money } from "#domain/money/money.ts";
import { formatIsoDay, formatMoney } from "../format.ts";
import { purseLabel } from "../money/purses.ts";
import { staffSentence } from "../problems/staff-sentence.ts";
import { fill, isKey, type Language, type PlaceholderValue } from "../say.ts";

type Facts = NonNullable<ReleaseStep["with"]>;

/** Returns the sentence of a step. It speaks of the person, since operators read it too. */
export function stepSentence(language: Language, step: ReleaseStep, currency: string, zone?: string): string {
  const facts = step.with ?? {};
  const values = formatFacts(language, facts, currency);
  const key = `step.${step.code}`;
  const [own] = [`${key}.${variantOf(step.code, facts)}`, key].filter(isKey);
  if (step.outcome !== "passed" && (own === undefined || step.with === undefined))
    return staffSentence(language, { refused: step.code, with: facts }, currency, zone);
  const sentence = fill(language, own ?? "fault.bug", values);
  return facts["over"] === undefined
    ? sentence
    : `${sentence} ${fill(language, "step.right-overrules", values)}`;
}

/** Returns the suffix of the text that fits a step's facts. */
function variantOf(code: ReleaseStep["code"], facts: Facts): string {
  // The step of a rule without a title has the rule's id in its place.
  if (code === "rule-applies") return facts["title"] === facts["rule"] ? "untitled" : "";
  if (code === "right-missing") return facts["never"] ? "never" : facts["group"] ? "no" : "";
  if (code === "account-limit-reached")
    return facts["here"] === undefined && facts["missing"] ? "missing" : "";
  if (code === "quota-reached" && (facts["cutOff"] || !facts["unit"])) return "";
  if (code.startsWith("quota-")) return facts["name"] === undefined ? "own" : "shared";
  if (facts["share"] !== undefined) return "share";
  return facts["left"] === undefined ? "" : "left";
}

function formatFacts(language: Language, facts: Facts, currency: string): Record<string, PlaceholderValue> {
  const amountOf = (fact: string | number): string => formatMoney(language, money(Number(fact)), currency);
  const translate = (key: string, values: Facts = {}): string =>
    isKey(key) ? fill(language, key, values) : key;
  const values: Record<string, PlaceholderValue> = { ...facts };
  const { unit, groups, action, span, renews, group, function: right } = facts;
  for (const name of ["total", "value", "left", "missing", "limit", "share"]) {
    const fact = facts[name] ?? (name === "left" && unit !== undefined ? facts[unit] : undefined);
    if (fact === undefined) continue;
    if (unit === undefined || unit === "amount") values[name] = amountOf(fact);
    else if (name !== "limit") values[name] = translate(`step.unit.${unit}`, { n: fact });
  }
  if (span !== undefined) values["span"] = translate(`step.span.${facts["termKind"] ?? span}`);
  if (renews !== undefined) values["renews"] = formatIsoDay(language, String(renews));
  if (right !== undefined) values["function"] = translate(`right.${right}`);
  if (action !== undefined) values["action"] = translate(`rule.do.${action}`);
  if (group === defaultRightsGroup) values["group"] = translate("right.everybody");
  if (groups !== undefined) {
    const named = String(groups).split("\n");
    const n = Number(facts["n"]) - named.length;
    const others = n > 0 ? [translate("step.groups.others", { n })] : [];
    values["groups"] = new Intl.ListFormat(language).format([...named, ...others]);
  }
  return values;
}

/** Returns what a button for this way out says. */
export function wayLabel(language: Language, way: ReleaseChange, currency: string): string {
  switch (way.way) {
    case "black":
      return fill(language, "way.black", {});
    case "fewer-copies":
      return fill(language, "way.fewer-copies", { n: way.copies });
    case "fewer-pages":
      return fill(language, "way.fewer-pages", { n: way.pages });
    case "add-credit":
      return fill(language, "way.add-credit", { missing: formatMoney(language, way.missing, currency) });
    case "other-payer":
      if (way.isOffered) return fill(language, "way.offered", {});
      return way.purse === "credit"
        ? fill(language, "way.own-credit", {})
        : fill(language, "way.other-payer", { payer: purseLabel(language, way.purse, way.title) });
  }
}

/** Says what a print costs its owner. */
export function costSentence(language: Language, quote: Quote, currency: string): string {
  const isFree = quote.total === 0 || quote.purse !== undefined;
  const total = isFree ? undefined : formatMoney(language, quote.total, currency);
  return fill(language, isFree ? "trial.cost.free" : "trial.cost.paid", defined({ total }));
}

/** Says to an operator after which change a refused print is possible. */
export function waySentence(language: Language, way: WayOut, currency: string): string {
  switch (way.way) {
    case "black":
      return fill(language, "trial.way.black", {});
    case "fewer-copies":
      return fill(language, "trial.way.fewer-copies", { n: way.copies });
    case "fewer-pages":
      return fill(language, "trial.way.fewer-pages", { n: way.pages });
    case "add-credit":
      return fill(language, "trial.way.add-credit", {
        missing: formatMoney(language, way.missing, currency),
      });
    case "other-payer":
      if (way.isOffered) return fill(language, "trial.way.offered", {});
      return fill(language, "trial.way.other-payer", { payer: purseLabel(language, way.purse, way.title) });
  }
}

/** Says where credit can be added. */
export function whereToPaySentence(
  language: Language,
  {
    tills,
    machine,
    online,
  }: Pick<Extract<ReleaseChange, { way: "add-credit" }>, "tills" | "machine" | "online">,
): string {
  const places = [
    ...(machine ? [fill(language, "way.place.machine", {})] : []),
    ...tills.map((name) => fill(language, "way.place.till", { name })),
    ...(online ? [fill(language, "way.place.online", {})] : []),
  ];
  const list = new Intl.ListFormat(language, { type: "disjunction" }).format(places);
  return fill(language, places.length === 0 ? "way.ask-for-credit" : "way.where", { places: list });
}

/** Black is no way out while something else stands in the way, but a terminal still offers it for the colour. */
export const needsBlackKey = (screen: {
  readonly options: { readonly offers?: string };
  readonly ways?: readonly { readonly change: Pick<ReleaseChange, "way"> }[];
}): boolean =>
  screen.options.offers === "black" && !screen.ways?.some(({ change }) => change.way === "black");
