// Reads the rent and the click prices in an invoice's lines. Plain numbers here are in currency units. Pure.

import { currencyUnit, type Money, money } from "#domain/money/money.ts";
import { withoutCurrency } from "#domain/money/typed-amount.ts";
import { readAmount } from "#words/format.ts";
import type { ColumnRole } from "./invoice-terms.ts";
import { maxRent } from "./rules/lease.ts";

/** The price of 1,000 clicks, or `unclear` for one that is there and cannot be relied on. */
export type ReadPrice = Money | "unclear";

interface Field {
  readonly text: string;
  readonly role: ColumnRole | undefined;
}

/** A higher price is that of a thousand clicks, or of something else. */
export const maxClickPrice = 1;
/** A line's amount is rounded to the cent. */
const amountTolerance = 0.0101;

export const toRent = (amount: number): Money | undefined =>
  amount >= 0 && amount * currencyUnit <= maxRent ? money(Math.round(amount * currencyUnit)) : undefined;

/**
 * Picks the price of a click that gives the line's amount with one of its quantities. None does if the price
 * is printed rounded, or before a discount. Without an amount, only the first price is considered.
 */
export function confirmClickPrice(
  prices: readonly number[],
  quantities: readonly number[],
  amount: number | undefined,
): ReadPrice {
  const givesAmount = (each: number): boolean =>
    amount === undefined ||
    quantities.some((quantity) => Math.abs(quantity * each - amount) < amountTolerance);
  const price = (amount ? prices : prices.slice(0, 1)).find(givesAmount) ?? Number.NaN;
  return price >= 0 && price < maxClickPrice ? money(Math.round(price * 1_000 * currencyUnit)) : "unclear";
}

const stripUnit = (text: string): string => withoutCurrency(text.replace(/ ?HT$/i, ""));

/** Returns NaN for a text that is no amount. */
export const readCellAmount = (text: string): number =>
  (readAmount(stripUnit(text)) ?? Number.NaN) / currencyUnit;

/** Reads the price in the cells of one counter, if they have one. */
export function readCellPrice(
  fields: readonly Field[],
  quantities: readonly number[],
): ReadPrice | undefined {
  const [cell, other] = fields.filter(({ role }) => role === "price" || role === "thousandPrice");
  if (!cell) return undefined;
  const text = stripUnit(cell.text);
  if (other || !/^[\d.,]+$/.test(text)) return "unclear";
  const price = Number(text.replace(",", "."));
  const amount = fields.find(({ role }) => role === "amount");
  return confirmClickPrice(
    cell.role === "price" ? [price, price / 1_000] : [price / 1_000],
    quantities,
    amount && readCellAmount(amount.text),
  );
}

export const findCurrencies = (text: string): string[] =>
  text.match(/[€$£]|\b(?:EUR|USD|GBP|CHF|CAD)\b/g) ?? [];

/** Whether a code or a sign stands for this currency. */
export const namesCurrency = (name: string, currency: string): boolean =>
  name === currency ||
  (0).toLocaleString("en", { style: "currency", currency, currencyDisplay: "narrowSymbol" }).startsWith(name);
