// Compares the rent and the click prices of an invoice with those that the lease had at the time.
import { addDays, type Period } from "#domain/calendar.ts";
import { type Money, money, zero } from "#domain/money/money.ts";
import {
  billsClicks,
  brokenMonthDays,
  type ClickKind,
  type Clicks,
  cent,
  clickKinds,
  countDays,
  countPeriods,
  type Invoice,
  type LeasePeriod,
  type LeaseTerms,
  priceClicks,
  roundToCents,
} from "./lease.ts";
import { splitByRevision } from "./lease-revisions.ts";

export const priceDoubts = ["no-term", "rent-days", "rent-overlap", "outside", "revised"] as const;

export interface CheckedPrice {
  readonly kind: ClickKind | "rent";
  /** The rent, or the price of 1,000 clicks. */
  readonly billed: Money;
  /** That rent or price according to the lease. 0 if the lease states none. */
  readonly agreed: Money;
  /** The days of the agreed rent. Without them, it is that of one `rentPeriod`. */
  readonly days?: Period;
  readonly rentPeriod?: LeasePeriod;
  readonly verdict: "over" | "unproven" | "under" | "agrees";
  readonly doubt?: (typeof priceDoubts)[number];
  /** Of `amount`, the rent of days that earlier invoices have billed. */
  readonly twice?: Money;
  /** What the difference adds to the invoice. */
  readonly amount: Money;
}

/** Lessors read a device some days early or late, so a lower price that holds only on those days is ignored. */
const minPriceShare = 0.1;
/** How long before the next rent begins the lessor may have read the device. */
const earlyReadingDays = 7;

/** `included` are the invoice's clicks that cost nothing at any price. */
export function checkPrices(invoice: Invoice, lease: LeaseTerms, included: Clicks): CheckedPrice[] {
  const prices = clickKinds.flatMap((kind) => {
    const billed = invoice[`${kind}PerThousand`];
    const payable = Math.max(0, (invoice[kind]?.clicks ?? 0) - included[kind]);
    return billed === undefined
      ? []
      : checkAcrossRevisions(lease, invoice, (terms) => checkClickPrice(kind, billed, payable, terms));
  });
  const { rent, rentFrom = invoice.from, rentTo } = invoice;
  if (rent === undefined) return prices;
  // A rent without days may be billed in advance, at the price that begins after the clicks.
  const days = {
    from: rentFrom,
    to: rentTo ?? addDays(invoice.to, billsClicks(invoice) ? earlyReadingDays : 0),
  };
  return [...prices, checkAcrossRevisions(lease, days, (terms) => checkRent(rent, invoice, terms))];
}

/** Checks a price under each set of prices that held on these days. It is too high only if it exceeds all. */
function checkAcrossRevisions(
  lease: LeaseTerms,
  days: Period,
  check: (terms: LeaseTerms) => CheckedPrice,
): CheckedPrice {
  const spans = splitByRevision(lease, days);
  const minDays = minPriceShare * Math.max(...spans.map(countDays));
  const lowest = spans
    .filter((span) => countDays(span) >= minDays)
    .map(({ terms }) => check(terms))
    .reduce((a, b) => (b.agreed < a.agreed ? b : a));
  if (lowest.verdict !== "over") return lowest;
  const all = spans.map(({ terms }) => check(terms));
  return all.every(({ verdict }) => verdict === "over")
    ? all.reduce((a, b) => (b.agreed > a.agreed ? b : a))
    : { ...lowest, verdict: "unproven", doubt: "revised", amount: zero };
}

function checkClickPrice(kind: ClickKind, billed: Money, payable: number, terms: LeaseTerms): CheckedPrice {
  const agreed = terms[`${kind}PerThousand`];
  const price = { kind, billed, agreed, amount: zero };
  if (billed <= agreed) return { ...price, verdict: billed < agreed ? "under" : "agrees" };
  if (agreed === 0) return { ...price, verdict: "unproven", doubt: "no-term" };
  return { ...price, verdict: "over", amount: priceClicks(payable, money(billed - agreed)) };
}

function checkRent(billed: Money, invoice: Invoice, terms: LeaseTerms): CheckedPrice {
  const { rentFrom, rentTo, from, to } = invoice;
  const forOnePeriod = { ...compareRent(billed, terms.rent, 0), rentPeriod: terms.rentPeriod };
  const unproven = { verdict: "unproven", amount: zero } as const;
  if (terms.rent === 0 && billed > 0) return { ...forOnePeriod, ...unproven, doubt: "no-term" };
  const days = { from: rentFrom ?? from, to: rentTo ?? to };
  const forDays = compareRentOfDays(billed, days, terms);
  if (rentFrom !== undefined || !billsClicks(invoice)) {
    const isOutside = days.from < terms.starts || days.to > terms.ends;
    if (!isOutside) return forDays;
    return { ...forDays, ...(forDays.verdict === "over" ? {} : unproven), doubt: "outside" };
  }
  // Rent is billed in advance and clicks afterwards, so the days of the clicks need not be those of the rent.
  if (forOnePeriod.verdict === "agrees") return forOnePeriod;
  const isAboutOnePeriod = Math.abs(countPeriods(days, terms.rentPeriod) - 1) < 0.2;
  if (isAboutOnePeriod && billed % terms.rent !== 0) return forOnePeriod;
  return forDays.verdict === "agrees" ? forDays : { ...forOnePeriod, ...unproven, doubt: "rent-days" };
}

function compareRentOfDays(billed: Money, days: Period, { rent, rentPeriod }: LeaseTerms): CheckedPrice {
  const agreed = roundToCents(rent * countPeriods(days, rentPeriod));
  const daily = rent * countPeriods({ from: days.from, to: days.from }, rentPeriod);
  const tolerance = Number.isInteger(countPeriods(days, "month")) ? cent : brokenMonthDays * daily;
  return { ...compareRent(billed, agreed, tolerance), days };
}

function compareRent(billed: Money, agreed: Money, tolerance: number): CheckedPrice {
  const rent = { kind: "rent", billed, agreed, amount: zero } as const;
  if (Math.abs(billed - agreed) <= tolerance) return { ...rent, verdict: "agrees" };
  return billed < agreed
    ? { ...rent, verdict: "under" }
    : { ...rent, verdict: "over", amount: money(billed - agreed) };
}
