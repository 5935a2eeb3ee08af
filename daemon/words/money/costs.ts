// Formats the cost report's figures, so that the console and the PDF show them the same way.
import { daysBetween } from "#domain/calendar.ts";
import { money } from "#domain/money/money.ts";
import type { ComparedPeriods } from "#domain/reports/comparison.ts";
import { dayMs } from "#domain/time-units.ts";
import { dateFormat, formatMoney } from "../format.ts";
import { type Language, say } from "../index.ts";
import { localeOf } from "../languages.ts";
import { formatPeriod } from "../periods.ts";

/** Formats a sum to the cent, although the prices that it adds up can have four decimals. */
export const formatCents = (language: Language, amount: number, currency: string): string =>
  formatMoney(language, money(Math.round(amount / 100) * 100 + 0), currency);

/** Formats a fraction as a whole percentage. A change carries its sign. */
export const formatShare = (language: Language, share: number, isChange = false): string =>
  share
    .toLocaleString(localeOf(language), {
      style: "percent",
      signDisplay: isChange ? "exceptZero" : "negative",
    })
    .replace("-", "−");

/** Formats a month such as `2027-01`, as in "janv.". */
export const formatShortMonth = (language: Language, month: string): string =>
  dateFormat(language, { month: "short" }, "UTC").format(daysBetween("1970-01-01", `${month}-01`) * dayMs);

/**
 * Returns the label of the year that starts on `first`, shifted by `offset` years: "2026-2027", or "2026" if
 * the year starts in January.
 */
export function nameYear(first: string, offset = 0): string {
  const year = Number(first.slice(0, 4)) + offset;
  return first.endsWith("-01-01") ? String(year) : `${year}-${year + 1}`;
}

const nameBoth = (language: Language, { now, before }: ComparedPeriods) => ({
  now: formatPeriod(language, now),
  before: formatPeriod(language, before),
});

/** Names the two periods of a report. Without `isKnown`, it says why the earlier one has no figures. */
export const describeComparison = (language: Language, days: ComparedPeriods, isKnown = true): string =>
  say(language, isKnown ? "report.compared" : "report.compared.unknown", nameBoth(language, days));

/** Compares a figure with that of the year before. Returns undefined if there is nothing to compare with. */
export function describeYearChange(
  language: Language,
  {
    now,
    before,
    days,
  }: { readonly now: number; readonly before: number | undefined; readonly days: ComparedPeriods },
  format: (difference: number) => string,
): { readonly percent: string; readonly sentence: string } | undefined {
  if (before === undefined || before <= 0) return undefined;
  const names = nameBoth(language, days);
  const difference = format(Math.abs(now - before));
  return {
    percent: formatShare(language, now / before - 1, true),
    sentence:
      now === before
        ? say(language, "costs.same", names)
        : say(language, now < before ? "costs.less" : "costs.more", { difference, ...names }),
  };
}
