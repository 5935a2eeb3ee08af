// Computes a refund's amount and pages from whichever of the two was requested.
import { defined } from "../defined.ts";
import { type OrderId, type ReservationId, revenueAccount, type UserId, unreservedChargeId } from "../ids.ts";
import { payingAccount } from "../limits/purse.ts";
import { type CountedUse, noUse, type QuotaUse } from "../limits/quota-usage.ts";
import { badInput, type Refusal } from "../refusal.ts";
import { sumBy } from "../sum.ts";
import type { JobRow, MoneyRow } from "./ledger.ts";
import { divideRounded, type Money, money } from "./money.ts";

/**
 * The ledger rows of one print: `charge` moved the money, and `ending` recorded the job's end. A free job has
 * no `charge`. `ending` is absent if a cut-off box printed a job that had already ended elsewhere.
 */
export interface ChargeRows {
  readonly charge?: MoneyRow;
  readonly ending?: JobRow;
}

/** The most that a refund can give back. */
export interface Refundable {
  readonly user: UserId;
  /** What the user or a budget actually paid, which is less than the charge if its money did not cover it. */
  readonly paid: Money;
  readonly pages: number;
  readonly colorPages: number;
  /** Those of the pages that a quota offered. They come back as pages, never as money. */
  readonly offered?: RefundedPages;
}

/**
 * Returns what can be refunded. Returns undefined if the job has no owner, or if it neither printed nor cost
 * anything.
 */
export function refundableOf({ charge, ending }: ChargeRows): Refundable | undefined {
  const user = charge?.user ?? ending?.user;
  if (user === undefined) return undefined;
  const payer = payingAccount(user, charge?.purse);
  const paid = money(-(charge?.legs.find(({ account }) => account === payer)?.amount ?? 0));
  const { use, offered } = charge?.counted ?? ending?.counted ?? {};
  const sides = (color: boolean): number =>
    sumBy(charge?.lines ?? [], (line) => (line.color === color ? line.impressions : 0));
  const pages = use?.pages || charge?.pages || ending?.impressions || sides(true) + sides(false);
  const colorPages = use?.pages ? use.color : (charge?.colorPages ?? ending?.impressionsColor ?? sides(true));
  if (paid === 0 && pages === 0) return undefined;
  if (!offered) return { user, paid, pages, colorPages };
  // Quotas count no pages of a scan, so its price line says how many were offered.
  const offeredPages = offered.pages || (charge?.lines?.find((line) => line.offered)?.offered ?? pages);
  return { user, paid, pages, colorPages, offered: { pages: offeredPages, colorPages: offered.color } };
}

type ChargeSize = Omit<Refundable, "user" | "paid"> & { readonly paid: number };
type Line = { readonly impressions: number; readonly color: boolean; readonly amount: number };

const noPages: RefundedPages = { pages: 0, colorPages: 0 };

/** Returns the pages of a job that were not offered. */
const paidPagesOf = (whole: ChargeSize): RefundedPages => withoutPages(whole, whole.offered ?? noPages);

const withoutPages = (all: RefundedPages, part: RefundedPages): RefundedPages => ({
  pages: all.pages - part.pages,
  colorPages: all.colorPages - part.colorPages,
});

/** Limits the colour pages and the black pages of `wanted`, each to those of `max`. */
function limitPages(wanted: RefundedPages, max: RefundedPages): RefundedPages {
  const colorPages = Math.min(wanted.colorPages, max.colorPages);
  const monoPages = Math.min(wanted.pages - wanted.colorPages, max.pages - max.colorPages);
  return { pages: colorPages + monoPages, colorPages };
}

/** Returns the id that identifies an ended job's charge when it is refunded. */
export const chargeIdOf = ({ job, reservation }: Pick<JobRow, "job" | "reservation">): ReservationId =>
  reservation ?? unreservedChargeId(job);

/** Returns the id of the print-room order that a charge is for, or undefined if it is not for an order. */
export const orderOfCharge = (charge: Pick<MoneyRow, "id"> | undefined): OrderId | undefined =>
  /^order\.(.+)\/\d+$/.exec(charge?.id ?? "")?.[1] as OrderId | undefined;

const shareOf = (whole: number, part: number, total: number): number =>
  total === 0 ? whole : Number((BigInt(whole) * BigInt(part)) / BigInt(total));

export interface RefundedPages {
  readonly pages: number;
  readonly colorPages: number;
}

/**
 * Returns how many pages a refund covers. By default, `pages` is the same share of the job's pages as
 * `amount` is of its price, and `colorPages` is that share of its colour pages. Both round down. Of a job that
 * was partly offered, the paid pages are refunded first.
 */
export function refundedPages(
  whole: ChargeSize,
  request: { readonly amount: number } & Partial<RefundedPages>,
): RefundedPages {
  const { offered = noPages } = whole;
  const paid = paidPagesOf(whole);
  const pages =
    request.pages ??
    (whole.offered && request.amount >= whole.paid
      ? whole.pages
      : shareOf(paid.pages, request.amount, whole.paid));
  const colorPages =
    pages <= paid.pages || !whole.offered
      ? shareOf(paid.colorPages, pages, paid.pages)
      : paid.colorPages + shareOf(offered.colorPages, pages - paid.pages, offered.pages);
  return { pages, colorPages: request.colorPages ?? colorPages };
}

