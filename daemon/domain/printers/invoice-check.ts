// Compares a lessor's invoice with a device's meter readings. The readings give the least and the most that
// the device can have made; only what is billed beyond the most is called an excess.
import { addDays } from "../calendar.ts";
import { defined } from "../defined.ts";
import { sumBy, totalAmount } from "../sum.ts";
import { type CheckedPrice, checkPrices } from "./invoice-prices.ts";
import {
  type BilledCounter,
  billsClicks,
  type ClickKind,
  clickKinds,
  countIncluded,
  type Invoice,
  type LeaseTerms,
  priceClicks,
  type Clicks,
  includedPeriodOn,
  sharesIncludedPages,
  splitByIncludedPeriod,
} from "./lease.ts";
import { splitByRevision } from "./lease-revisions.ts";
import {
  countClicks,
  ippMeterSource,
  listMeterSteps,
  type MeterBreak,
  type MeterCounters,
  type MeterReading,
} from "./meter-reading.ts";
import { type Money, money, zero } from "../money/money.ts";
import { hourMs } from "../time-units.ts";

/**
 * The worst comes first. `above`: more is billed than the counter shows, which only A3 sides or unread
 * pages can explain. `unproven`: the readings neither confirm nor refute the figure.
 */
export const invoiceVerdicts = ["over", "above", "unproven", "under", "agrees"] as const;
export type InvoiceVerdict = (typeof invoiceVerdicts)[number];

/** Why a count is not exact, or why a difference proves nothing. Each has a sentence, `lease.doubt.NAME`. */
export const invoiceDoubts = [
  "no-start",
  "no-end",
  "gap",
  "break",
  "no-color",
  "no-a3",
  "a3-once",
  "a3-unstated",
  "sheets",
  "prints-only",
  "other-pages",
  "earlier-index",
  "reading-time",
  "minimum",
] as const;
export type InvoiceDoubt = (typeof invoiceDoubts)[number];

/** `total` stands for black and colour together, at a device that does not tell them apart. */
type CounterKind = ClickKind | "total";

export interface CheckedCounter {
  readonly kind: CounterKind;
  readonly billed: number;
  readonly least: number;
  /** Absent if the readings set no upper bound. */
  readonly most?: number;
  readonly verdict: InvoiceVerdict;
  /** The clicks that were provably billed and not made. */
  readonly excess: number;
  /** The most of the invoice's clicks that the rent may include. */
  readonly included: number;
  /** The price of the excess, as far as it lies beyond the included clicks. */
  readonly amount: Money;
  /** The same figures without what is allowed for A3 sides and unread hours, if that changes them. */
  readonly onCounter?: Pick<CheckedCounter, "least" | "most" | "excess" | "amount">;
}

export interface InvoiceCheck<Reading> {
  readonly verdict: InvoiceVerdict;
  readonly counters: readonly CheckedCounter[];
  readonly prices: readonly CheckedPrice[];
  readonly amount: Money;
  readonly doubts: readonly InvoiceDoubt[];
  readonly breaks: readonly MeterBreak<Reading>[];
  /** From the last reading before the period to the first after it. */
  readonly readings: readonly Reading[];
}

export interface CheckedDevice {
  readonly terms: LeaseTerms;
  /** Both are true unless the device is known to lack the ability. */
  readonly mayPrintColor: boolean;
  readonly mayPrintA3: boolean;
  /** Returns a day's midnight at the site, in ms since 1970. */
  readonly beginningOf: (day: string) => number;
}

/** A reading that was taken later than this after midnight may include pages of its day. */
const midnightMs = 3 * hourMs;
/** A figure between the least and the most agrees if this much of it is proven. */
const provenShare = 0.95;

interface Evidence {
  /** The clicks between the readings within the period. */
  readonly inner: MeterCounters | undefined;
  /** The clicks between the readings around the period, if nothing interrupts them. */
  readonly outer: MeterCounters | undefined;
  /** The same with the day before and the day after, on which the lessor may have read the device. */
  readonly widened: MeterCounters | undefined;
  readonly first: MeterReading | undefined;
  readonly included: Clicks;
  /** Collects the doubts that come up. */
  readonly doubts: Set<InvoiceDoubt>;
}

