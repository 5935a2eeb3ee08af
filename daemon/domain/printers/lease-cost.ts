// What a leased device's pages really cost, and how far its included pages will reach.
import { addDays, intersectPeriods, type Period, periodOneYearEarlier } from "../calendar.ts";
import { sumBy } from "../sum.ts";
import { readCounter } from "./invoice-check.ts";
import {
  type ClickKind,
  type Clicks,
  clickKinds,
  countIncluded,
  countPeriods,
  includedPeriodOn,
  type LeaseTerms,
  priceClicks,
  countDays,
  splitByIncludedPeriod,
} from "./lease.ts";
import { splitByRevision } from "./lease-revisions.ts";
import type { MeterCounters } from "./meter-reading.ts";
import { type Money, money } from "../money/money.ts";

/** The clicks of some days, such as those between two readings. */
export interface ClickSpan extends Period, Clicks {}

export interface PageCost extends Period {
  readonly clicks: Clicks;
  /** Rent, clicks beyond the included ones and paper, with the VAT that is not recovered. */
  readonly total: Money;
  /** The cost of one A4 side. Absent if the device made no page. */
  readonly perPage?: Readonly<Record<ClickKind, Money>>;
}

export interface IncludedUse extends Period {
  /** The first day that `used` covers: later than `from` if the readings began within the period. */
  readonly since: string;
  readonly used: Clicks;
  /** The clicks expected by the period's end, and the price of those beyond the included ones. */
  readonly forecast?: Clicks & { readonly extra: Money };
}

const sheetsInReam = 500;
/** A forecast from less than a week would depend on the day of the week. */
const minForecastDays = 7;

const forBothKinds = <T>(compute: (kind: ClickKind) => T): Record<ClickKind, T> => ({
  black: compute("black"),
  color: compute("color"),
});

/** Converts what counters advanced into clicks. `colorShare` splits the total of a device that does not. */
export const toClicks = ({ a3 }: LeaseTerms, counters: MeterCounters, colorShare: number): Clicks =>
  forBothKinds(
    (kind) =>
      (readCounter(counters, kind) ?? counters.total * (kind === "color" ? colorShare : 1 - colorShare)) +
      (a3 === "two" ? (counters[`${kind}Large`] ?? 0) : 0),
  );

/** Sums the clicks of a period. A span that lies partly in it counts in proportion. */
function sumClicks(spans: readonly ClickSpan[], period: Period): Clicks {
  const sums = { black: 0, color: 0 };
  for (const span of spans) {
    if (span.to < period.from || span.from > period.to) continue;
    const isInside = span.from >= period.from && span.to <= period.to;
    const share = isInside ? 1 : countDays(intersectPeriods(span, period)) / countDays(span);
    for (const kind of clickKinds) sums[kind] += span[kind] * share;
  }
  return forBothKinds((kind) => Math.round(sums[kind]));
}

/** The price of 1,000 clicks in a period. Across a revision, each price weighs by its days. */
function averagePrice(terms: LeaseTerms, kind: ClickKind, period: Period): Money {
  let sum = 0;
  for (const span of splitByRevision(terms, period))
    sum += span.terms[`${kind}PerThousand`] * countDays(span);
  return money(Math.round(sum / Math.max(1, countDays(period))));
}

const priceBoth = (terms: LeaseTerms, clicks: Clicks, period: Period): Money =>
  money(sumBy(clickKinds, (kind) => priceClicks(clicks[kind], averagePrice(terms, kind, period))));

const priceExtraClicks = (terms: LeaseTerms, clicks: Clicks, period: Period): Money =>
  priceBoth(
    terms,
    forBothKinds((kind) => Math.max(0, clicks[kind] - countIncluded(terms, kind, period))),
    period,
  );

/**
 * Computes the cost of the days that are `known`. A page costs its click, plus an equal share of the rest.
 * Included pages that one period leaves unused do not pass to the next.
 */
export function computePageCost(
  terms: LeaseTerms,
  spans: readonly ClickSpan[],
  known: Period,
  sheetsPerClick: number,
): PageCost {
  let contract = 0;
  for (const span of splitByRevision(terms, known))
    contract += span.terms.rent * countPeriods(span, span.terms.rentPeriod);
  for (const part of splitByIncludedPeriod(terms, known))
    contract += priceExtraClicks(terms, sumClicks(spans, part), part);
  const clicks = sumClicks(spans, known);
  const count = clicks.black + clicks.color;
  const paper = (terms.ream / sheetsInReam) * sheetsPerClick;
  const addVat = (amount: number): Money => money(Math.round(amount * (1 + terms.vat / 1000)));
  const cost = { ...known, clicks, total: addVat(contract + paper * count) };
  if (count === 0) return cost;
  const atClickPrices = priceBoth(terms, clicks, known);
  // The rent may include pages for less than their click price.
  const factor = atClickPrices > contract ? contract / atClickPrices : 1;
  const share = Math.max(0, contract - atClickPrices) / count;
  return {
    ...cost,
    perPage: forBothKinds((kind) =>
      addVat((averagePrice(terms, kind, known) / 1000) * factor + share + paper),
    ),
  };
}

/**
 * Measures the use of the included pages in today's period. The remaining days are expected to be like the
 * same days of last year, which knows the holidays, or else like the known days.
 */
export function measureIncludedUse(
  terms: LeaseTerms,
  spans: readonly ClickSpan[],
  known: Period,
  today: string,
): IncludedUse {
  const period = includedPeriodOn(terms, today);
  const past = intersectPeriods(period, known);
  const used = sumClicks(spans, period);
  const use = { ...period, since: past.from, used };
  if (countDays(known) < minForecastDays) return use;
  const lastYear = periodOneYearEarlier(
    intersectPeriods(period, { from: addDays(known.to, 1), to: period.to }),
  );
  const model = lastYear.from >= known.from && lastYear.to <= known.to ? lastYear : known;
  const pace = sumClicks(spans, model);
  const scale = (countDays(period) - countDays(past)) / Math.max(1, countDays(model));
  const expected = forBothKinds((kind) => Math.round(used[kind] + pace[kind] * scale));
  return { ...use, forecast: { ...expected, extra: priceExtraClicks(terms, expected, period) } };
}
