// Functions that a copier opens for a person, as far as their credit and quotas reach beyond what is not booked yet. PURE.
import type { CopierFunction, CopierTerms } from "../domain/copier.ts";
import type { UnbookedPages } from "./record.ts";

/** `runsOn`: sheets that the copier still puts out after it was closed. */
export function allowedNow(terms: CopierTerms, waiting: readonly UnbookedPages[], runsOn = 0): readonly CopierFunction[] {
  const cost = waiting.reduce((sum, each) => sum + costOf(each, terms), 0);
  const [pages, color] = [waiting.reduce((sum, each) => sum + sidesOf(each), 0), waiting.reduce((sum, each) => sum + each.color, 0)];
  const endless = Number.POSITIVE_INFINITY;
  return terms.functions.filter((each) => {
    const price = terms.prices[each];
    const byCredit = terms.credit === undefined || price === 0 ? endless : Math.floor((terms.credit - cost) / price);
    const isOnPaper = each === "copy" || each === "copy-color";
    const byPages = isOnPaper ? (terms.pages ?? endless) - pages : endless;
    const byColor = each === "copy-color" ? (terms.colorPages ?? endless) - color : endless;
    return Math.min(byCredit, byPages, byColor) > (isOnPaper ? runsOn : 0);
  });
}

const sidesOf = ({ service, mono, color }: UnbookedPages): number => (service === "copy" ? mono + color : 0);

/** Computes the price of pages that are not booked yet, on the user's terms. */
export const costOf = ({ service, mono, color }: UnbookedPages, { prices }: CopierTerms): number =>
  mono * prices[service] + color * prices["copy-color"];
