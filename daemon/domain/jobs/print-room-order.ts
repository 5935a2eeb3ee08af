// Print-room orders, which are requested, quoted, accepted, printed and collected. The user never pays more
// than the accepted quote.
import type { JobId, OrderId, UserId } from "../ids.ts";
import { type Money, money } from "../money/money.ts";
import type { Quote } from "./price.ts";
import type { PrintUse } from "../limits/quota.ts";
import type { Attribution, QuotaUse } from "../limits/quota-usage.ts";
import type { QuotaHold } from "./reservation.ts";

/** An order is `refused` by the print room and `canceled` by the user. */
export const orderStates = [
  "asked",
  "quoted",
  "accepted",
  "printed",
  "collected",
  "refused",
  "canceled",
] as const;
export type OrderState = (typeof orderStates)[number];

/**
 * A paper or binding that the print room offers, with its surcharge: per sheet for paper, per copy for a
 * binding.
 */
export interface PrintRoomOption {
  readonly name: string;
  readonly price: Money;
}

export interface PrintRoom {
  readonly open: boolean;
  readonly papers: readonly PrintRoomOption[];
  readonly bindings: readonly PrintRoomOption[];
  readonly version?: number;
}

export const noPrintRoom: PrintRoom = { open: false, papers: [], bindings: [] };
/** Maximum number of papers, and of bindings, that a print room can offer. */
export const maxPrintRoomOptions = 40;

export interface OrderRequest {
  readonly copies: number;
  /**
   * Name of the chosen paper; `binding` names the chosen binding. If absent, the document's own paper and no
   * binding.
   */
  readonly paper?: string;
  readonly binding?: string;
  /** Day on which it is needed: `2026-12-22`. */
  readonly due?: string;
  readonly note?: string;
}

export interface PrintRoomOrder extends OrderRequest {
  readonly id: OrderId;
  readonly user: UserId;
  /** The job with the order's document. It stays held while the order is open. */
  readonly job: JobId;
  readonly title: string;
  readonly state: OrderState;
  /** The quoted price. It is reserved once the user accepts it. */
  readonly price?: Money;
  /**
   * The department, activity and quotas to charge, set on acceptance together with `pages`. Absent in orders
   * accepted by older versions.
   */
  readonly attribution?: Attribution;
  readonly pages?: Omit<PrintUse, "total">;
  /** The part of an accepted order that quotas offer. Its value is not paid. */
  readonly offered?: QuotaUse;
  /** Amounts reserved in quotas while the order is accepted. */
  readonly quotas?: readonly QuotaHold[];
  /** The print room's note with its quote or refusal. */
  readonly answer?: string;
  /** ms since 1970. */
  readonly at: number;
  readonly changedAt: number;
}

/** Returns what is to be paid for an order: its price, less what is offered. */
export const amountDueFor = ({ price, offered }: Pick<PrintRoomOrder, "price" | "offered">): Money =>
  money((price ?? 0) - (offered?.amount ?? 0));

/** Says whether the order may still be printed. */
export const isOpenOrder = ({ state }: Pick<PrintRoomOrder, "state">): boolean =>
  state === "asked" || state === "quoted" || state === "accepted";

/** Estimates an order's price from the price lists: printing, plus paper per sheet, plus binding per copy. */
export function estimateOrderPrice(
  { total, sheets }: Pick<Quote, "total" | "sheets">,
  request: OrderRequest,
  { papers, bindings }: PrintRoom,
): Money {
  const priceOf = (options: readonly PrintRoomOption[], name: string | undefined): number =>
    options.find((option) => option.name === name)?.price ?? 0;
  return money(
    total + sheets * priceOf(papers, request.paper) + request.copies * priceOf(bindings, request.binding),
  );
}
