// Converts factors of the price of A4, kept in permille: "2", "0,5". And applies one to a price, rounded as the box rounds.
import { readFactor } from "../../../daemon/words/format.ts";
import type { Language } from "../../../daemon/words/index.ts";

/** Writes a factor in permille as a decimal number, with a comma in French. */
export const showTimes = (language: Language, permille: number): string => {
  const text = String(permille / 1000);
  return language === "fr" ? text.replace(".", ",") : text;
};

/** Reads a factor as permille. Undefined: no number, finer than a thousandth, too large, or not above 0; `free` allows 0. */
export function readTimes(text: string, free = false): number | undefined {
  const amount = readFactor(text);
  return amount === undefined ||
    amount < 0 ||
    (amount === 0 && !free) ||
    amount % 10 !== 0 ||
    amount / 10 > 100_000
    ? undefined
    : amount / 10;
}

/** Applies a factor to an amount in whole ten-thousandths, half up, once a line: as daemon/domain/money.ts does. */
export const atSize = (amount: number, permille: number): number =>
  Number((BigInt(amount) * BigInt(permille) + 500n) / 1000n);
