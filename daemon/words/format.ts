// Formats amounts, dates and counts as their reader writes them.
import { type Money, money, showMoney } from "../domain/money.ts";
import { readTypedAmount } from "../domain/typed-amount.ts";
import { type Language, locales } from "./say.ts";

/** 0,15 € · €0.15 · ¥15. The currency's own decimals, more only when the amount has them (a price of 0.0195). */
export function formatMoney(language: Language, amount: Money, currency: string): string {
  return moneyFormat(language, currency).format(showMoney(amount) as `${number}`);
}

/** Reads an amount typed into a field: 5 · 5,00 · ,50 · 1 234,50 €. Text that is no amount, or could be two: undefined. */
export function readAmount(text: string): Money | undefined {
  const typed = readTypedAmount(text);
  return typed && "amount" in typed ? typed.amount : undefined;
}

/** A number such as 0.5 or 1,125, in ten-thousandths. Factors are small: three decimals are no thousands. */
export function readFactor(text: string): number | undefined {
  const typed = readTypedAmount(text);
  return typed && ("amount" in typed ? typed.amount : typed.either[0]);
}

/** Both ways to type an amount that could mean two, each clear: "1,000" → 1.00 and 1000. undefined: it could not. */
export function clearAmounts(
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

/** Amount for a field that can be typed over: 5,00 · 5.00. Three decimals get a fourth, for they look like thousands. */
export const formatAmount = (language: Language, amount: number): string => {
  const plain = showMoney(money(amount)).replace(/\.\d{3}$/, "$&0");
  return language === "fr" ? plain.replace(".", ",") : plain;
};

/** Day and time at the site: 15 déc. 2014, 18:57:59. `zone` is an IANA name; undefined: the box's own. */
export const formatDate = (language: Language, at: number, zone?: string): string =>
  dateFormat(language, { dateStyle: "medium", timeStyle: "medium" }, zone).format(at);

/** Time in a list, without seconds: 15 déc. 2014, 18:57. */
export const formatWhen = (language: Language, at: number, zone?: string): string =>
  dateFormat(language, { dateStyle: "medium", timeStyle: "short" }, zone).format(at);

/** The day alone: 1er janvier 2027 · 2 janvier 2027. */
export const formatDay = (language: Language, at: number, zone?: string): string => {
  const day = dateFormat(language, { dateStyle: "long" }, zone).format(at);
  return language === "fr" ? day.replace(/^1(?=\s)/, "1er") : day;
};

const spans = {
  day: { dateStyle: "long" },
  month: { month: "long", year: "numeric" },
  year: { year: "numeric" },
} as const;

/** A day, month or year by its beginning: 1 janvier 2027 · janvier 2027 · 2027. */
export const formatSpan = (language: Language, span: keyof typeof spans, at: number, zone?: string): string =>
  dateFormat(language, spans[span], zone).format(at);

/** Time of day at the site: 18:57. */
export const formatTime = (language: Language, at: number, zone?: string): string =>
  dateFormat(language, { timeStyle: "short" }, zone).format(at);

/** Time within the last days or weeks: 15 déc., 18:57. */
export const formatMoment = (language: Language, at: number, zone?: string): string =>
  dateFormat(language, { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" }, zone).format(
    at,
  );

/** 1,00 · 1.00 */
export const formatDecimal = (language: Language, value: number, digits: number): string =>
  value.toLocaleString(locales[language], { minimumFractionDigits: digits, maximumFractionDigits: digits });

/** A rate of VAT, without its sign: 200 → 20, 55 → 5,5. */
export const formatPercent = (language: Language, permille: number): string =>
  (permille / 10).toLocaleString(locales[language]);

/** 90 secondes · 3 minutes · 2 hours · 5 jours: one unit, rounded. */
export function formatDuration(language: Language, ms: number): string {
  const [unit, size] =
    ms < 120_000
      ? (["second", 1e3] as const)
      : ms < 7_200_000
        ? (["minute", 6e4] as const)
        : ms < 172_800_000
          ? (["hour", 3.6e6] as const)
          : (["day", 8.64e7] as const);
  return Math.round(ms / size).toLocaleString(locales[language], {
    style: "unit",
    unit,
    unitDisplay: "long",
  });
}

/** Formats a number with the separators of a language. */
export const formatCount = (language: Language, count: number): string =>
  count.toLocaleString(locales[language]);

/** 21.5 GB · 21,5 Go. */
export function formatBytes(language: Language, count: number): string {
  const [unit, size] =
    count < 1e6
      ? (["kilobyte", 1e3] as const)
      : count < 1e9
        ? (["megabyte", 1e6] as const)
        : (["gigabyte", 1e9] as const);
  const maximumFractionDigits = unit === "kilobyte" ? 0 : 1;
  return (count / size).toLocaleString(locales[language], { style: "unit", unit, maximumFractionDigits });
}

/** Kept, since making one costs a hundred times using it. Few: languages × currencies × zones of one installation. */
const moneyFormats = new Map<string, Intl.NumberFormat>();
export const dateFormats = new Map<string, Intl.DateTimeFormat>();

function moneyFormat(language: Language, currency: string): Intl.NumberFormat {
  const key = `${language} ${currency}`;
  const known = moneyFormats.get(key);
  if (known) return known;
  // Four decimals are all that Money holds; the least is the currency's own (2 for EUR, 0 for JPY).
  // The narrow symbol (¥, $), since an installation has one currency to tell apart from none.
  const made = new Intl.NumberFormat(locales[language], {
    style: "currency",
    currency,
    currencyDisplay: "narrowSymbol",
    maximumFractionDigits: 4,
  });
  moneyFormats.set(key, made);
  return made;
}

/** Returns a cached formatter of dates; without `zone` it uses the time zone of the machine that runs it. */
export function dateFormat(
  language: Language,
  options: Intl.DateTimeFormatOptions,
  zone: string | undefined,
): Intl.DateTimeFormat {
  const key = `${language} ${JSON.stringify(options)} ${zone ?? ""}`;
  const known = dateFormats.get(key);
  if (known) return known;
  const made = new Intl.DateTimeFormat(
    locales[language],
    zone === undefined ? options : { ...options, timeZone: zone },
  );
  dateFormats.set(key, made);
  return made;
}
