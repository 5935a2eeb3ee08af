// Computes a year's monthly figures, compares them with the previous year's, and forecasts the rest.
import type { Core } from "#core.ts";
import {
  type Calendar,
  dateAt,
  daysBetween,
  firstDayOfSpan,
  type Period,
  periodOn,
  periodOneYearEarlier,
  splitByMonth,
} from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { minDaysForForecast } from "#domain/limits/budget-outlook.ts";
import { elapsedPartOf, isRecorded } from "#domain/reports/comparison.ts";
import {
  costOf,
  type PeriodsQuery,
  pagesOf,
  type ReportSums,
  totalSavingsOf,
} from "#domain/reports/report.ts";
import { sumBy } from "#domain/sum.ts";
import { toTimeRange } from "#http/report-period.ts";
import type { CostTrend, Measures } from "../routes/reports.ts";

const toMeasures = (sums: ReportSums): Measures => ({
  cost: costOf(sums),
  pages: pagesOf(sums),
  saved: totalSavingsOf(sums),
  savedSheets: sums.savedSheets,
});

const mapMeasures = (compute: (measure: keyof Measures) => number): Measures => ({
  cost: Math.round(compute("cost")),
  pages: Math.round(compute("pages")),
  saved: Math.round(compute("saved")),
  savedSheets: Math.round(compute("savedSheets")),
});

/**
 * Lists the months of the place's year in which the period ends. If the period is a calendar year, it lists
 * the months of that year instead.
 */
function listMonths({ from, to }: Period, calendar: Calendar): Period[] {
  const isCalendarYear = from === `${to.slice(0, 4)}-01-01` && firstDayOfSpan("term", to, calendar) !== from;
  return splitByMonth(
    isCalendarYear ? { from, to: `${to.slice(0, 4)}-12-31` } : periodOn("year", to, calendar),
  );
}

/**
 * Compares the period and its year with the same days one year earlier. Days before the ledger's first job
 * are unknown, so nothing is compared with them. The forecast is last year's remainder, scaled by how this
 * year compares so far.
 */
export async function computeCostTrend(
  core: Pick<Core, "accounting" | "books" | "clock" | "zone">,
  period: Period,
  filter: Omit<PeriodsQuery, "periods">,
): Promise<CostTrend> {
  const today = dateAt(core.clock.now(), core.zone);
  const months = listMonths(period, core.accounting.query({ name: "calendar" }));
  const year = { from: months[0]?.from ?? period.from, to: months.at(-1)?.to ?? period.to };
  const days = elapsedPartOf(period, today);
  const compared = [days, elapsedPartOf(year, today), ...months];
  const { sums, firstJobAt } = await core.books.periodSums({
    ...filter,
    periods: compared
      .flatMap((each) => [each, periodOneYearEarlier(each)])
      .map((each) => toTimeRange(core, each)),
  });
  const firstJobDay = firstJobAt === undefined ? undefined : dateAt(firstJobAt, core.zone);
  const [ofPeriod, ofYear, ...ofMonths] = compared.map((each, i) => {
    const [now, before] = sums.slice(2 * i, 2 * i + 2).map(toMeasures) as [Measures, Measures];
    return { now, ...(isRecorded(periodOneYearEarlier(each), firstJobDay) ? { before } : {}) };
  }) as [CostTrend["period"], CostTrend["period"], ...CostTrend["period"][]];

  const { now: yearNow, before: yearBefore } = ofYear;
  const canForecast =
    yearBefore &&
    yearBefore.cost > 0 &&
    today <= year.to &&
    daysBetween(year.from, today) >= minDaysForForecast;
  const scale = (measure: keyof Measures): number =>
    yearBefore && yearBefore[measure] > 0 ? Math.max(0, yearNow[measure]) / yearBefore[measure] : 0;
  const sumMonths = (line: "now" | "before", end: number, measure: keyof Measures): number =>
    sumBy(ofMonths.slice(0, end), (month) => month[line]?.[measure] ?? 0);
  /** Returns the expected total of the year's first `end` months. */
  const forecastUpTo = (end: number, measure: keyof Measures): number =>
    (months[end - 1]?.to ?? "") < today
      ? sumMonths("now", end, measure)
      : yearNow[measure] +
        scale(measure) * (sumMonths("before", end, measure) - (yearBefore?.[measure] ?? 0));
  return {
    days: { now: days, before: periodOneYearEarlier(days) },
    period: ofPeriod,
    year: {
      ...year,
      ...ofYear,
      ...(canForecast ? { forecast: mapMeasures((m) => forecastUpTo(months.length, m)) } : {}),
    },
    months: months.map(({ from, to }, i) => {
      const { now, before } = ofMonths[i] ?? {};
      const isOver = to < today;
      return {
        month: from.slice(0, 7),
        ...defined({
          finished: isOver && to >= (firstJobDay ?? today) ? now : undefined,
          soFar: !isOver && from <= today ? now : undefined,
          before,
          forecast:
            canForecast && !isOver
              ? mapMeasures((m) => forecastUpTo(i + 1, m) - forecastUpTo(i, m))
              : undefined,
        }),
      };
    }),
  };
}
