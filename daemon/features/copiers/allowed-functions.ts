// Decides which copier functions a user is still allowed to use, given their credit and quotas. Pages that
// the user has made but not yet been charged for are deducted first. Pure.
import type { CopierFunction, CopierTerms } from "../../domain/copier.ts";
import type { UnbookedPages } from "./copier-state-file.ts";
import { tallySides } from "./made-pages.ts";

/**
 * Lists the functions the user can still afford. `overrunSheets` is how many sheets the copier still prints
 * after being locked.
 */
export function listAffordableFunctions(
  terms: CopierTerms,
  unbooked: readonly UnbookedPages[],
  overrunSheets = 0,
): readonly CopierFunction[] {
  const cost = unbooked.reduce((sum, each) => sum + priceUnbookedPages(each, terms), 0);
  const pages = unbooked.reduce((sum, each) => sum + copiedSidesOf(each), 0);
  const color = unbooked.reduce((sum, each) => sum + each.color, 0);
  const unlimited = Number.POSITIVE_INFINITY;
  return terms.functions.filter((each) => {
    const price = terms.prices[each];
    const byCredit =
      terms.credit === undefined || price === 0 ? unlimited : Math.floor((terms.credit - cost) / price);
    const isOnPaper = each === "copy" || each === "copy-color";
    const byPages = isOnPaper ? (terms.pages ?? unlimited) - pages : unlimited;
    const byColor = each === "copy-color" ? (terms.colorPages ?? unlimited) - color : unlimited;
    return Math.min(byCredit, byPages, byColor) > (isOnPaper ? overrunSheets : 0);
  });
}

const copiedSidesOf = ({ service, mono, color }: UnbookedPages): number =>
  service === "copy" ? mono + color : 0;

/** Computes the price of pages not yet charged, at the user's prices. */
export function priceUnbookedPages(pages: UnbookedPages, { prices, sizePrices }: CopierTerms): number {
  const a4 = { mono: prices[pages.service], color: prices["copy-color"] };
  return tallySides(pages).reduce(
    (sum, { size, color, count }) => sum + count * (sizePrices?.[size] ?? a4)[color ? "color" : "mono"],
    0,
  );
}