/** Checks an invoice. `all` are the device's readings in and around its period, oldest first. */
export function checkInvoice<Reading extends MeterReading>(
  invoice: Invoice,
  device: CheckedDevice,
  all: readonly Reading[],
): InvoiceCheck<Reading> {
  const included = {
    black: countStillIncluded("black", invoice, device, all),
    color: countStillIncluded("color", invoice, device, all),
  };
  const clicks = billsClicks(invoice)
    ? checkClicks(invoice, device, all, included)
    : { counters: [], doubts: [], breaks: [], readings: [] };
  const prices = checkPrices(invoice, device.terms, included);
  // An invoice with the right clicks still agrees if a price is lower than agreed, or missing from the lease.
  const judged = [
    ...clicks.counters,
    ...prices.filter(
      ({ verdict, doubt }) => (verdict !== "under" && doubt !== "no-term") || !billsClicks(invoice),
    ),
  ];
  return {
    ...clicks,
    prices,
    verdict: invoiceVerdicts.find((verdict) => judged.some((each) => each.verdict === verdict)) ?? "unproven",
    amount: money(totalAmount(judged)),
  };
}

/**
 * Counts how many of an invoice's clicks the rent may include. With pages per year and invoices per quarter,
 * some lessors grant a fourth each quarter, and others charge nothing until the year's pages are used up. The
 * larger figure is taken, so that no money is claimed for clicks that may have been free.
 */
function countStillIncluded(
  kind: ClickKind,
  invoice: Invoice,
  device: CheckedDevice,
  all: readonly MeterReading[],
): number {
  const { terms } = device;
  const share = countIncluded(terms, kind, invoice);
  if (!sharesIncludedPages(terms, invoice)) return share;
  const since = includedPeriodOn(terms, invoice.from).from;
  const before = countClicks(all.filter(({ day }) => day >= since && day <= invoice.from));
  const perPeriod = terms[`${kind}Included`];
  const left = Math.max(0, perPeriod - (before ? countLowerBound(before, kind, device) : 0));
  const renewed = perPeriod * (splitByIncludedPeriod(terms, invoice).length - 1);
  return Math.max(share, left + renewed);
}

function checkClicks<Reading extends MeterReading>(
  invoice: Invoice,
  device: CheckedDevice,
  all: readonly Reading[],
  included: Clicks,
): Omit<InvoiceCheck<Reading>, "verdict" | "prices" | "amount"> {
  const end = addDays(invoice.to, 1);
  const findLastBefore = (day: string): Reading | undefined => {
    const limit = device.beginningOf(day) + midnightMs;
    return all.findLast(({ at }) => at <= limit);
  };
  const between = (from: string, to: string): Reading[] => all.filter(({ day }) => day >= from && day <= to);
  const first = findLastBefore(invoice.from);
  const last = all.find(({ day }) => day >= end);
  const readings = between(first?.day ?? invoice.from, last?.day ?? end);
  const within = between(invoice.from, findLastBefore(end)?.day ?? "");
  const enclosed = new Set(readings);
  // The steps of all readings, because a total that is typed back in is only recognised after its reset.
  const breaks = listMeterSteps(all)
    .filter((step) => "cause" in step)
    .filter(({ before, after }) => enclosed.has(before) && enclosed.has(after));
  const doubts = new Set<InvoiceDoubt>();
  if (!first) doubts.add("no-start");
  if (!last) doubts.add("no-end");
  if (breaks.length > 0) doubts.add("break");
  if (readings.some(({ source }) => source === ippMeterSource)) doubts.add("prints-only");
  const inner = countAroundBreaks(within, breaks);
  const outer = doubts.size === 0 ? countClicks(readings) : undefined;
  if (outer && outer.total !== inner?.total) doubts.add("gap");
  const nearby = new Set([addDays(invoice.from, -1), addDays(end, 1)]);
  const widened = countClicks(all.filter((each) => enclosed.has(each) || nearby.has(each.day)));
  const evidence = { inner, outer, widened, first, included, doubts };
  const stop = readings.at(-1);
  const reachesBothDays =
    (first || readings[0]?.day === invoice.from) &&
    stop &&
    stop.at > device.beginningOf(invoice.to) + midnightMs;
  // Readings taken during the first and last day prove no upper bound, but their difference is worth showing.
  const read = !outer && reachesBothDays && breaks.length === 0 ? countClicks(readings) : undefined;
  const asRead = read
    ? { ...evidence, inner: first && last ? inner : read, outer: read, first: readings[0] }
    : evidence;
  const isSplit = readings.every((reading) => readCounter(reading, "color") !== undefined);
  if (!isSplit && (device.mayPrintColor || invoice.color)) doubts.add("no-color");
  const atStart = [
    findLastBefore(addDays(invoice.from, -1)) ?? first,
    all.find(({ day }) => day === addDays(invoice.from, 1)) ??
      all.find(({ day }) => day === invoice.from) ??
      first,
  ];
  const byCounter: CheckedDevice = { ...device, terms: { ...device.terms, a3: "one" } };
  const counters = listBilled(invoice, isSplit).map(([kind, billed]) => {
    const isByCounter =
      ["two", "unstated"].includes(device.terms.a3) && billsOwnCounter(kind, billed, atStart);
    const judged = isByCounter ? byCounter : device;
    // The figure "counted" adds clicks for A3 only if the lease says so and the device has an A3 counter.
    const literal = judged.terms.a3 === "two" ? { ...device, mayPrintA3: false } : byCounter;
    const onCounter = checkCounter(kind, billed, invoice, literal, asRead);
    // Called only to add its doubts, so that the result says that A3 sides may explain the excess.
    if (read && onCounter.excess > 0) countUpperBound(read, kind, judged, asRead);
    // If the counter alone covers the billed clicks, doubts about A3 do not matter and are not collected.
    const isSettled = outer && (onCounter.verdict === "agrees" || onCounter.verdict === "under");
    const proven = checkCounter(
      kind,
      billed,
      invoice,
      judged,
      isSettled ? { ...evidence, doubts: new Set() } : evidence,
    );
    return addCounterView(proven, onCounter);
  });
  return {
    counters,
    doubts: invoiceDoubts.filter((doubt) => doubts.has(doubt)),
    breaks,
    readings,
  };
}

