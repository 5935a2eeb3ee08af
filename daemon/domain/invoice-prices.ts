// Compares the rent and the click prices of an invoice with those of the lease.
import type { Period } from "./calendar.ts";
import {
  billsClicks,
  type ClickKind,
  clickKinds,
  countIncluded,
  countPeriods,
  type Invoice,
  type LeaseTerms,
  priceClicks,
} from "./lease.ts";
import { type Money, money, zero } from "./money.ts";

export interface CheckedPrice {
  readonly kind: ClickKind | "rent";
  /** The rent, or the price of 1,000 clicks. */
  readonly billed: Money;
  /** What the lease asks for the same. 0 if it does not say. */
  readonly agreed: Money;
  /** The days of the agreed rent. Without them, it is that of one period. */
  readonly days?: Period;
  readonly verdict: "over" | "unproven" | "under" | "agrees";
  readonly doubt?: "no-term" | "rent-days" | "outside";
  /** What the difference adds to the invoice. */
  readonly amount: Money;
}

const cent = 100;
/** Lessors divide a broken month by 30 or by its days, and count its last day or not. */
const brokenMonthDays = 2;

export const checkPrices = (invoice: Invoice, terms: LeaseTerms): CheckedPrice[] => [
  ...clickKinds.flatMap((kind) => checkClickPrice(kind, invoice, terms) ?? []),
  ...(invoice.rent === undefined ? [] : [checkRent(invoice.rent, invoice, terms)]),
];

function checkClickPrice(kind: ClickKind, invoice: Invoice, terms: LeaseTerms): CheckedPrice | undefined {
  const billed = invoice[`${kind}PerThousand`];
  const agreed = terms[`${kind}PerThousand`];
  if (billed === undefined) return undefined;
  const price = { kind, billed, agreed, amount: zero };
  if (billed <= agreed) return { ...price, verdict: billed < agreed ? "under" : "agrees" };
  if (agreed === 0) return { ...price, verdict: "unproven", doubt: "no-term" };
  const payable = Math.max(0, (invoice[kind]?.clicks ?? 0) - countIncluded(terms, kind, invoice));
  return { ...price, verdict: "over", amount: priceClicks(payable, money(billed - agreed)) };
}

function checkRent(billed: Money, invoice: Invoice, terms: LeaseTerms): CheckedPrice {
  const { rentFrom, rentTo, from, to } = invoice;
  const forOnePeriod = compareRent(billed, terms.rent, 0);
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
  const agreed = money(Math.round((rent * countPeriods(days, rentPeriod)) / cent) * cent);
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
