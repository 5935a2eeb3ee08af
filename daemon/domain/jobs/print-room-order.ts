// Print-room orders, which are requested, quoted, accepted, printed and collected. The user never pays more
// than the accepted quote.
import { isWithinReach } from "../access/role-permissions.ts";
import type { JobId, OrderId, UserId } from "../ids.ts";
import { payingAccount } from "../limits/purse.ts";
import type { PrintUse } from "../limits/quota.ts";
import { type Attribution, mapUse, noUse, type QuotaUse, quotaUseOf } from "../limits/quota-usage.ts";
import { type Money, money, zero } from "../money/money.ts";
import type { User } from "../people/user.ts";
import { totalAmount } from "../sum.ts";
import type { Quote } from "./charges/price.ts";
import type { Hold, QuotaHold, Reservation } from "./charges/reservation.ts";
import { isHeld, type Job, wasAssigned } from "./job.ts";
import { isFinishKind } from "./options/option-choices.ts";
import type { OrderTicket } from "./order-ticket.ts";

/** The states that the print room marks an order with. */
export const orderMarks = ["printed", "ready", "collected"] as const;
export type OrderMark = (typeof orderMarks)[number];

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
  /** Where and when orders are collected, as typed. */
  readonly place?: string;
  readonly hours?: string;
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
  /** What its owner says at the counter. Absent, like `ticket`, in orders placed by older versions. */
  readonly number?: number;
  /** How it was ordered, which outlasts its job. */
  readonly ticket?: OrderTicket;
  readonly user: UserId;
  /** The job with the order's document. It stays held while the order is open. After a stop it is the rest. */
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
  /**
   * The sum of the order's prints that stopped half-way and were charged. `quotas` then holds only the rest, which
   * bears the same rate of VAT.
   */
  readonly charged?: OrderPart & { readonly vat: number };
  /** Set from the end of its print until the print room says that the work by hand is done. */
  readonly unfinished?: true;
  /** What was lost with a box: the outcome of a print, or the document. */
  readonly lost?: "print" | "document";
  /** The print room's note with its quote or refusal. */
  readonly answer?: string;
  /** ms since 1970. */
  readonly at: number;
  readonly changedAt: number;
}

/** Returns what is to be paid for an order: its price, less what is offered. */
export const amountDueFor = ({ price, offered }: Pick<PrintRoomOrder, "price" | "offered">): Money =>
  money((price ?? 0) - (offered?.amount ?? 0));

/** Some pages of an order, with their share of its price and of what is offered. */
export interface OrderPart {
  readonly use: QuotaUse;
  readonly offered: QuotaUse;
}

export const dueFor = ({ use, offered }: OrderPart): Money => money(use.amount - offered.amount);

const noPages = { impressions: 0, impressionsColor: 0, sheets: 0 };

/** Returns the part of an order that is not charged yet. */
export function restOfOrder({ price = zero, pages, offered = noUse, charged }: PrintRoomOrder): OrderPart {
  const subtract = (whole: QuotaUse, part: QuotaUse = noUse): QuotaUse =>
    mapUse((measure) => Math.max(0, whole[measure] - part[measure]));
  return {
    use: subtract(quotaUseOf({ ...noPages, ...pages, total: price }), charged?.use),
    offered: subtract(offered, charged?.offered),
  };
}

/**
 * Returns the part of an order that a print made. The unpaid price is shared by list prices, or by sides where the
 * list has none, and rounded down. The first sides are the offered ones. Sides that are printed again after a stop
 * do not count beyond what was ordered.
 */
