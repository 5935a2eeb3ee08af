// Formats and parses amounts, dates and counts in the reader's language.
import { daysBetween } from "#domain/calendar.ts";
import { type Money, money, showMoney, smallestCoin } from "#domain/money/money.ts";
import { readTypedAmount } from "#domain/money/typed-amount.ts";
import { dayMs } from "#domain/time-units.ts";
import { localeOf } from "./languages.ts";
import { placeCharges } from "./place-usage.ts";
import type { Language } from "./say.ts";

/**
 * Formats money, as in 0,15 €, €0.15 or ¥15. It uses the currency's usual decimals, or more if the amount has
 * them (a price of 0.0195).
 */
export function formatMoney(language: Language, amount: Money, currency: string): string {
  return moneyFormat(language, currency).format(showMoney(amount) as `${number}`);
}

/** Rounds to the currency's smallest coin, as a receipt shows its VAT and a till moves cash. */
export function roundToCoin(amount: number, currency: string, round = Math.round): Money {
  const coin = smallestCoin(currency);
  return money(Math.sign(amount) * round(Math.abs(amount) / coin) * coin || 0);
}

/** Formats what pages cost the person who prints them. Empty where the place charges nothing. */
export const formatPrice = (language: Language, amount: number, currency: string): string =>
  placeCharges() ? formatMoney(language, money(amount), currency) : "";

/**
 * Formats an estimate or an axis value to the nearest unit, as in 2 760 €. Below ten units, cents are kept.
 */
export function formatRoundMoney(language: Language, amount: number, currency: string): string {
  const units = amount / 10_000;
  const digits = Math.abs(units) < 10 && !Number.isInteger(units) ? 2 : 0;
  return units.toLocaleString(localeOf(language), {
    style: "currency",
    currency,
    currencyDisplay: "narrowSymbol",
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  });
}

/**
 * Parses a typed amount such as "5", "5,00", ",50" or "1 234,50 €". Returns undefined if it is invalid or
 * ambiguous.
 */
export function readAmount(text: string): Money | undefined {
  const typed = readTypedAmount(text);
  return typed && "amount" in typed ? typed.amount : undefined;
}

/**
 * Parses a factor such as "0.5" or "1,125", and returns it in ten-thousandths. Factors are small, so a dot or
 * comma is always a decimal separator, never a thousands separator.
 */
export function readFactor(text: string): number | undefined {
  const typed = readTypedAmount(text);
  return typed && ("amount" in typed ? typed.amount : typed.either[0]);
}

/**
 * Returns both readings of an ambiguous amount, written unambiguously: "1,000" gives 1.00 and 1000. Undefined
 * if it is not ambiguous.
 */
export function disambiguateAmount(
  language: Language,
  text: string,
): { readonly one: string; readonly other: string } | undefined {
  const typed = readTypedAmount(text);
  if (!typed || !("either" in typed)) return undefined;
  const [decimal, thousands] = typed.either;
  return {
    one: formatAmount(language, decimal),
    other: formatAmount(language, thousands).replace(/[.,]00$/, ""),
  };
}

/**
 * Formats an amount for an input field, as in 5,00 or 5.00. Three decimals are padded to four (1,1250), so
 * that the decimal separator is not mistaken for a thousands separator.
 */
export const formatAmount = (language: Language, amount: number): string => {
  const plain = showMoney(money(amount)).replace(/\.\d{3}$/, "$&0");
  return hasDecimalComma(language) ? plain.replace(".", ",") : plain;
};

const decimalCommas = new Map<string | undefined, boolean>();

/** Says whether a language writes a half as 0,5. Its spreadsheets then separate cells with semicolons. */
export function hasDecimalComma(language: Language): boolean {
  const hasComma = decimalCommas.get(localeOf(language)) ?? formatCount(language, 0.5).includes(",");
  decimalCommas.set(localeOf(language), hasComma);
  return hasComma;
}

/**
 * Formats date and time, as in "15 déc. 2014, 18:57:59". `zone` is an IANA name and defaults to the
 * machine's.
 */
export const formatDate = (language: Language, at: number, zone?: string): string =>
  dateFormat(language, { dateStyle: "medium", timeStyle: "medium" }, zone).format(at);

/** Formats date and time without seconds, as in "15 déc. 2014, 18:57". */
export const formatWhen = (language: Language, at: number, zone?: string): string =>
  dateFormat(language, { dateStyle: "medium", timeStyle: "short" }, zone).format(at);

/** Formats a date without the time, as in "1er janvier 2027" or "2 janvier 2027". */
export const formatDay = (language: Language, at: number, zone?: string): string => {
  const day = dateFormat(language, { dateStyle: "long" }, zone).format(at);
  return language === "fr" ? day.replace(/^1(?=\s)/, "1er") : day;
};

/** Formats a date such as `2027-01-01`, as in "1er janvier 2027". */
export const formatIsoDay = (language: Language, day: string): string =>
  formatDay(language, daysBetween("1970-01-01", day) * dayMs, "UTC");

/**
 * Formats the last day that passes completely before `end`, so that "until that day" holds to its evening.
 */
export const formatLastWholeDay = (language: Language, end: number, zone?: string): string =>
  formatDay(language, end - dayMs, zone);

