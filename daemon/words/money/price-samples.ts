// Lets the console price a profile that is still being typed, with the functions that charge for prints.

import {
  type PriceProfile,
  pricesFor,
  type Quote,
  quoteDocument,
  type UserPrices,
} from "#domain/jobs/charges/price.ts";
import { type Ink, type PricedSize, ratesOf, type Tariff } from "#domain/jobs/charges/size-price.ts";
import { packCounts, plainTicket } from "#domain/jobs/document.ts";
import { applyPermille } from "#domain/money/money.ts";

export { forEachAmount, type PriceAmount, priceAmounts } from "#domain/jobs/charges/price.ts";
export {
  type Ink,
  inks,
  type PricedSize,
  pricedSizes,
  toTariffKey,
} from "#domain/jobs/charges/size-price.ts";

/** Prices as the API has them, with plain numbers. */
export interface PlainPrices extends Record<Ink, number> {
  readonly sizes: UserPrices["sizes"];
  readonly tariff?: Tariff<number>;
  readonly groups?: Readonly<Record<string, number>>;
}

export interface SampleDocument extends Record<"mono" | "color", number> {
  readonly size?: "a3";
  readonly isDuplex?: boolean;
  /** A group of its owner. */
  readonly group?: string;
}

export function quoteSample(prices: PlainPrices, sample: SampleDocument): Quote {
  const { mono, color, size, isDuplex, group } = sample;
  const pages = packCounts([
    { color: false, size: size ?? "a4", count: mono },
    { color: true, size: size ?? "a4", count: color },
  ]);
  const sides = isDuplex ? "two-sided-long-edge" : "one-sided";
  const own = pricesFor(prices as PriceProfile, 0, group === undefined ? [] : [group]);
  return quoteDocument({ pages, copiesInside: 1, engine: "" }, { ...plainTicket, sides }, own);
}

/** Returns the price of one side, or undefined for a size that has neither a price nor a factor. */
export function findSidePrice(
  prices: PlainPrices,
  size: PricedSize,
  ink: Ink,
  isDuplex: boolean,
): number | undefined {
  const rates = ratesOf(prices as UserPrices, ink, isDuplex);
  const rate = rates.of(size) ?? (size === "a4" ? rates.a4 : undefined);
  return rate && applyPermille(rate.unitPrice, rate.permille, rate.duplex ?? 1000);
}
