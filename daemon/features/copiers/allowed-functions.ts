// Decides which copier functions a user is still allowed to use, given their credit and quotas. Pages that
// the user has made but not yet been charged for are deducted first. Pure.

import { defined } from "#domain/defined.ts";
import { quoteCopies, type UserPrices } from "#domain/jobs/charges/price.ts";
import type { Tally } from "#domain/jobs/document.ts";
import type { OfferRoom } from "#domain/limits/offer.ts";
import { chooseOfferedSides, toCopySequence } from "#domain/limits/offered-pages.ts";
import type { QuotaUnit } from "#domain/limits/quota.ts";
import { measures, noUse, type QuotaUse } from "#domain/limits/quota-usage.ts";
import { type Money, money } from "#domain/money/money.ts";
import type {
  CopierFunction,
  CopierService,
  CopierTerms,
  CopyObstacle,
  CopyShare,
} from "#domain/printers/copier.ts";
import { sumBy } from "#domain/sum.ts";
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
  const unlimited = Number.POSITIVE_INFINITY;
  return terms.functions.filter((each) => {
    if (terms.declined?.[each]) return false;
    const isOnPaper = each === "copy" || each === "copy-color";
    const then = toNextTerms(terms, each);
    const { pages, color, amount } = sumQuotaUse(unbooked, then);
    const batch = toNextBatch(each, overrunSheets, then);
    if (fullPriceOf(batch) > Math.max(0, (terms.amount ?? unlimited) - amount)) return false;
    if (spend(priceUnbookedPages(unbooked, then), batch).isRefused) return false;
    if (computeShortfall(terms, unbooked, overrunSheets, each) > 0) return false;
    const byPages = isOnPaper ? (terms.pages ?? unlimited) - pages : unlimited;
    const byColor = each === "copy-color" ? (terms.colorPages ?? unlimited) - color : unlimited;
    return Math.min(byPages, byColor) > (isOnPaper ? overrunSheets : 0);
  });
}

/** Returns what has to be paid in before a function opens. */
export function computeShortfall(
  terms: CopierTerms,
  unbooked: readonly UnbookedPages[],
  overrunSheets: number,
  each: CopierFunction,
): number {
  const { credit = Number.POSITIVE_INFINITY, owed = 0, sitePaysRunOn } = terms;
  const then = toNextTerms(terms, each);
  const batch = toNextBatch(each, sitePaysRunOn ? 0 : overrunSheets, then);
  const { cost } = spend(priceUnbookedPages(unbooked, then), batch);
  return cost > Math.max(credit, priceUnbookedPages(unbooked, terms).cost) ? cost - credit + owed : 0;
}

function toNextTerms(terms: CopierTerms, each: CopierFunction): CopierTerms {
  const next = terms.nextProfiles?.[each];
  return next ? { ...terms, profiles: { ...terms.profiles, copy: next, "copy-color": next } } : terms;
}

/** The next pages are priced as a run of their own, since the present one may be booked before they come. */
function toNextBatch(each: CopierFunction, overrunSheets: number, terms: CopierTerms): Batch {
  const service = each === "copy-color" ? "copy" : each;
  const count = service === "copy" ? overrunSheets + 1 : 1;
  return toBatch(service, [{ color: each === "copy-color", size: "a4", count }], terms);
}

/** Says why `listAffordableFunctions` lists no kind of copy. */
export function findCopyObstacle(
  terms: CopierTerms,
  unbooked: readonly UnbookedPages[],
  overrunSheets = 0,
): CopyObstacle | undefined {
  const hasCopies = (functions: readonly CopierFunction[]): boolean =>
    functions.includes("copy") || functions.includes("copy-color");
  if (hasCopies(listAffordableFunctions(terms, unbooked, overrunSheets))) return undefined;
  if (!hasCopies(terms.functions)) return "right";
  if (terms.declined?.copy) return "budget";
  if (terms.isCutOff) return "cut-off";
  const { credit: _credit, ...withoutLimit } = terms;
  if (!hasCopies(listAffordableFunctions(withoutLimit, unbooked, overrunSheets))) return "quota";
  return terms.purse ? "budget" : "credit";
}

