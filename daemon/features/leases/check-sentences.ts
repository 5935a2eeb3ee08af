// Puts the check of an invoice into words, for the page, the command line and the PDF. Pure.
import { zero } from "#domain/money/money.ts";
import { formatIsoDay, formatWhen } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { formatCents } from "#words/money/costs.ts";
import type { MachineOfLease } from "./queries/leases.ts";
import type { InvoiceCheckView } from "./routes.ts";
import type { CheckedCounter } from "./rules/click-verdicts.ts";
import type { CheckedPrice } from "./rules/invoice-prices.ts";
import {
  type CounterKind,
  clickKinds,
  countDays,
  countSharedDays,
  type Invoice,
  type InvoiceDoubt,
  invoiceIdOf,
  type LeaseTerms,
} from "./rules/lease.ts";
import type { InvoiceCheck, LeaseAccount } from "./rules/lease-account.ts";
import type { LeaseMeter } from "./rules/lease-meters.ts";
import { sharesVolume } from "./rules/lease-volumes.ts";
import { formatClickPrice } from "./words/clicks.ts";

interface Wording {
  readonly terms: LeaseTerms;
  readonly language: Language;
  readonly currency: string;
  readonly zone: string;
  readonly account: LeaseAccount;
  readonly meters: readonly LeaseMeter[];
  /** In the order of `meters`. */
  readonly machines: readonly MachineOfLease[];
}

type UnreadSentence = `lease.unread.${"start" | "end" | "removed" | "enter-day" | "ask-first" | "ask-last"}`;

/** The PDF lists every reading, so the sentences need not name every break. */
const maxNamedBreaks = 5;

export function describeCheck(check: InvoiceCheck, wording: Wording): InvoiceCheckView {
  const { verdict, amount, counters, prices, doubts } = check;
  const { language, currency, terms, account } = wording;
  const { sequence: _, ...invoice } = check.invoice;
  const format = (sum: number): string => formatCents(language, sum, currency);
  const isAhead = verdict === "over" && counters.some(({ excess, twice }) => excess > twice);
  const advice = new Set([
    ...(terms.a3 === "unstated" && doubts.includes("a3-unstated") ? (["a3"] as const) : []),
    ...(counters.some(isPartlyIncluded) ? (["included"] as const) : []),
    ...(isAhead && !terms.trueUpMonths ? (["provisional"] as const) : []),
    ...(isAhead && !terms.readingDays ? (["leeway"] as const) : []),
    ...(isAhead && account.missing.length > 0 ? (["missing"] as const) : []),
    ...prices.flatMap(
      (price) =>
        price.doubt ??
        (verdict === "over" && price.verdict === "over" && !price.twice ? ("revision" as const) : []),
    ),
  ]);
  const explained = doubts.map((doubt) => explainDoubt(doubt, check.invoice, wording));
  return {
    id: invoiceIdOf(check.invoice),
    invoice,
    verdict,
    title: say(language, nameVerdict(check)),
    ...(check.unchecked.length > 0 && { unchecked: [...check.unchecked] }),
    amount,
    counters: counters.map((counter) => ({ ...counter, sentence: describeCounter(counter, language) })),
    prices: prices.map((price) => ({ ...price, sentence: describePrice(price, wording) })),
    doubts: [...doubts],
    notes: [
      ...counters.flatMap((counter) => describeDifference(counter, invoice, wording)),
      ...counters.flatMap(({ kind, twice }) => describeClicks("lease.twice", kind, twice, language)),
      ...(counters.some(({ twice }) => twice > 0) ? [] : describeOverlaps(check.invoice, wording)),
      ...counters.flatMap(({ kind, credited }) => describeClicks("lease.credited", kind, credited, language)),
      ...check.includedCharged.map((each) =>
        say(language, "lease.included-charged", {
          kind: say(language, `lease.kind.${each.kind}`),
          n: each.clicks,
          amount: format(each.amount),
        }),
      ),
      ...prices.flatMap((price) => describeSurcharge(price, wording)),
      ...describeAmount("lease.offset", check.offset, wording),
      ...describeAmount("lease.refunded", check.refunded, wording),
      ...(invoice.kind === "credit" ? describeCreditNote(invoice, wording) : []),
      ...check.unchecked.map((kind) =>
        say(language, "lease.unchecked", { kind: say(language, `lease.kind.${kind}`) }),
      ),
      ...describeReadings(check, wording),
      ...explained.flatMap(({ notes }) => notes),
    ],
    advice: [
      ...explained.flatMap((each) => each.advice),
      ...[...advice].map((name) => say(language, `lease.advice.${name}`)),
    ],
  };
}