/** Adds the counter's plain figures to the proven ones. An excess that only they show makes the verdict `above`. */
function addCounterView(
  proven: CheckedCounter,
  { least, most, excess, amount }: CheckedCounter,
): CheckedCounter {
  if (most === undefined || most === proven.most) return proven;
  // Without an upper bound, a small difference may be pages from before the first reading or after the last.
  const explained = proven.most === undefined ? proven.billed * (1 - provenShare) : 0;
  const isAbove = proven.verdict !== "over" && excess > explained;
  const agreesOnlyWithA3 = proven.verdict === "agrees" && proven.billed > most;
  const verdict = isAbove ? "above" : agreesOnlyWithA3 ? "unproven" : proven.verdict;
  return { ...proven, verdict, onCounter: { least, most, excess, amount } };
}

/**
 * Whether the invoice bills the advance of the very counter that was read, with nothing added for A3. Its old
 * index then lies between the readings around the period's start, where earlier A3 sides would have raised it.
 */
function billsOwnCounter(
  kind: CounterKind,
  { clicks, oldIndex, newIndex }: BilledCounter,
  [before, after]: readonly (MeterReading | undefined)[],
): boolean {
  if (kind === "total" || oldIndex === undefined || newIndex !== oldIndex + clicks) return false;
  const low = before && readCounter(before, kind);
  const high = after && readCounter(after, kind);
  if (low === undefined || high === undefined || oldIndex < low || oldIndex > high) return false;
  const large = before?.[`${kind}Large`];
  // Until a device has printed A3, both ways of counting give the same index. Without an A3 counter, assume
  // that it has once its earlier pages outnumber those of the invoice.
  return large === undefined ? oldIndex >= clicks : oldIndex < low + large;
}

/** Counts the clicks of the readings, from after the last break that they alone would not reveal. */
function countAroundBreaks(
  readings: readonly MeterReading[],
  breaks: readonly MeterBreak[],
): MeterCounters | undefined {
  const counted = countClicks(readings);
  const seen = new Set(counted?.breaks.map(({ after }) => after));
  const hidden = breaks.findLast(({ after }) => !seen.has(after) && readings.includes(after));
  return hidden ? countClicks(readings.slice(readings.indexOf(hidden.after))) : counted;
}

function listBilled(invoice: Invoice, isSplit: boolean): (readonly [CounterKind, BilledCounter])[] {
  const { black, color } = invoice;
  if (isSplit || !black || !color)
    return clickKinds.flatMap((kind) => (invoice[kind] ? [[kind, invoice[kind]] as const] : []));
  const oldIndex =
    black.oldIndex === undefined || color.oldIndex === undefined
      ? undefined
      : black.oldIndex + color.oldIndex;
  return [["total", { clicks: black.clicks + color.clicks, ...defined({ oldIndex }) }]];
}

/** Reads one counter. A device that tells only its total and one of the two kinds also tells the other. */
export function readCounter(counters: MeterCounters, kind: CounterKind): number | undefined {
  const other = counters[kind === "black" ? "color" : "black"];
  return counters[kind] ?? (other === undefined ? undefined : Math.max(0, counters.total - other));
}

