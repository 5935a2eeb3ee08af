// Formats and parses price factors, which are stored in thousandths and typed as "2" or "0,5".

import type { Language } from "#words/index.ts";
import { readFactor } from "../../../../daemon/words/format.ts";

/** Formats a factor in thousandths as a decimal number, with a comma in French. */
export const formatFactor = (language: Language, permille: number): string => {
  const text = String(permille / 1000);
  return language === "fr" ? text.replace(".", ",") : text;
};

/**
 * Parses a price factor, typed as a decimal, into thousandths. Returns undefined if the text is not a number,
 * has more than three decimals, is too large or is negative. Zero is accepted only with `allowsZero`.
 */
export function parsePriceFactor(text: string, allowsZero = false): number | undefined {
  const amount = readFactor(text);
  return amount === undefined ||
    amount < 0 ||
    (amount === 0 && !allowsZero) ||
    amount % 10 !== 0 ||
    amount / 10 > 100_000
    ? undefined
    : amount / 10;
}