export function partOfOrder(order: PrintRoomOrder, whole: PrintUse, printed: PrintUse): OrderPart {
  const rest = restOfOrder(order);
  const by = whole.total > 0 ? "total" : "impressions";
  const isWhole = printed.impressions >= whole.impressions;
  const share = isWhole
    ? rest.use.amount
    : (BigInt(rest.use.amount) * BigInt(printed[by])) / BigInt(whole[by]);
  const made = quotaUseOf({ ...printed, total: money(Math.min(rest.use.amount, Number(share))) });
  const use = order.charged && order.pages ? lesserOf(made, rest.use) : made;
  return { use, offered: isWhole ? rest.offered : lesserOf(use, rest.offered) };
}

const lesserOf = (a: QuotaUse, b: QuotaUse): QuotaUse =>
  mapUse((measure) => Math.min(a[measure], b[measure]));

export const addOrderParts = (a: OrderPart, b: OrderPart | undefined): OrderPart => ({
  use: mapUse((measure) => a.use[measure] + (b?.use[measure] ?? 0)),
  offered: mapUse((measure) => a.offered[measure] + (b?.offered[measure] ?? 0)),
});

/** Returns what is set aside for an order. */
export function holdsOfOrder(order: PrintRoomOrder): Required<Pick<Reservation, "holds" | "quotas">> {
  const { user, attribution, quotas = [], state } = order;
  const account = payingAccount(user, attribution?.purse);
  const holds = account ? [{ account, amount: dueFor(restOfOrder(order)) }] : [];
  const withoutAmount = <H extends Hold>(hold: H): H => ({ ...hold, amount: zero });
  return state === "accepted"
    ? { holds, quotas }
    : { holds: holds.map(withoutAmount), quotas: quotas.map(withoutAmount) };
}

/** Says whether an order may need work after its print. A note can ask for any, and a press may lack a finisher. */
export const mayNeedHandWork = ({ binding, note, ticket }: PrintRoomOrder): boolean =>
  Boolean(binding || note || ticket?.options.some(({ name }) => isFinishKind(name)));

/** Says whether the order may still be printed. */
export const isOpenOrder = ({ state }: Pick<PrintRoomOrder, "state">): boolean =>
  state === "asked" || state === "quoted" || state === "accepted";

/**
 * Says whether somebody may see an order's pages and fetch its file. No permission gives this, so that
 * administrators, API keys and the box's token, which have them all, open no document. Nor does whoever was
 * assigned the job, since an operator can assign another person's to an account that they can open.
 */
export function mayReadOrder(reader: User, order: PrintRoomOrder, owner: User, job: Job): boolean {
  if (!isOpenOrder(order)) return false;
  if (reader.id === order.user) return !wasAssigned(job);
  const reach = reader.scope ? { sites: [], departments: [], ...reader.scope } : "everywhere";
  return (reader.roles?.includes("print-room") ?? false) && isWithinReach(reach, owner);
}

/** Says whether a print of the order stopped half-way, and its rest is not being printed. */
export const isStoppedOrder = ({ state, charged }: PrintRoomOrder, job: Job | undefined): boolean =>
  state === "accepted" && (!job || (charged !== undefined && isHeld(job)));

/** What the print room adds to the price of a print, for its paper or its binding. */
export interface OrderSurcharge {
  readonly name: string;
  readonly count: number;
  readonly unitPrice: Money;
  readonly amount: Money;
}

/** Estimates an order's price from the price lists: printing, plus paper per sheet, plus binding per copy. */
export function estimateOrderPrice(
  { total, sheets }: Pick<Quote, "total" | "sheets">,
  { paper, binding, copies }: OrderRequest,
  { papers, bindings }: PrintRoom,
): { readonly total: Money; readonly surcharges: OrderSurcharge[] } {
  const charge = (options: readonly PrintRoomOption[], chosen: string | undefined, count: number) =>
    options
      .filter(({ name }) => name === chosen)
      .slice(0, 1)
      .map(({ name, price }) => ({ name, count, unitPrice: price, amount: money(count * price) }));
  const surcharges = [...charge(papers, paper, sheets), ...charge(bindings, binding, copies)];
  return { total: money(total + totalAmount(surcharges)), surcharges };
}