/** The second clicks of A3 sides that the lessor adds to a counter. Undefined if the device does not tell. */
function countSecondClicks(
  counters: MeterCounters,
  kind: CounterKind,
  device: CheckedDevice,
): number | undefined {
  if (device.terms.a3 !== "two") return 0;
  return (kind === "total" ? undefined : counters[`${kind}Large`]) ?? (device.mayPrintA3 ? undefined : 0);
}

function countLowerBound(counters: MeterCounters, kind: CounterKind, device: CheckedDevice): number {
  const sides =
    readCounter(counters, kind) ?? (kind === "black" && !device.mayPrintColor ? counters.total : 0);
  return sides + (countSecondClicks(counters, kind, device) ?? 0);
}

function countUpperBound(
  counters: MeterCounters,
  kind: CounterKind,
  device: CheckedDevice,
  { first, doubts }: Pick<Evidence, "first" | "doubts">,
): number {
  const { total, black, color } = counters;
  const hasBoth = black !== undefined && color !== undefined;
  // Pages in one or two colours are in neither counter, and lessors bill them as either kind.
  const others = hasBoth && kind !== "total" ? Math.max(0, total - black - color) : 0;
  if (others > 0) doubts.add("other-pages");
  // The Printer MIB has no black counter: that of a black printer is its total.
  const mayBeSheets = first?.unit === "sheets" && (!hasBoth || first.source === "standard");
  if (mayBeSheets) doubts.add("sheets");
  const sides = mayBeSheets ? 2 * total : (readCounter(counters, kind) ?? total) + others;
  const second = countSecondClicks(counters, kind, device);
  if (second === undefined) doubts.add("no-a3");
  // Some makes keep both counts, and the dealer's setting need not reach the Printer MIB's counter.
  const isUnstated = device.terms.a3 === "unstated";
  const uncertainSides = (isUnstated || first?.source === "standard") && device.mayPrintA3 ? sides : 0;
  const large = (kind === "total" ? undefined : counters[`${kind}Large`]) ?? uncertainSides;
  const unsure = isUnstated || device.terms.a3 === "two-in-counter" ? large : 0;
  if (unsure > 0) doubts.add(isUnstated ? "a3-unstated" : "a3-once");
  return sides + (second ?? sides) + unsure;
}

function checkCounter(
  kind: CounterKind,
  { clicks: billed, oldIndex }: BilledCounter,
  invoice: Invoice,
  device: CheckedDevice,
  evidence: Evidence,
): CheckedCounter {
  const { inner, outer, widened, first, doubts } = evidence;
  const kinds: readonly ClickKind[] = kind === "total" ? clickKinds : [kind];
  const included = sumBy(kinds, (each) => evidence.included[each]);
  const least = inner ? countLowerBound(inner, kind, device) : 0;
  const most = outer && countUpperBound(outer, kind, device, evidence);
  const counted = { kind, billed, least, ...defined({ most }), included, excess: 0, amount: zero };
  if (billed <= least) return { ...counted, verdict: billed < least ? "under" : "agrees" };
  if (most === undefined || !first || !widened) return { ...counted, verdict: "unproven" };
  if (billed <= most) return { ...counted, verdict: least >= billed * provenShare ? "agrees" : "unproven" };

  // An old index below our first reading means that the invoice catches up on pages from before its period.
  const earlier = oldIndex === undefined ? 0 : Math.max(0, countLowerBound(first, kind, device) - oldIndex);
  if (earlier > 0) doubts.add("earlier-index");
  const excess = billed - most - earlier;
  if (excess <= 0) return { ...counted, verdict: "unproven" };
  const isNear = billed - earlier <= countUpperBound(widened, kind, device, { first, doubts: new Set() });
  const minimum = sumBy(kinds, (each) => countIncluded(device.terms, each, invoice));
  if (isNear || billed === minimum) {
    doubts.add(isNear ? "reading-time" : "minimum");
    return { ...counted, verdict: "unproven" };
  }
  // The excess gets the lowest price, because `checkPrices` already claims a surcharge on every billed click.
  const prices = splitByRevision(device.terms, invoice).flatMap(({ terms }) =>
    kinds.flatMap((each) => {
      const agreed = terms[`${each}PerThousand`];
      const asked = invoice[`${each}PerThousand`] ?? agreed;
      return [agreed || asked, asked];
    }),
  );
  const price = money(Math.min(...prices));
  const payable = Math.min(excess, Math.max(0, billed - included));
  return { ...counted, verdict: "over", excess, amount: priceClicks(payable, price) };
}
