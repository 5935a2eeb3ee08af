// What a lease's pages really cost, and how far its included pages will reach.
import { addDays, addMonths, intersectPeriods, type Period } from "#domain/calendar.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { MeterCounters } from "#domain/printers/meter-reading.ts";
import { sumBy } from "#domain/sum.ts";
import {
  type ClickKind,
  type Clicks,
  clickKinds,
  countDays,
  countPeriods,
  findVolume,
  forBothKinds,
  includedPeriodOn,
  type LeaseTerms,
  priceClicks,
  splitByIncludedPeriod,
} from "./lease.ts";
import {
  type ClickHistory,
  type ClickSpan,
  expectUnknownDays,
  showsSummer,
  showsUsualPace,
  sumClicks,
} from "./lease-forecast.ts";
import { readCounter } from "./lease-meters.ts";
import { splitByRevision } from "./lease-revisions.ts";
import { computeRent } from "./rent-account.ts";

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

/** Converts what counters advanced into clicks. `colorShare` splits the total of a device that does not. */
export const toClicks = ({ a3 }: LeaseTerms, counters: MeterCounters, colorShare: number): Clicks =>
  forBothKinds(
    (kind) =>
      (readCounter(counters, kind) ?? counters.total * (kind === "color" ? colorShare : 1 - colorShare)) +
      (a3 === "two" ? (counters[`${kind}Large`] ?? 0) : 0),
  );

/** The price of 1,000 clicks in a period. Across a revision, each price weighs by its days. */
function averagePrice(terms: LeaseTerms, kind: ClickKind, period: Period): Money {
  let sum = 0;
  for (const span of splitByRevision(terms, period))
    sum += span.terms[`${kind}PerThousand`] * countDays(span);
  return money(Math.round(sum / Math.max(1, countDays(period))));
}

const priceBoth = (terms: LeaseTerms, clicks: Clicks, period: Period): Money =>
  money(sumBy(clickKinds, (kind) => priceClicks(clicks[kind], averagePrice(terms, kind, period))));

/** The clicks to pay for in one period of included pages: for the minimum, and beyond it. */
function countPayable(
  terms: LeaseTerms,
  kind: ClickKind,
  made: Clicks,
  period: Period,
): { fixed: number; extra: number } {
  const periods = countPeriods(period, terms.includedPeriod);
  const included = findVolume(terms, kind, "Included", period) * periods;
  const volume = Math.max(included, findVolume(terms, kind, "Minimum", period) * periods);
  return { fixed: volume - included, extra: Math.max(0, made[kind] - volume) };
}

/** The period of included pages in which a day lies. The last one ends with the lease. */
function findWholePeriod(terms: LeaseTerms, day: string): Period {
  const period = includedPeriodOn(terms, day);
  return day <= terms.ends && terms.ends < period.to ? { ...period, to: terms.ends } : period;
}

/**
 * Computes the cost of some days. Included pages and the minimum are settled over their whole period, of which
 * these days bear their share. A page costs its click, plus an equal share of the rest.
 */
export function computePageCost(
  terms: LeaseTerms,
  history: ClickHistory,
  known: Period,
  sheetsPerClick: number,
): PageCost {
  let contract = computeRent(terms, known);
  const expected: ClickSpan[] = [];
  for (const part of splitByIncludedPeriod(terms, known)) {
    const period = findWholePeriod(terms, part.to);
    expected.push(...expectUnknownDays(terms, history, period));
    const spans = [...history.spans, ...expected];
    const [own, whole] = [sumClicks(spans, part), sumClicks(spans, period)];
    const timeShare = countPeriods(part, "month") / countPeriods(period, "month");
    const payable = forBothKinds((kind) => {
      const { fixed, extra } = countPayable(terms, kind, whole, period);
      return extra > 0 ? ((fixed + extra) * own[kind]) / whole[kind] : fixed * timeShare;
    });
    contract += priceBoth(terms, payable, part);
  }
  const clicks = sumClicks([...history.spans, ...expected], known);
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

/** Expects the cost of twelve months, while fewer are known: a busy autumn or an idle summer alone misleads. */
export function expectYearCost(
  terms: LeaseTerms,
  history: ClickHistory,
  known: Period,
  sheetsPerClick: number,
): (PageCost & { readonly totalWithSummer?: Money }) | undefined {
  const year = { from: known.from, to: addDays(addMonths(known.from, 12), -1) };
  const isNeeded = countDays(year) - countDays(known) > minForecastDays;
  if (!isNeeded || !showsUsualPace(history)) return undefined;
  const cost = computePageCost(terms, history, year, sheetsPerClick);
  if (history.closed || showsSummer(history)) return cost;
  const open = computePageCost(terms, { ...history, closed: {} }, year, sheetsPerClick);
  return { ...cost, totalWithSummer: open.total };
}

/** Measures the use of the included pages in today's period. */
export function measureIncludedUse(terms: LeaseTerms, history: ClickHistory, today: string): IncludedUse {
  const period = findWholePeriod(terms, today);
  const use = {
    ...period,
    since: intersectPeriods(period, history).from,
    used: sumClicks(history.spans, period),
  };
  if (countDays(history) < minForecastDays) return use;
  const expected = sumClicks([...history.spans, ...expectUnknownDays(terms, history, period)], period);
  const payable = forBothKinds((kind) => {
    const { fixed, extra } = countPayable(terms, kind, expected, period);
    return fixed + extra;
  });
  return { ...use, forecast: { ...expected, extra: priceBoth(terms, payable, period) } };
}
