// Formats, parses and applies price factors, which are stored in thousandths and typed as "2" or "0,5".
import { readFactor } from "../../../daemon/words/format.ts";
import type { Language } from "../../../daemon/words/index.ts";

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

/**
 * Multiplies an amount, in ten-thousandths of the currency unit, by a factor in thousandths. It rounds half
 * up, once for each item of a price breakdown, as daemon/domain/money/money.ts does.
 */
export const applyFactor = (amount: number, permille: number): number =>
  Number((BigInt(amount) * BigInt(permille) + 500n) / 1000n);
