// Sums the pages and money of the last days, and this month's cost against the same month of last year. Days
// are those of the local time zone.
import type { Core } from "#core.ts";
import { addDays, dateAt, daysBetween, firstDayOfNextSpan, periodOneYearEarlier } from "#domain/calendar.ts";
import { costOf, type PaymentsQuery, pagesOf } from "#domain/reports/report.ts";
import { sumBy } from "#domain/sum.ts";
import { hourMs, minuteMs } from "#domain/time-units.ts";
import { toTimeRange } from "#http/report-period.ts";
import { lastDays } from "#runtime/days.ts";
import { RecentResults } from "#runtime/recent-results.ts";
import { isInLedger } from "./comparison.ts";
import type { DayView, MonthView } from "./routes/overview.ts";

/** How long a past day's sums are cached. They change only when rows for that day arrive late, or a payment is undone. */
const pastDayCacheMs = 5 * minuteMs;
const lastYearCacheMs = hourMs;

type OverviewSources = Pick<Core, "accounting" | "books" | "clock" | "zone" | "scope">;

interface Costs {
  readonly cost: number;
  readonly pages: number;
  readonly color: number;
}

/** An operator who is limited to sites or departments must not get the cached sums of anybody else. */
const cacheKeyOf = ({ scope }: OverviewSources, day: string): string => JSON.stringify([day, scope?.reach]);

export class Overview {
  readonly #days = new RecentResults<DayView>();
  readonly #costs = new RecentResults<Costs>();

  /** Returns the sums of the last `count` days, today included. */
  async listDays(core: OverviewSources, count: number): Promise<DayView[]> {
    const now = core.clock.now();
    const days: DayView[] = [];
    for (const { day, from, to } of lastDays(now, count, core.zone)) {
      const read = async () => ({
        day,
        from,
        ...(await core.books.takings(from, to)),
        paidIn: await sumPaidIn(core, { from, to }),
      });
      days.push(
        await (to > now ? read() : this.#days.get(core.clock, cacheKeyOf(core, day), pastDayCacheMs, read)),
      );
    }
    return days;
  }

  /** The month's figures are always fresh. Only the curves come from cached days. */
  async readMonth(core: OverviewSources): Promise<MonthView> {
    const { clock, zone } = core;
    const today = dateAt(clock.now(), zone);
    const month = today.slice(0, 7);
    const days = listDaysOf(month);
    const first = `${month}-01`;
    const sums = await sumCosts(core, first, addDays(today, 1));
    const paidIn = await sumPaidIn(core, toTimeRange(core, { from: first, to: today }));
    const past = await this.#addUp(core, days.slice(0, days.indexOf(today)), pastDayCacheMs);
    const now = { from: first, to: today };
    const earlier = periodOneYearEarlier(now);
    const before = await this.#addUp(core, listDaysOf(earlier.from.slice(0, 7)), lastYearCacheMs);
    const isCompared = before.some((cost) => cost !== 0) && (await isInLedger(core, earlier));
    return {
      month,
      length: days.length,
      ...sums,
      paidIn,
      costs: [...past, sums.cost],
      days: { now, before: earlier },
      ...(isCompared ? { costsBefore: before } : {}),
    };
  }

  /** Returns the running total of the cost at the end of each day. */
  async #addUp(core: OverviewSources, days: readonly string[], maxAgeMs: number): Promise<number[]> {
    const totals: number[] = [];
    for (const day of days) {
      const read = () => sumCosts(core, day, addDays(day, 1));
      const { cost } = await this.#costs.get(core.clock, cacheKeyOf(core, day), maxAgeMs, read);
      totals.push((totals.at(-1) ?? 0) + cost);
    }
    return totals;
  }
}

function listDaysOf(month: string): string[] {
  const first = `${month}-01`;
  return Array.from({ length: daysBetween(first, firstDayOfNextSpan("month", first)) }, (_, n) =>
    addDays(first, n),
  );
}

/** Returns the total of the report of takings: the money taken, less change and refunds. */
const sumPaidIn = async ({ books }: OverviewSources, period: PaymentsQuery): Promise<number> =>
  sumBy((await books.paymentSums(period)).lines, ({ taken, returned }) => taken - returned);

/** Sums the days from `first` up to but not including `next`, with the query that reports use. */
async function sumCosts(
  { accounting, books, zone }: OverviewSources,
  first: string,
  next: string,
): Promise<Costs> {
  const { total, unknown } = await books.report({
    by: "source",
    ...toTimeRange({ accounting, zone }, { from: first, to: addDays(next, -1) }),
  });
  return {
    cost: costOf(total) + costOf(unknown),
    pages: pagesOf(total) + pagesOf(unknown),
    color: total.color + unknown.color,
  };
}
