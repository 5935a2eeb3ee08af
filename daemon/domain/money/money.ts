// Amounts of money: whole ten-thousandths of the currency unit, so that a price of 0.0195 is exact and no
// float appears.
import { assert } from "../bug.ts";

declare const moneyBrand: unique symbol;

/** A safe integer count of 1/10 000 of the currency unit: 0.05 € = 500. May be negative. */
export type Money = number & { readonly [moneyBrand]: "Money" };

export const currencyUnit = 10_000;

/**
 * Converts an integer to the `Money` type. Passing anything but a safe integer is a bug. Write sums and
 * differences as `money(a + b)`, so that an overflow is caught where it happens.
 */
export function money(amount: number): Money {
  assert(Number.isSafeInteger(amount), `not a whole amount: ${amount}`);
  return (amount === 0 ? 0 : amount) as Money;
}

export const zero = money(0);

const smallestCoins = new Map<string, Money>();

/** Returns the least amount that cash can pay: a cent of the euro, one yen. */
export function smallestCoin(currency: string): Money {
  const known = smallestCoins.get(currency);
  if (known) return known;
  const format = new Intl.NumberFormat("en", { style: "currency", currency });
  const coin = money(currencyUnit / 10 ** (format.resolvedOptions().minimumFractionDigits ?? 2));
  smallestCoins.set(currency, coin);
  return coin;
}

export const roundUpTo = (amount: number, step: number): Money => money(Math.ceil(amount / step) * step);

/**
 * Upper limit of one line in a price calculation: 100 million currency units. Far above real prices, yet low
 * enough for the sum over all held jobs to stay a safe integer.
 */
const maxLineAmount = 1_000_000_000_000n;

/**
 * Multiplies `amount` by each permille / 1000 and rounds once. The result is capped so that a mistyped price
 * cannot overflow and stop all printing.
 */
export function applyPermille(amount: Money, ...permilles: readonly number[]): Money {
  // Most prices have no factor, and arithmetic with BigInt is slow.
  if (amount <= maxLineAmount && permilles.every((permille) => permille === 1000)) return money(amount);
  let product = BigInt(amount);
  let whole = 1n;
  for (const permille of permilles) {
    assert(Number.isSafeInteger(permille) && permille >= 0, `not a share in permille: ${permille}`);
    product *= BigInt(permille);
    whole *= 1000n;
  }
  return divideRounded(product > maxLineAmount * whole ? maxLineAmount * whole : product, whole);
}

/** Divides and rounds half up (towards +∞). All rounding of money goes through this function. */
export function divideRounded(dividend: bigint, divisor: bigint): Money {
  const product = dividend + divisor / 2n;
  const floored = product >= 0n ? product / divisor : -((-product + divisor - 1n) / divisor);
  return money(Number(floored));
}

/**
 * Formats an amount for logs and the CLI with two to four decimals: 500 → "0.05", 195 → "0.0195". Localised
 * formatting is in words/format.
 */
export function showMoney(amount: Money): string {
  const digits = Math.abs(amount).toString().padStart(5, "0");
  const decimals = digits.slice(-4).replace(/0{1,2}$/, "");
  return `${amount < 0 ? "-" : ""}${digits.slice(0, -4)}.${decimals}`;
}

/** Converts an amount to hundredths of the currency, rounded to the nearest. */
export const toCents = (amount: Money): number => Math.round((amount * 100) / currencyUnit);
