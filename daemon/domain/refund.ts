// The size of a refund: money and pages of a job, whichever of them was asked for.
import { defined } from "./defined.ts";
import {
  type OrderId,
  type ReservationId,
  revenue,
  unreservedChargeOf,
  userAccount,
  type UserId,
} from "./ids.ts";
import type { JobRow, MoneyRow } from "./ledger.ts";
import { type Money, money, rounded } from "./money.ts";
import type { QuotaUse } from "./quota-usage.ts";

/** Rows of one charge. A job that cost nothing has no `charge`; a print that outlived its job at a cut-off box has no `ending`. */
export interface ChargeRows {
  readonly charge?: MoneyRow;
  readonly ending?: JobRow;
}

/** The most that a refund can give back. */
export interface Refundable {
  readonly user: UserId;
  /** Less than the charge where the user's credit did not cover it. */
  readonly paid: Money;
  readonly pages: number;
  readonly colorPages: number;
}

/** undefined: the job has no owner, or nothing came out and nothing was paid. */
export function refundableOf({ charge, ending }: ChargeRows): Refundable | undefined {
  const user = charge?.user ?? ending?.user;
  if (user === undefined) return undefined;
  const paid = money(-(charge?.legs.find(({ account }) => account === userAccount(user))?.amount ?? 0));
  const { use } = charge?.counted ?? ending?.counted ?? {};
  const sides = (color: boolean): number =>
    (charge?.lines ?? []).reduce((sum, line) => sum + (line.color === color ? line.impressions : 0), 0);
  const pages = use?.pages || ending?.impressions || sides(true) + sides(false);
  const colorPages = use?.pages ? use.color : (ending?.impressionsColor ?? sides(true));
  return paid === 0 && pages === 0 ? undefined : { user, paid, pages, colorPages };
}

/** Id by which the charge of an ended job is refunded. */
export const chargeIdOf = ({ job, reservation }: Pick<JobRow, "job" | "reservation">): ReservationId =>
  reservation ?? unreservedChargeOf(job);

/** The order of the print room that a charge is for. */
export const orderOfCharge = (charge: Pick<MoneyRow, "id"> | undefined): OrderId | undefined =>
  /^order\.(.+)\/\d+$/.exec(charge?.id ?? "")?.[1] as OrderId | undefined;

const shareOf = (whole: number, part: number, of: number): number =>
  of === 0 ? whole : Number((BigInt(whole) * BigInt(part)) / BigInt(of));

export interface RefundedPages {
  readonly pages: number;
  readonly colorPages: number;
}

/** Pages of a refund. Without `pages` they are the share of `amount` in the price; without `colorPages` their share. Both round down. */
export function refundedPages(
  whole: Refundable,
  request: { readonly amount: number } & Partial<RefundedPages>,
): RefundedPages {
  const pages = request.pages ?? shareOf(whole.pages, request.amount, whole.paid);
  return { pages, colorPages: request.colorPages ?? shareOf(whole.colorPages, pages, whole.pages) };
}

/** Price of some pages: their share of what was paid, weighed by the lines of the charge where the colour pages are named. */
export function priceOfPages(rows: ChargeRows, whole: Refundable, pages: number, colorPages?: number): Money {
  const { paid } = whole;
  const monoPages = whole.pages - whole.colorPages;
  const cost = (color: boolean): bigint =>
    BigInt(
      (rows.charge?.lines ?? []).reduce(
        (sum, line) => sum + (line.impressions > 0 && line.color === color ? line.amount : 0),
        0,
      ),
    );
  const total = cost(true) + cost(false);
  if (pages >= whole.pages) return paid;
  if (colorPages === undefined || monoPages === 0 || whole.colorPages === 0 || total <= 0n)
    return rounded(BigInt(paid) * BigInt(pages), BigInt(whole.pages));
  const weight =
    cost(true) * BigInt(colorPages * monoPages) +
    cost(false) * BigInt((pages - colorPages) * whole.colorPages);
  return money(Math.min(paid, rounded(BigInt(paid) * weight, total * BigInt(monoPages * whole.colorPages))));
}

/** Part of what quotas counted that a refund takes off them. Money that they counted and that was never charged follows the pages. */
export function refundedUse(
  counted: QuotaUse,
  { charge }: ChargeRows,
  whole: Refundable,
  refund: RefundedPages & { amount: number },
): QuotaUse {
  const ofPages = (all: number): number =>
    refund.pages === 0 && whole.pages > 0 ? 0 : shareOf(all, refund.pages, whole.pages);
  const charged = charge?.legs.find(({ account }) => account === revenue)?.amount ?? 0;
  return {
    pages: ofPages(counted.pages),
    sheets: ofPages(counted.sheets),
    color: Math.min(counted.color, refund.colorPages),
    amount: Math.min(counted.amount, refund.amount + ofPages(Math.max(0, counted.amount - charged))),
  };
}

/** Department and activity of a charge, which its refund keeps whatever became of the person. */
export const unitsOfCharge = ({ charge, ending }: ChargeRows): Pick<MoneyRow, "department" | "activity"> =>
  defined({
    department: charge ? charge.department : ending?.report?.department,
    activity: charge?.activity ?? ending?.activity,
  });
