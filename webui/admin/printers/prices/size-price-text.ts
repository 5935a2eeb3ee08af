// Sums up what a paper size costs in a price profile.
import type { PriceView } from "#features/printers/routes/prices.ts";
import type { Words } from "#shared/languages/words.tsx";
import { findSidePrice, inks } from "#words/money/price-samples.ts";
import { formatFactor } from "./price-factors.ts";

export const hasOwnPrice = ({ tariff }: PriceView, size: "a3" | "a5"): boolean =>
  inks.some((ink) => tariff?.[`${size}.${ink}`] !== undefined);

/** Gives the size's factor or, if it has prices of its own, those of one side in black and in colour. */
export function formatSizePrice({ language, money }: Words, price: PriceView, size: "a3" | "a5"): string {
  if (!hasOwnPrice(price, size)) return `× ${formatFactor(language, price.sizes[size] ?? 1000)}`;
  const prices = { ...price, sizes: { [size]: 1000, ...price.sizes } };
  return inks.map((ink) => money(findSidePrice(prices, size, ink, false) ?? 0)).join(" / ");
}