/** Reduces a user's limits by pages that another copier has not booked yet. `there` are the terms of those pages. */
export function deductPagesElsewhere(
  terms: CopierTerms,
  pages: UnbookedPages,
  there: CopierTerms,
): CopierTerms {
  const use = sumQuotaUse([pages], there);
  const { cost, offer } = priceUnbookedPages(terms.purse === there.purse ? [pages] : [], {
    ...there,
    ...defined({ offer: terms.offer }),
  });
  const deduct = (limit: number | undefined, used: number) => limit && Math.max(0, limit - used);
  return {
    ...terms,
    ...defined({
      credit: terms.credit && money(Math.max(0, terms.credit - cost)),
      offer: terms.offer && offer,
      pages: deduct(terms.pages, use.pages),
      colorPages: deduct(terms.colorPages, use.color),
      amount: deduct(terms.amount, use.amount),
    }),
  };
}

export const sumQuotaUse = (
  unbooked: readonly UnbookedPages[],
  terms: CopierTerms,
): Record<QuotaUnit, number> => ({
  pages: sumBy(unbooked, copiedSidesOf),
  color: sumBy(unbooked, ({ color, runOn }) => color + (runOn?.color ?? 0)),
  amount: sumBy(unbooked, (each) => fullPriceOf(toBatch(each.service, tallySides(each), terms))),
});

const fullPriceOf = ({ service, sides, profile }: Batch): Money => quoteCopies(service, sides, profile).total;

const copiedSidesOf = ({ service, mono, color, runOn }: UnbookedPages): number =>
  service === "copy" ? mono + color + (runOn ? runOn.mono + runOn.color : 0) : 0;

/** Pages of one service, with their prices. */
interface Batch {
  readonly service: CopierService;
  readonly sides: Tally;
  readonly profile: UserPrices;
}

function toBatch(service: CopierService, sides: Tally, { profiles }: CopierTerms): Batch {
  return { service, sides, profile: profiles[sides.some(({ color }) => color) ? "copy-color" : service] };
}

interface Spending {
  /** What is to be paid. */
  readonly cost: number;
  /** What the offering quotas have left afterwards. */
  readonly offer: CopierTerms["offer"];
  /** Whether the last pages went beyond what is offered where nobody may pay for more. */
  readonly isRefused: boolean;
}

const subtractUse = (room: OfferRoom, use: QuotaUse): OfferRoom =>
  Object.fromEntries(
    measures.flatMap((each) => (room[each] === undefined ? [] : [[each, room[each] - use[each]]])),
  );

function spend({ cost, offer }: Omit<Spending, "isRefused">, batch: Batch): Spending {
  const { service, sides, profile } = batch;
  if (!offer) return { cost: cost + fullPriceOf(batch), offer, isRefused: false };
  const { use, needed = noUse } = chooseOfferedSides(toCopySequence(service, sides, profile), offer.left);
  return {
    cost: cost + fullPriceOf(batch) - use.amount,
    offer: { left: subtractUse(offer.left, use), binding: subtractUse(offer.binding, use) },
    isRefused: measures.some((each) => needed[each] > (offer.binding[each] ?? Number.POSITIVE_INFINITY)),
  };
}

/** Says who will pay for a run of copies: a budget as far as it can, and the person for the rest. */
export function shareRun(run: UnbookedPages, terms: CopierTerms): readonly CopyShare[] {
  const { purse = "credit", credit = Number.POSITIVE_INFINITY, declined, isCutOff } = terms;
  const whole: CopyShare = {
    purse,
    pages: run.mono + run.color,
    amount: money(priceUnbookedPages([run], terms).cost),
  };
  const room = declined?.[run.color > 0 ? "copy-color" : "copy"] ? 0 : credit;
  if (purse === "credit" || isCutOff || whole.amount <= room) return [whole];
  const { sides, profile } = toBatch("copy", tallySides(run), terms);
  const { use } = chooseOfferedSides(toCopySequence("copy", sides, profile), { amount: room });
  const shares: readonly CopyShare[] = [
    { purse, pages: use.pages, amount: money(use.amount) },
    { purse: "credit", pages: whole.pages - use.pages, amount: money(whole.amount - use.amount) },
  ];
  return shares.filter(({ pages }) => pages > 0);
}

/** Computes what pages that are not yet charged will cost, at the user's prices and less what is offered. */
export const priceUnbookedPages = (
  unbooked: readonly UnbookedPages[],
  terms: CopierTerms,
): Omit<Spending, "isRefused"> =>
  unbooked
    .map((each) => toBatch(each.service, tallySides(each), terms))
    .reduce<Omit<Spending, "isRefused">>(spend, { cost: 0, offer: terms.offer });
