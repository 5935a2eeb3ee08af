// Amounts as people type and paste them: "5", "5,00 €", "1 234,50", "1.234,50". Text that could mean two
// amounts is rejected.
import { currencyUnit, type Money, money } from "./money.ts";

/**
 * A parsed amount, or both readings of an ambiguous text such as "1,000" (one with decimals, or a thousand).
 */
export type TypedAmount =
  { readonly amount: Money } | { readonly either: readonly [decimal: Money, thousands: Money] };

/** A browser from before 2022 has no such list, and so takes only the symbols of currencies. */
const currencies: ReadonlySet<string> = new Set(Intl.supportedValuesOf?.("currency"));

/** Strips a currency symbol or code from either end, as in "€-5", "−5 €" and "EUR 5". */
export function withoutCurrency(text: string): string {
  // NFKC turns every kind of space into a plain one.
  const plain = text
    .normalize("NFKC")
    .trim()
    .replace(/^[-\u2212\u2013]\s*/, "-");
  const bare = plain
    .replace(/^(-?)(\p{Sc}|[A-Z]{3}(?= |\d|-))\s*/u, (whole, sign: string, mark: string) =>
      isCurrency(mark) ? sign : whole,
    )
    .replace(/(\p{Sc}|[A-Z]{3})$/u, (mark) => (isCurrency(mark) ? "" : mark))
    .trimEnd();
  return bare.replace(/^[\u2212\u2013]/, "-");
}

const isCurrency = (mark: string): boolean => mark.length < 3 || currencies.has(mark);

/**
 * Matches groups of three digits with one consistent separator, and optional decimals after a different one.
 */
const groupedPattern = /^(\d{1,3}(?:([ '\u2019.,])\d{3})(?:\2\d{3}){0,2})(?:(?!\2)([.,])(\d{1,4}))?$/;
const decimalPattern = /^(\d{0,11})[.,](\d{1,4})$/;

/** Parses a typed amount. Returns undefined if it is invalid or has more than four decimals. */
export function readTypedAmount(text: string): TypedAmount | undefined {
  const bare = withoutCurrency(text);
  const sign = bare.startsWith("-") ? -1 : 1;
  const digits = sign < 0 ? bare.slice(1) : bare;
  const amountOf = (whole: string, decimals = ""): Money =>
    money(sign * (Number(whole.replaceAll(/\D/g, "")) * currencyUnit + Number(decimals.padEnd(4, "0"))));

  if (/^\d{1,11}$/.test(digits)) return { amount: amountOf(digits) };
  const [, groups, separator = "", point, fraction] = groupedPattern.exec(digits) ?? [];
  const [, whole = "", decimals = ""] = decimalPattern.exec(digits) ?? [];
  if (groups !== undefined) {
    // In "1,000" or "1.000", the three digits could be a thousands group or decimals. After a leading zero,
    // as in "0,100", they must be decimals.
    const unclear = decimals !== "" && /[.,]/.test(separator) && point === undefined;
    if (unclear)
      return whole.startsWith("0")
        ? { amount: amountOf(whole, decimals) }
        : { either: [amountOf(whole, decimals), amountOf(groups)] };
    return { amount: amountOf(groups, fraction) };
  }
  return decimals === "" ? undefined : { amount: amountOf(whole, decimals) };
}
