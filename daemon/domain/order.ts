// Orders of the print room: asked for, quoted, accepted, printed, collected. What is paid is the quote that was accepted, never more.
import type { JobId, OrderId, UserId } from "./ids.ts";
import { type Money, money } from "./money.ts";
import type { Quote } from "./price.ts";
import type { PrintUse } from "./quota.ts";
import type { Attribution } from "./quota-usage.ts";
import type { QuotaHold } from "./reservation.ts";

/** `refused`: by the print room; `canceled`: by the person. */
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

/** Paper or binding that the print room offers, with what it costs beside the print: for each sheet, or for each copy. */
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
/** Papers, and bindings, of a print room. */
export const mostOptions = 40;

export interface OrderWish {
  readonly copies: number;
  /** Names of options; absent: as the document is, without binding. */
  readonly paper?: string;
  readonly binding?: string;
  /** Day on which it is needed: `2026-12-22`. */
  readonly due?: string;
  readonly note?: string;
}

export interface PrintRoomOrder extends OrderWish {
  readonly id: OrderId;
  readonly user: UserId;
  /** Its document, which waits as long as the order is open. */
  readonly job: JobId;
  readonly title: string;
  readonly state: OrderState;
  /** The quote. Set aside from its acceptance on. */
  readonly price?: Money;
  /** From its acceptance on: its department, activity and quotas, and its pages. Absent in orders that an earlier version accepted. */
  readonly attribution?: Attribution;
  readonly pages?: Omit<PrintUse, "total">;
  /** Set aside in quotas while it is accepted. */
  readonly quotas?: readonly QuotaHold[];
  /** Words of the print room with its quote or refusal. */
  readonly answer?: string;
  /** ms since 1970. */
  readonly at: number;
  readonly changedAt: number;
}

/** Says whether the order may still be printed. */
export const isOpenOrder = ({ state }: Pick<PrintRoomOrder, "state">): boolean =>
  state === "asked" || state === "quoted" || state === "accepted";

/** Price by the lists: the print, the paper of each sheet, and the binding of each copy. */
export function estimateOf(
  { total, sheets }: Pick<Quote, "total" | "sheets">,
  wish: OrderWish,
  { papers, bindings }: PrintRoom,
): Money {
  const priceOf = (options: readonly PrintRoomOption[], name: string | undefined): number =>
    options.find((option) => option.name === name)?.price ?? 0;
  return money(total + sheets * priceOf(papers, wish.paper) + wish.copies * priceOf(bindings, wish.binding));
}