const spans = {
  day: { dateStyle: "long" },
  month: { month: "long", year: "numeric" },
  year: { year: "numeric" },
} as const;

/** Formats the day, month or year that starts at `at`, as in "1 janvier 2027", "janvier 2027" or "2027". */
export const formatSpan = (language: Language, span: keyof typeof spans, at: number, zone?: string): string =>
  dateFormat(language, spans[span], zone).format(at);

/** Formats a month such as `2027-01`, as in "janvier 2027". */
export const formatMonth = (language: Language, month: string): string =>
  formatSpan(language, "month", daysBetween("1970-01-01", `${month}-01`) * dayMs, "UTC");

/** Formats the time of day, as in "18:57". */
export const formatTime = (language: Language, at: number, zone?: string): string =>
  dateFormat(language, { timeStyle: "short" }, zone).format(at);

/** The option that adds the year to a date so far from `now` that it could be taken for another year's. */
export const yearIfFar = (at: number, now: number): Pick<Intl.DateTimeFormatOptions, "year"> =>
  Math.abs(now - at) > 300 * dayMs ? { year: "numeric" } : {};

/** Formats a date and time, as in "15 déc., 18:57". Leave out `now` only for a time that is always recent. */
export const formatMoment = (language: Language, at: number, zone?: string, now = at): string =>
  dateFormat(
    language,
    { ...yearIfFar(at, now), day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" },
    zone,
  ).format(at);

/** Formats a number with a fixed count of decimals, as in 1,00 or 1.00. */
export const formatDecimal = (language: Language, value: number, digits: number): string =>
  value.toLocaleString(localeOf(language), { minimumFractionDigits: digits, maximumFractionDigits: digits });

/** Formats permille as a percentage without the % sign: 200 gives 20, and 55 gives 5,5. */
export const formatPercent = (language: Language, permille: number): string =>
  (permille / 10).toLocaleString(localeOf(language));

/** Parses a percentage such as "20" or "5,5 %" into permille. Returns undefined above 100. */
export function readPercent(text: string): number | undefined {
  const [, whole, tenth = "0"] = /^(\d{1,3})(?:[.,](\d))?\s*%?$/.exec(text.trim()) ?? [];
  const permille = Number(whole) * 10 + Number(tenth);
  return permille <= 1000 ? permille : undefined;
}

/** Formats a duration rounded to one unit, as in "90 secondes", "3 minutes" or "5 jours". */
export function formatDuration(language: Language, ms: number): string {
  const [unit, size] =
    ms < 120_000
      ? (["second", 1e3] as const)
      : ms < 7_200_000
        ? (["minute", 6e4] as const)
        : ms < 172_800_000
          ? (["hour", 3.6e6] as const)
          : (["day", 8.64e7] as const);
  return Math.round(ms / size).toLocaleString(localeOf(language), {
    style: "unit",
    unit,
    unitDisplay: "long",
  });
}

/** Formats a number with the separators of a language. */
export const formatCount = (language: Language, count: number): string =>
  count.toLocaleString(localeOf(language));

/** Formats a size, as in "21.5 GB" or "21,5 Go". */
export function formatBytes(language: Language, count: number): string {
  const [unit, size] =
    count < 1e6
      ? (["kilobyte", 1e3] as const)
      : count < 1e9
        ? (["megabyte", 1e6] as const)
        : (["gigabyte", 1e9] as const);
  const maximumFractionDigits = unit === "kilobyte" ? 0 : 1;
  return (count / size).toLocaleString(localeOf(language), { style: "unit", unit, maximumFractionDigits });
}

/**
 * Formatters are cached because creating one costs a hundred times as much as using it. A site needs only a
 * few.
 */
const moneyFormats = new Map<string, Intl.NumberFormat>();
export const dateFormats = new Map<string, Intl.DateTimeFormat>();

function moneyFormat(language: Language, currency: string): Intl.NumberFormat {
  const key = `${localeOf(language)} ${currency}`;
  const cached = moneyFormats.get(key);
  if (cached) return cached;
  // Show at most four decimals, which is all that Money holds; the minimum is the currency's own. The narrow
  // symbol (¥, $) is enough, since a site has only one currency.
  const formatter = new Intl.NumberFormat(localeOf(language), {
    style: "currency",
    currency,
    currencyDisplay: "narrowSymbol",
    maximumFractionDigits: 4,
  });
  moneyFormats.set(key, formatter);
  return formatter;
}

/** Returns a cached formatter of dates; without `zone` it uses the time zone of the machine that runs it. */
export function dateFormat(
  language: Language,
  options: Intl.DateTimeFormatOptions,
  zone: string | undefined,
): Intl.DateTimeFormat {
  const key = `${localeOf(language)} ${JSON.stringify(options)} ${zone ?? ""}`;
  const cached = dateFormats.get(key);
  if (cached) return cached;
  const formatter = new Intl.DateTimeFormat(
    localeOf(language),
    zone === undefined ? options : { ...options, timeZone: zone },
  );
  dateFormats.set(key, formatter);
  return formatter;
}

export const toLowerStart = (text: string): string => text.slice(0, 1).toLowerCase() + text.slice(1);

export const toUpperStart = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1);
