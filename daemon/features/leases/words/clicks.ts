// Formats and parses numbers of clicks and their prices.
import { currencyUnit, type Money, money } from "#domain/money/money.ts";
import { readTypedAmount, withoutCurrency } from "#domain/money/typed-amount.ts";
import { localeOf } from "#words/languages.ts";
import type { Language } from "#words/say.ts";

const priceDecimals = 7;

/** Parses a whole number as invoices write it: "4210", "4 210", "4,210", "4.210" or "4 210,00". */
export function readClicks(text: string): number | undefined {
  const typed = /[\p{L}\p{Sc}]/u.test(text) ? undefined : readTypedAmount(text);
  if (!typed) return undefined;
  const clicks = ("amount" in typed ? typed.amount : typed.either[1]) / currencyUnit;
  return Number.isInteger(clicks) && clicks >= 0 ? clicks : undefined;
}

/** Parses clicks that may have a minus sign, as those of a true-up. */
export function readSignedClicks(text: string): number | undefined {
  const unsigned = text.replace(/^\s*[-−–]/, "");
  const clicks = readClicks(unsigned);
  return clicks && unsigned !== text ? -clicks : clicks;
}

/** Parses the price of one click, such as "0,00385 € HT", and returns that of a thousand. */
export function readClickPrice(text: string): Money | undefined {
  const bare = withoutCurrency(text.trim().replace(/HT$/i, ""));
  const [all, whole, decimals = ""] = /^(\d?)(?:[.,](\d{1,7}))?$/.exec(bare) ?? [];
  return all ? money(Number(`${whole}${decimals.padEnd(priceDecimals, "0")}`)) : undefined;
}

/** Formats the price of one click from that of a thousand. Without `currency`, for an input field. */
export const formatClickPrice = (language: Language, perThousand: number, currency?: string): string =>
  (perThousand / 10 ** priceDecimals).toLocaleString(localeOf(language), {
    maximumFractionDigits: priceDecimals,
    ...(currency ? { style: "currency", currency, currencyDisplay: "narrowSymbol" } : {}),
  });
