// Amounts as people type and paste them: "5", "5,00 €", "1 234,50", "1.234,50". Text that could mean two amounts is rejected.
import { type Money, money, unit } from "./money.ts";

/** `either`: the text means one of both, as "1,000" does: one with decimals, or a thousand. */
export type TypedAmount =
  | { readonly amount: Money }
  | { readonly either: readonly [decimal: Money, thousands: Money] };

const currencies: ReadonlySet<string> = new Set(Intl.supportedValuesOf("currency"));

/** Nothing but a sign and digits with their separators. "€-5", "−5 €" and "EUR 5" are how different countries place the currency. */
function withoutCurrency(text: string): string {
  // Compatibility forms: each kind of space becomes a plain one.
  const plain = text
    .normalize("NFKC")
    .trim()
    .replace(/^[-\u2212\u2013]\s*/, "-");
  const bare = plain
    .replace(/^(-?)(\p{Sc}|[A-Z]{3}(?= |\d|-))\s*/u, (whole, sign: string, mark: string) =>
      isCurrency(mark) ? sign : whole,
    )
    .replace(/\s*(\p{Sc}|[A-Z]{3})$/u, (whole, mark: string) => (isCurrency(mark) ? "" : whole));
  return bare.replace(/^[\u2212\u2013]/, "-");
}

const isCurrency = (mark: string): boolean => mark.length < 3 || currencies.has(mark);

/** Groups of three digits, all parted by the same sign, which decimals then cannot follow. */
const grouped = /^(\d{1,3}(?:([ '\u2019.,])\d{3})(?:\2\d{3}){0,2})(?:(?!\2)([.,])(\d{1,4}))?$/;
const decimal = /^(\d{0,11})[.,](\d{1,4})$/;

/** undefined: no amount, or one with more than four decimals. */
export function readTypedAmount(text: string): TypedAmount | undefined {
  const bare = withoutCurrency(text);
  const sign = bare.startsWith("-") ? -1 : 1;
  const digits = sign < 0 ? bare.slice(1) : bare;
  const amountOf = (whole: string, decimals = ""): Money =>
    money(sign * (Number(whole.replaceAll(/\D/g, "")) * unit + Number(decimals.padEnd(4, "0"))));

  if (/^\d{1,11}$/.test(digits)) return { amount: amountOf(digits) };
  const [, groups, separator = "", point, fraction] = grouped.exec(digits) ?? [];
  const [, whole = "", decimals = ""] = decimal.exec(digits) ?? [];
  if (groups !== undefined) {
    // One group behind a point or comma may as well be decimals, unless nothing or a zero comes before it.
    const unclear = decimals !== "" && /[.,]/.test(separator) && point === undefined;
    if (unclear)
      return whole.startsWith("0")
        ? { amount: amountOf(whole, decimals) }
        : { either: [amountOf(whole, decimals), amountOf(groups)] };
    return { amount: amountOf(groups, fraction) };
  }
  return decimals === "" ? undefined : { amount: amountOf(whole, decimals) };
}