/** Where a reading lacks, names the machine and the way forward, unless it is the lease's only one and still there. */
function explainDoubt(
  doubt: InvoiceDoubt,
  invoice: Invoice,
  { language, terms, meters, machines }: Wording,
): { notes: string[]; advice: string[] } {
  const plain = { notes: [say(language, `lease.doubt.${doubt}`)], advice: [] };
  if (doubt !== "no-start" && doubt !== "no-end") return plain;
  if (machines.length === 1 && machines[0]?.device) return plain;
  const rule = {
    kind: "total",
    a3: terms.a3,
    isLiteral: false,
    readingDays: terms.readingDays ?? 0,
  } as const;
  const unread = machines.filter((_, place) => {
    const meter = meters[place];
    return meter?.serves(invoice) && meter.count(invoice, rule).doubts.includes(doubt);
  });
  if (unread.length === 0) return plain;
  const sayOf = (key: UnreadSentence, some: readonly MachineOfLease[]): string[] =>
    some.length > 0
      ? [say(language, key, { names: some.map(({ name, device }) => device?.title ?? name).join(", ") })]
      : [];
  if (doubt === "no-start")
    return { notes: sayOf("lease.unread.start", unread), advice: sayOf("lease.unread.ask-first", unread) };
  const removed = unread.filter(({ device }) => !device);
  const present = unread.filter(({ device }) => device);
  // The day of a removal from Quoin need not be the last that the lessor may bill, so only a stated day counts.
  const withLastDay = unread.filter(({ name }) =>
    terms.pool?.some(({ device, to }) => device === name && to),
  );
  const withoutLastDay = unread.filter((machine) => !withLastDay.includes(machine));
  return {
    notes: [...sayOf("lease.unread.end", present), ...sayOf("lease.unread.removed", removed)],
    advice: [
      ...sayOf("lease.unread.enter-day", withoutLastDay),
      ...sayOf("lease.unread.ask-last", withLastDay),
    ],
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
  return contested > 0 && included > 0 && billed - contested < included;
}

/** Names the other invoices that bill clicks for the same days. Without indexes, nothing proves them to be the same. */
function describeOverlaps(invoice: Invoice, { account, language }: Wording): string[] {
  const billsClicks = (each: Invoice): boolean => !each.kind && clickKinds.some((kind) => each[kind]?.clicks);
  return account.checks
    .map((check) => check.invoice)
    .filter((other) => other !== invoice && billsClicks(other) && billsClicks(invoice))
    .filter((other) => 2 * countSharedDays(other, invoice) > Math.min(countDays(other), countDays(invoice)))
    .map(({ from, to }) =>
      say(language, "lease.overlap", { from: formatIsoDay(language, from), to: formatIsoDay(language, to) }),
    );
}

/** Lists what a credit note gives back. */
function describeCreditNote(note: Invoice, wording: Wording): string[] {
  return [
    ...clickKinds.flatMap((kind) =>
      describeClicks("lease.credited", kind, note[kind]?.clicks ?? 0, wording.language),
    ),
    ...describeAmount("lease.refunded", (note.rent ?? 0) + (note.refund ?? 0), wording),
  ];
}

const describeAmount = (
  key: "lease.offset" | "lease.refunded",
  amount: number,
  { language, currency }: Wording,
): string[] => (amount > 0 ? [say(language, key, { amount: formatCents(language, amount, currency) })] : []);

const describeClicks = (
  key: "lease.credited" | "lease.twice",
  kind: CounterKind,
  n: number,
  language: Language,
): string[] => (n > 0 ? [say(language, key, { kind: say(language, `lease.kind.${kind}`), n })] : []);

function nameVerdict({ invoice, verdict, counters, doubts, refunded, unchecked }: InvoiceCheck) {
  if (invoice.kind === "credit") return "lease.invoice.kind.credit";
  if (verdict === "over" || verdict === "above") return `lease.verdict.${verdict}` as const;
  if (doubts.includes("provisional")) return "lease.verdict.provisional";
  if (verdict === "agrees" && unchecked.length > 0) return "lease.verdict.partly";
  if (verdict === "agrees" && (refunded > 0 || doubts.includes("evened-out")))
    return "lease.verdict.evened-out";
  const isAboutTerms = counters.length === 0 || (verdict === "agrees" && doubts.includes("minimum"));
  return isAboutTerms && verdict !== "unproven"
    ? (`lease.verdict.rent.${verdict}` as const)
    : (`lease.verdict.${verdict}` as const);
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
  const aboutIncluded = sharesVolume(terms, invoice)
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

function describeSurcharge(
  { kind, amount, twice = zero }: CheckedPrice,
  { language, currency }: Wording,
): string[] {
  const name = say(language, `lease.billed.${kind}`);
  const format = (sum: number): string => formatCents(language, sum, currency);
  return [
    ...(amount > twice
      ? [say(language, "lease.priced.excess", { name, amount: format(amount - twice) })]
      : []),
    ...(twice > 0 ? [say(language, "lease.priced.twice", { amount: format(twice) })] : []),
  ];
}

function describeReadings(
  { invoice, counters, breaks }: InvoiceCheck,
  { language, zone, meters }: Wording,
): string[] {
  const readings = meters.length === 1 ? meters.flatMap((meter) => meter.listReadings(invoice)) : [];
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
