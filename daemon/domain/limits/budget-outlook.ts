// Forecasts whether a budget lasts until the end of the place's year.
import type { PlaceCalendar } from "../boxes/place-calendar.ts";
import { type Period, periodOn } from "../calendar.ts";
import { listOpenDays, withAssumedSummer } from "../closures.ts";
import type { Money } from "../money/money.ts";
import type { Budget } from "./budget.ts";

/** With fewer days of data, the forecast would depend mostly on the weekday on which the year began. */
export const minDaysForForecast = 28;

/** `refilled`: the budget gets money more often than once a year, so the year's end means nothing to it. */
export const budgetProspects = ["empty", "runs-out", "uncertain", "lasts", "refilled", "unlimited"] as const;

interface BudgetOutlook {
  readonly prospect: (typeof budgetProspects)[number];
  readonly runsOut?: string;
}

interface Funds {
  readonly budget: Pick<Budget, "refill" | "unlimited" | "lastDay">;
  readonly balance: Money;
}

interface BudgetYear {
  /** The year so far. */
  readonly year: Period;
  /** Its last open days. */
  readonly recent: Period;
  readonly openDaysSoFar: number;
  readonly openDaysAhead: readonly string[];
}

export function describeBudgetYear(today: string, calendar: PlaceCalendar): BudgetYear {
  const { from, to } = periodOn("year", today, calendar);
  const closed = withAssumedSummer(calendar);
  const past = listOpenDays(closed, { from, to: today });
  return {
    year: { from, to: today },
    recent: { from: past.at(-minDaysForForecast) ?? from, to: today },
    openDaysSoFar: past.length,
    openDaysAhead: listOpenDays(closed, { from: today, to }),
  };
}

/**
 * The year's pace flatters a budget that was opened late. So a budget lasts only if it was already in use before
 * the recent days, and lasts at their pace too.
 */
export function judgeBudget(
  funds: Funds,
  spent: Readonly<Record<"year" | "recent", number>>,
  days: BudgetYear,
): BudgetOutlook {
  const { unlimited, refill } = funds.budget;
  if (unlimited) return { prospect: "unlimited" };
  if (funds.balance <= 0) return { prospect: "empty" };
  if (refill && refill.span !== "year") return { prospect: "refilled" };
  const runsOut = forecastRunningOut(funds, spent.year, days);
  if (runsOut !== undefined) return { prospect: "runs-out", runsOut };
  const atRecentPace = forecastRunningOut(funds, spent.recent, {
    ...days,
    openDaysSoFar: minDaysForForecast,
  });
  return { prospect: spent.year > spent.recent && atRecentPace === undefined ? "lasts" : "uncertain" };
}

/** Returns the day when a budget will run out at its rate per open day, if that is in this year and in its life. */
export function forecastRunningOut(
  { budget: { refill, unlimited, lastDay }, balance }: Funds,
  spent: number,
  { openDaysSoFar, openDaysAhead }: BudgetYear,
): string | undefined {
  if (unlimited || (refill && refill.span !== "year")) return undefined;
  if (spent <= 0 || balance <= 0 || openDaysSoFar < minDaysForForecast) return undefined;
  const day = openDaysAhead[Math.floor((balance * openDaysSoFar) / spent)];
  return day !== undefined && day <= (lastDay ?? day) ? day : undefined;
}
