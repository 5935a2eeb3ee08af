// Functions that a copier opens for a person, as far as their credit and quotas reach beyond what is not booked yet. PURE.
import type { CopierFunction, CopierTerms } from "../../domain/copier.ts";
import { tallyOf } from "./made-pages.ts";
import type { UnbookedPages } from "./record.ts";

/** `runsOn`: sheets that the copier still puts out after it was closed. */
export function allowedNow(
  terms: CopierTerms,
  waiting: readonly UnbookedPages[],
  runsOn = 0,
): readonly CopierFunction[] {
  const cost = waiting.reduce((sum, each) => sum + costOf(each, terms), 0);
  const pages = waiting.reduce((sum, each) => sum + sidesOf(each), 0);
  const color = waiting.reduce((sum, each) => sum + each.color, 0);
  const endless = Number.POSITIVE_INFINITY;
  return terms.functions.filter((each) => {
    const price = terms.prices[each];
    const byCredit =
      terms.credit === undefined || price === 0 ? endless : Math.floor((terms.credit - cost) / price);
    const isOnPaper = each === "copy" || each === "copy-color";
    const byPages = isOnPaper ? (terms.pages ?? endless) - pages : endless;
    const byColor = each === "copy-color" ? (terms.colorPages ?? endless) - color : endless;
    return Math.min(byCredit, byPages, byColor) > (isOnPaper ? runsOn : 0);
  });
}

const sidesOf = ({ service, mono, color }: UnbookedPages): number => (service === "copy" ? mono + color : 0);

/** Computes the price of pages that are not booked yet, on the user's terms. */
export function costOf(pages: UnbookedPages, { prices, sizePrices }: CopierTerms): number {
  const a4 = { mono: prices[pages.service], color: prices["copy-color"] };
  return tallyOf(pages).reduce(
    (sum, { size, color, count }) => sum + count * (sizePrices?.[size] ?? a4)[color ? "color" : "mono"],
    0,
  );
}
