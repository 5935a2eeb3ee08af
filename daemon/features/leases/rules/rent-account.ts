// The running account of a lease's rent, in which each day is owed once.
import { addDays, addMonths, type Period } from "#domain/calendar.ts";
import { sumAll, sumBy } from "#domain/sum.ts";
import {
  billsClicks,
  countDays,
  countPeriods,
  type Invoice,
  type LeaseTerms,
  maxReadingShiftDays,
  rentDaysOf,
} from "./lease.ts";
import { splitByRevision } from "./lease-revisions.ts";

export interface RentAccount {
  /** The lease's rent for the days that the invoices cover. */
  readonly due: number;
  /** What each invoice asks for days that earlier ones have billed. */
  readonly twice: ReadonlyMap<Invoice, number>;
  /** The invoices that bill days twice only if an undated rent is that of its invoice's own period. */
  readonly doubtful: ReadonlySet<Invoice>;
}

interface RentEntry extends Period {
  readonly invoice: Invoice;
  /** The part of these days' rent that it bills: a bank and a dealer may each bill a part. */
  readonly share: number;
  readonly monthly: number;
}

type Placing = (clicks: Period, months: number) => Period;

const monthsFrom = (from: string, months: number): Period => ({
  from,
  to: addDays(addMonths(from, months), -1),
});
const endingWithClicks: Placing = ({ to }, months) => ({ from: addMonths(addDays(to, 1), -months), to });
const beginningWithClicks: Placing = ({ from }, months) => monthsFrom(from, months);
const afterClicks: Placing = ({ to }, months) => monthsFrom(addDays(to, 1), months);

/** Parts of a rent are rounded, and broken months are counted in several ways. */
const minShareTwice = 0.15;

export const isDated = (invoice: Invoice): boolean => invoice.rentFrom !== undefined || !billsClicks(invoice);

export const computeRent = (lease: LeaseTerms, days: Period): number =>
  sumBy(splitByRevision(lease, days), (span) => span.terms.rent * countPeriods(span, span.terms.rentPeriod));

/** `invoices` are in the account's order. Rents without days are placed in the way that suits the lessor best. */
export function keepRentAccount(terms: LeaseTerms, invoices: readonly Invoice[]): RentAccount {
  const rents = invoices.filter(({ rent, kind }) => rent && kind !== "credit");
  const tally = (place: Placing) =>
    tallyDays(
      terms,
      rents.map((invoice) => toEntry(terms, invoice, place)),
    );
  const plain = tally(endingWithClicks);
  const others = plain.twice.size === 0 || rents.every(isDated) ? [] : [beginningWithClicks, afterClicks];
  const best = others
    .map(tally)
    .reduce((a, b) => (sumAll(b.twice.values()) < sumAll(a.twice.values()) ? b : a), plain);
  return { ...best, doubtful: new Set(best.twice.size === 0 ? plain.twice.keys() : []) };
}

function toEntry(terms: LeaseTerms, invoice: Invoice, place: Placing): RentEntry {
  const { rent = 0 } = invoice;
  const days = isDated(invoice) ? rentDaysOf(invoice) : place(invoice, countMonthsPaid(terms, invoice));
  const agreed = computeRent(terms, days);
  return {
    ...days,
    invoice,
    monthly: rent / countPeriods(days, "month"),
    share: agreed === 0 ? 0 : Math.min(1, rent / agreed),
  };
}

/** Counts the whole months that an undated rent pays for, at the lowest. */
function countMonthsPaid(terms: LeaseTerms, invoice: Invoice): number {
  const monthly = computeRent(terms, endingWithClicks(invoice, 1));
  const months = monthly === 0 ? 1 : Math.floor((invoice.rent ?? 0) / monthly + 0.1);
  return Math.min(24, Math.max(1, months));
}

function tallyDays(terms: LeaseTerms, entries: readonly RentEntry[]): Omit<RentAccount, "doubtful"> {
  const cuts = [...new Set(entries.flatMap(({ from, to }) => [from, addDays(to, 1)]))].sort();
  const twice = new Map<Invoice, number>();
  let due = 0;
  for (const [place, from] of cuts.slice(0, -1).entries()) {
    const days = { from, to: addDays(cuts[place + 1] ?? from, -1) };
    const covering = entries.filter((entry) => entry.from <= from && entry.to >= from);
    const rent = covering.length > 0 ? computeRent(terms, days) : 0;
    due += rent;
    // Some lessors write "1 January to 1 April", and the days of readings wander.
    const toleratedDays = covering.every(({ invoice }) => isDated(invoice)) ? 1 : maxReadingShiftDays;
    if (countDays(days) <= toleratedDays) continue;
    let billed = 0;
    for (const { invoice, share, monthly } of covering) {
      // Across a revision, an entry may or may not follow the rent.
      const asked = Math.min(share * rent, monthly * countPeriods(days, "month"));
      billed += asked;
      const beyond = Math.min(asked, billed - rent);
      if (beyond > minShareTwice * asked) twice.set(invoice, (twice.get(invoice) ?? 0) + beyond);
    }
  }
  return { due, twice };
}
