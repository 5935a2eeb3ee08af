// Puts the check of an invoice into words, for the page, the command line and the PDF. Pure.
import { type CheckedCounter, type InvoiceCheck, readCounter } from "../../domain/printers/invoice-check.ts";
import type { CheckedPrice } from "../../domain/printers/invoice-prices.ts";
import {
  clickKinds,
  sharesIncludedPages,
  type Invoice,
  invoiceIdOf,
  type LeaseTerms,
} from "../../domain/printers/lease.ts";
import { countClicks, type MeterReading } from "../../domain/printers/meter-reading.ts";
import { formatClickPrice, formatIsoDay } from "../../words/clicks.ts";
import { formatCents } from "../../words/costs.ts";
import { formatWhen } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";
import type { InvoiceCheckView } from "./routes.ts";

interface Wording {
  readonly terms: LeaseTerms;
  readonly language: Language;
  readonly currency: string;
  readonly zone: string;
}

/** The PDF lists every reading, so the sentences need not name every break. */
const maxNamedBreaks = 5;

export function describeCheck(
  invoice: Invoice,
  check: InvoiceCheck<MeterReading>,
  wording: Wording,
): InvoiceCheckView {
  const { verdict, amount, counters, prices, doubts } = check;
  const { language, terms } = wording;
  const isRentRight = counters.length === 0 && (verdict === "agrees" || verdict === "under");
  const advice = new Set([
    ...(terms.a3 === "unstated" && doubts.includes("a3-unstated") ? (["a3"] as const) : []),
    ...(counters.some(isPartlyIncluded) ? (["included"] as const) : []),
    ...prices.flatMap((price) => price.doubt ?? (price.verdict === "over" ? ("revision" as const) : [])),
  ]);
  return {
    id: invoiceIdOf(invoice),
    invoice,
    verdict,
    title: say(language, isRentRight ? `lease.verdict.rent.${verdict}` : `lease.verdict.${verdict}`),
    amount,
    counters: counters.map((counter) => ({ ...counter, sentence: describeCounter(counter, language) })),
    prices: prices.map((price) => ({ ...price, sentence: describePrice(price, wording) })),
    doubts: [...doubts],
    notes: [
      ...counters.flatMap((counter) => describeDifference(counter, invoice, wording)),
      ...prices.flatMap((price) => describeSurcharge(price, wording)),
      ...describeUnchecked(invoice, check, language),
      ...describeReadings(check, wording),
      ...doubts.map((doubt) => say(language, `lease.doubt.${doubt}`)),
    ],
    advice: [...advice].map((name) => say(language, `lease.advice.${name}`)),
  };
}

function describeCounter(counter: CheckedCounter, language: Language): string {
  const { least, most } = counter.onCounter ?? counter;
  const facts = { kind: say(language, `lease.kind.${counter.kind}`), billed: counter.billed, least };
  if (most === undefined)
    return least === 0
      ? say(language, "lease.counted.unknown", facts)
      : say(language, "lease.counted.least", facts);
  if (most === least) return say(language, "lease.counted", facts);
  const range = { ...facts, most };
  return least === 0
    ? say(language, "lease.counted.most", range)
    : say(language, "lease.counted.range", range);
}

/** Whether some of the contested clicks get no price because the rent may include them. */
function isPartlyIncluded({ verdict, billed, excess, included, onCounter }: CheckedCounter): boolean {
  const contested = verdict === "above" && onCounter ? onCounter.excess : excess;
  return contested > 0 && billed - contested < included;
}

/** Names a kind of clicks that the device made and that was not entered, so that nobody takes it for checked. */
function describeUnchecked(
  invoice: Invoice,
  { readings }: InvoiceCheck<MeterReading>,
  language: Language,
): string[] {
  const made = countClicks(readings);
  return clickKinds
    .filter((kind) => !invoice[kind] && made && readCounter(made, kind))
    .map((kind) => say(language, "lease.unchecked", { kind: say(language, `lease.kind.${kind}`) }));
}

function describeDifference(
  counter: CheckedCounter,
  invoice: Invoice,
  { language, currency, terms }: Wording,
): string[] {
  const { verdict, billed, included, most, onCounter } = counter;
  if (verdict !== "over" && verdict !== "above") return [];
  const { excess, amount } = verdict === "above" && onCounter ? onCounter : counter;
  const kind = say(language, `lease.kind.${counter.kind}`);
  const facts = { kind, n: excess, amount: formatCents(language, amount, currency) };
  const key = verdict === "over" ? "lease.excess" : "lease.above";
  const aboutIncluded = sharesIncludedPages(terms, invoice)
    ? say(language, "lease.excess.included.shared", {
        included,
        per: say(language, `lease.per.${terms.includedPeriod}`),
      })
    : say(language, "lease.excess.included", { included });
  return [
    amount > 0 ? say(language, key, facts) : say(language, `${key}.unpriced`, facts),
    ...(isPartlyIncluded(counter) ? [aboutIncluded] : []),
    ...(onCounter && most !== undefined && most <= billed
      ? [say(language, "lease.excess.a3", { most })]
      : []),
  ];
}

function describePrice(
  { kind, billed, agreed, days, rentPeriod, doubt }: CheckedPrice,
  wording: Wording,
): string {
  const { language, currency, terms } = wording;
  const format = kind === "rent" ? formatCents : formatClickPrice;
  const facts = {
    name: say(language, `lease.billed.${kind}`),
    billed: format(language, billed, currency),
    agreed: format(language, agreed, currency),
  };
  if (doubt === "no-term") return say(language, "lease.priced.unknown", facts);
  const sentence = say(language, "lease.priced", facts);
  if (kind !== "rent") return sentence;
  const span = days
    ? say(language, "lease.priced.days", {
        from: formatIsoDay(language, days.from),
        to: formatIsoDay(language, days.to),
      })
    : say(language, `lease.per.${rentPeriod ?? terms.rentPeriod}`);
  return `${sentence} ${span}`;
}

function describeSurcharge({ kind, amount }: CheckedPrice, { language, currency }: Wording): string[] {
  const facts = {
    name: say(language, `lease.billed.${kind}`),
    amount: formatCents(language, amount, currency),
  };
  return amount > 0 ? [say(language, "lease.priced.excess", facts)] : [];
}

function describeReadings(
  { counters, readings, breaks }: InvoiceCheck<MeterReading>,
  { language, zone }: Wording,
): string[] {
  const [from, to] = [readings[0], readings.at(-1)].map(
    (each) => each && formatWhen(language, each.at, zone),
  );
  if (from && to && counters.some(({ most, onCounter }) => onCounter && most === undefined))
    return [say(language, "lease.counted.hours", { from, to })];
  return breaks
    .slice(0, maxNamedBreaks)
    .map(({ cause, after }) =>
      say(language, `lease.break.${cause}`, { day: formatIsoDay(language, after.day) }),
    );
}
