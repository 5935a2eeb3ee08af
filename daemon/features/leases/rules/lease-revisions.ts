// The prices of a lease over time. Its terms hold the latest ones, and `earlierPrices` those before each revision.
import { addDays, intersectPeriods, type Period } from "#domain/calendar.ts";
import type { LeasePrices, LeaseTerms } from "./lease.ts";

/** Some days between two revisions, and the terms with the prices of those days. */
export interface PriceSpan extends Period {
  readonly terms: LeaseTerms;
}

export const pickLeasePrices = (terms: LeasePrices): LeasePrices => ({
  rent: terms.rent,
  rentPeriod: terms.rentPeriod,
  blackPerThousand: terms.blackPerThousand,
  colorPerThousand: terms.colorPerThousand,
});

const findPricesOn = (terms: LeaseTerms, day: string): LeasePrices =>
  pickLeasePrices(terms.earlierPrices?.find(({ until }) => until >= day) ?? terms);

/** Cuts some days wherever the prices were revised. */
export function splitByRevision(terms: LeaseTerms, days: Period): PriceSpan[] {
  const until = terms.earlierPrices?.find((each) => each.until >= days.from)?.until ?? days.to;
  const first = intersectPeriods(days, { from: days.from, to: until });
  return [
    { ...first, terms: { ...terms, ...findPricesOn(terms, days.from) } },
    ...(until < days.to ? splitByRevision(terms, { from: addDays(until, 1), to: days.to }) : []),
  ];
}

/**
 * Applies `change` from a day until the next revision. On the day of a revision, or the lease's first day, this
 * corrects the prices that begin then. A revision that no longer changes anything is removed.
 */
export function revisePrices(
  terms: LeaseTerms,
  from: string,
  change: Partial<LeasePrices>,
): LeasePrices & Pick<LeaseTerms, "earlierPrices"> {
  const lastDays = new Set(terms.earlierPrices?.map(({ until }) => until));
  if (from > terms.starts) lastDays.add(addDays(from, -1));
  const sorted = [...lastDays].sort();
  const changedUntil = sorted.find((until) => until >= from);
  const pricesUntil = (until: string | undefined): LeasePrices =>
    pickLeasePrices({
      ...(until === undefined ? terms : findPricesOn(terms, until)),
      ...(until === changedUntil && change),
    });
  const earlierPrices = sorted
    .filter((until, at) => JSON.stringify(pricesUntil(until)) !== JSON.stringify(pricesUntil(sorted[at + 1])))
    .map((until) => ({ until, ...pricesUntil(until) }));
  return { ...pricesUntil(undefined), earlierPrices };
}