/** Returns how many of so many refunded pages can be in colour. */
export const colorRangeOf = (whole: RefundedPages, pages: number): { min: number; max: number } => ({
  min: Math.max(0, pages - (whole.pages - whole.colorPages)),
  max: Math.min(pages, whole.colorPages),
});

/** Refuses a refund of nothing, or of more than was paid or printed. */
export function checkRefundSize(
  whole: ChargeSize,
  amount: number,
  { pages, colorPages }: RefundedPages,
): Refusal | undefined {
  if (amount < 0 || (amount === 0 && pages === 0)) return badInput("amount", "positive");
  if (amount > whole.paid) return badInput("amount", "most-money", { total: money(whole.paid) });
  if (!Number.isSafeInteger(pages) || pages < 0) return badInput("pages", "too-small", { n: 0 });
  if (pages > whole.pages) return badInput("pages", "too-big", { n: whole.pages });
  const { min, max } = colorRangeOf(whole, pages);
  if (colorPages > max) return badInput("colorPages", "too-big", { n: max });
  if (!Number.isSafeInteger(colorPages) || colorPages < min)
    return badInput("colorPages", "too-small", { n: min });
  return undefined;
}

/**
 * Prices some pages as their share of what was paid. If `colorPages` is given, colour and black pages are
 * weighted by the charge's price lines. Offered pages are worth no money.
 */
export function priceOfPages(
  rows: { readonly charge?: { readonly lines?: readonly Line[] } },
  whole: ChargeSize,
  pages: number,
  colorPages?: number,
): Money {
  const { paid } = whole;
  const monoPages = whole.pages - whole.colorPages;
  const cost = (color: boolean): bigint =>
    BigInt(
      sumBy(rows.charge?.lines ?? [], (line) =>
        line.impressions > 0 && line.color === color ? line.amount : 0,
      ),
    );
  const weigh = (some: RefundedPages): bigint =>
    cost(true) * BigInt(some.colorPages * monoPages) +
    cost(false) * BigInt((some.pages - some.colorPages) * whole.colorPages);
  const all = paidPagesOf(whole);
  const part =
    colorPages === undefined
      ? undefined
      : whole.offered
        ? limitPages({ pages, colorPages }, all)
        : { pages, colorPages };
  const count = part?.pages ?? pages;
  if (count >= all.pages) return money(paid);
  if (part === undefined || weigh(all) <= 0n)
    return divideRounded(BigInt(paid) * BigInt(count), BigInt(all.pages));
  return money(Math.min(paid, divideRounded(BigInt(paid) * weigh(part), weigh(all))));
}

/**
 * Returns what a refund gives back to the quotas that offered pages. With money, the paid pages are refunded
 * first. Without money, the offered ones are.
 */
export function refundedOffer(
  use: QuotaUse | undefined,
  whole: Refundable,
  refund: RefundedPages & { amount: number },
): QuotaUse {
  const { offered } = whole;
  if (!use || !offered) return noUse;
  const paidBack = refund.amount > 0 ? limitPages(refund, paidPagesOf(whole)) : noPages;
  const { pages, colorPages } = limitPages(withoutPages(refund, paidBack), offered);
  const ofPages = (all: number): number => shareOf(all, pages, offered.pages);
  return {
    pages: ofPages(use.pages),
    sheets: ofPages(use.sheets),
    color: colorPages,
    amount: ofPages(use.amount),
  };
}

/**
 * Returns how much usage a refund gives back to quotas. A money quota sometimes counts an amount that the
 * user was never charged. Such an amount is given back to the quota in proportion to the refunded pages.
 * The value of offered pages comes back with those pages.
 */
export function refundedUse(
  { use: counted, offered = noUse }: Omit<CountedUse, "quotas">,
  { charge }: ChargeRows,
  whole: Refundable,
  refund: RefundedPages & { amount: number },
): QuotaUse {
  const ofPages = (all: number): number =>
    refund.pages === 0 && whole.pages > 0 ? 0 : shareOf(all, refund.pages, whole.pages);
  const charged = charge?.legs.find(({ account }) => account === revenueAccount)?.amount ?? 0;
  return {
    pages: ofPages(counted.pages),
    sheets: ofPages(counted.sheets),
    color: Math.min(counted.color, refund.colorPages),
    amount: Math.min(
      counted.amount,
      refund.amount +
        refundedOffer(offered, whole, refund).amount +
        ofPages(Math.max(0, counted.amount - offered.amount - charged)),
    ),
  };
}

/** Returns a charge's department, activity and purse. Its refund uses them even if the user has moved since. */
export const unitsOfCharge = ({
  charge,
  ending,
}: ChargeRows): Pick<MoneyRow, "department" | "activity" | "purse"> =>
  defined({
    department: charge ? charge.department : ending?.report?.department,
    activity: charge?.activity ?? ending?.activity,
    purse: (charge ?? ending)?.purse,
  });
