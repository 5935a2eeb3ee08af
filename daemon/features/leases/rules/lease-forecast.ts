// The clicks of a lease on days that were read, and those to expect on the others.
import {
  addDays,
  addMonths,
  intersectPeriods,
  type Period,
  periodOneYearEarlier,
  splitByMonth,
} from "#domain/calendar.ts";
import { type ClosedDays, isInClosure, listOpenDays, schoolSummer } from "#domain/closures.ts";
import { sumBy } from "#domain/sum.ts";
import {
  type ClickKind,
  type Clicks,
  countDays,
  countPeriods,
  countSharedDays,
  findVolume,
  forBothKinds,
  type LeaseTerms,
  spanPeriods,
} from "./lease.ts";

/** The clicks of some days, such as those between two readings. */
export interface ClickSpan extends Period, Clicks {}

/** The days whose clicks are known, also from before the lease. */
export interface ClickHistory extends Period {
  readonly spans: readonly ClickSpan[];
  /** When the place is closed. Without it, a school's summer counts as idle until readings show otherwise. */
  readonly closed?: ClosedDays;
}

/** A school's busiest weeks make up to twice the pages of its average ones. */
const maxPaceRatio = 2;

/** Adds up the machines of a pool. */
export function mergeHistories(histories: readonly ClickHistory[]): ClickHistory {
  const sameDays = Map.groupBy(
    histories.flatMap(({ spans }) => spans),
    ({ from, to }) => from + to,
  );
  const spans = [...sameDays.values()].map((alike) =>
    alike.reduce((a, b) => ({ from: a.from, to: a.to, black: a.black + b.black, color: a.color + b.color })),
  );
  return { ...spanPeriods(histories), spans };
}

/** Sums the clicks of a period. A span that lies partly in it counts in proportion. */
export function sumClicks(spans: readonly ClickSpan[], period: Period): Clicks {
  const sums = { black: 0, color: 0 };
  for (const span of spans) {
    if (span.to < period.from || span.from > period.to) continue;
    const isInside = span.from >= period.from && span.to <= period.to;
    const share = isInside ? 1 : countSharedDays(span, period) / countDays(span);
    sums.black += span.black * share;
    sums.color += span.color * share;
  }
  return forBothKinds((kind) => Math.round(sums[kind]));
}

/**
 * Expects the clicks of the unknown days in one period of included pages. Each month is like the same days of
 * another year, which knows the holidays. Failing that, it goes on at the known pace of its season.
 */
export function expectUnknownDays(terms: LeaseTerms, history: ClickHistory, period: Period): ClickSpan[] {
  const unknown = [
    { from: period.from, to: addDays(history.from, -1) },
    { from: addDays(history.to, 1), to: period.to },
  ].flatMap((days) => splitByMonth(intersectPeriods(days, period)));
  const copied: ClickSpan[] = [];
  const unmatched: Period[] = [];
  for (const days of unknown) {
    const yearLater = { from: addMonths(days.from, 12), to: addMonths(days.to, 12) };
    const model = [periodOneYearEarlier(days), yearLater].find(
      ({ from, to }) => from >= history.from && to <= history.to,
    );
    if (model) copied.push({ ...days, ...sumClicks(history.spans, model) });
    else unmatched.push(days);
  }
  if (unmatched.length === 0) return copied;
  const months = splitByMonth(history).map((days) => ({ ...days, ...sumClicks(history.spans, days) }));
  const sure = sumClicks([...history.spans, ...copied], period);
  const { closed } = history;
  const openDays = countUsualDays(history);
  const guesses = forBothKinds((kind) => {
    const paced = (days: Period): number =>
      closed
        ? (sumBy(months, (month) => month[kind]) * listOpenDays(closed, days).length) / Math.max(1, openDays)
        : findPace(months, kind, days) * countDays(days);
    const volume = Math.max(
      findVolume(terms, kind, "Included", period),
      findVolume(terms, kind, "Minimum", period),
    );
    const ratio =
      (volume * countPeriods(period, terms.includedPeriod) - sure[kind]) / sumBy(unmatched, paced);
    // A yearly volume was chosen for this site, so it is believed until the pace clearly departs from it.
    const isVolumeLikely = terms.includedPeriod === "year" && ratio >= 1 / maxPaceRatio && ratio < 1;
    return (days: Period): number => paced(days) * (isVolumeLikely ? ratio : 1);
  });
  return [
    ...copied,
    ...unmatched.map((days) => ({ ...days, ...forBothKinds((kind) => guesses[kind](days)) })),
  ];
}

const isSummer = ({ from }: Period): boolean => isInClosure(schoolSummer, from);

/** The clicks of a day in the same season. */
function findPace(months: readonly ClickSpan[], kind: ClickKind, days: Period): number {
  const alike = months.filter((month) => isSummer(month) === isSummer(days));
  const model = alike.length > 0 || isSummer(days) ? alike : months;
  return sumBy(model, (month) => month[kind]) / Math.max(1, sumBy(model, countDays));
}

export const showsSummer = (history: Period): boolean => splitByMonth(history).some(isSummer);

const countUsualDays = (history: ClickHistory): number =>
  listOpenDays(history.closed ?? { closures: [schoolSummer] }, history).length;

/** Whether enough open days are known to say what a whole year will be like. */
export const showsUsualPace = (history: ClickHistory): boolean => countUsualDays(history) >= 28;
