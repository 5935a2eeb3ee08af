// Handles the money and quota reserved for print-room orders: freed when an order is canceled, charged when
// it is printed.
import { capture } from "../../../domain/money/account.ts";
import { assert } from "../../../domain/bug.ts";
import { defined } from "../../../domain/defined.ts";
import { listTakenFromGrants } from "../../../domain/money/grant.ts";
import { type JobId, orderChargeCommandId, type ReservationId, revenueAccount } from "../../../domain/ids.ts";
import type { Job } from "../../../domain/jobs/job.ts";
import type { Actor } from "../../../domain/money/ledger.ts";
import { type Money, money, zero } from "../../../domain/money/money.ts";
import {
  amountDueFor,
  isOpenOrder,
  type OrderState,
  type PrintRoomOrder,
} from "../../../domain/jobs/print-room-order.ts";
import { budgetOwnerOf, payingAccount } from "../../../domain/limits/purse.ts";
import type { PrintUse } from "../../../domain/limits/quota.ts";
import { type CountedUse, noUse, quotaUseOf } from "../../../domain/limits/quota-usage.ts";
import { activityOf } from "../../activities.ts";
import { toPaidByFacts } from "../../budgets.ts";
import { keys } from "../../keys.ts";
import type { View } from "../../transaction-view.ts";
import { noteBudgetCharge } from "../limits/budget-booking.ts";
import { bookDueGrants } from "../money/grant-booking.ts";
import { contraLeg, customerLeg, toRowUserFields } from "../money/legs.ts";
import { notifyUserAlways } from "../reports/notifications.ts";
import {
  buildAttribution,
  countUnreservedQuotaUse,
  recordQuotaUse,
  releaseQuotaHold,
} from "../limits/quota-counts.ts";
import { taxCharge } from "../money/vat.ts";

/**
 * The order states of which the order's owner is notified. The other states result from the owner's own
 * actions.
 */
const notifiedStates: ReadonlySet<OrderState> = new Set<OrderState>(["quoted", "printed", "refused"]);

/** Stores an order in a new state, and notifies its owner of the states that concern them. */
export function putOrder(view: View, before: PrintRoomOrder, state: OrderState): PrintRoomOrder {
  const order: PrintRoomOrder = { ...before, state, changedAt: view.at };
  view.put(keys.order(order.id), order);
  const user = view.get(keys.user(order.user));
  if (!user || user.closed || !notifiedStates.has(state)) return order;
  const { id, title, answer = "" } = order;
  const price = order.price === undefined ? undefined : amountDueFor(order);
  const paidBy =
    state === "printed" ? toPaidByFacts(view, order.attribution?.purse, order.offered) : undefined;
  const facts = { order: state, ...(answer === "" ? {} : { answer }), ...paidBy };
  notifyUserAlways(view, user, "printed", {
    id: `order ${id} ${state}`,
    title,
    facts,
    ...defined({ amount: price }),
  });
  return order;
}

/** Ends an unprinted order: its money is freed, and its document becomes an ordinary job again. */
export function cancelOrder(
  view: View,
  order: PrintRoomOrder,
  state: "refused" | "canceled",
): PrintRoomOrder {
  if (order.state === "accepted") releaseOrderHolds(view, order, zero);
  const job = view.get(keys.job(order.job));
  if (job?.order === order.id) view.put(keys.job(job.id), withoutOrder(job));
  return putOrder(view, order, state);
}

const withoutOrder = ({ order: _order, ...job }: Job): Job => job;

/** Cancels the open order of a job that has ended without printing. */
export function endOrderOf(view: View, { order: id }: Pick<Job, "order">): void {
  const order = id === undefined ? undefined : view.get(keys.order(id));
  if (!order || !isOpenOrder(order)) return;
  if (order.state === "accepted") releaseOrderHolds(view, order, zero);
  putOrder(view, order, "canceled");
}

interface Charge {
  readonly by: Actor;
  /**
   * The reservation id and VAT rate of the print that produced the order, if it was printed through a box.
   */
  readonly reservation?: { readonly id: ReservationId; readonly vat: number };
  /** The pages actually printed. Defaults to those of the accepted order. */
  readonly printed?: Omit<PrintUse, "total">;
}

interface CapturedOrder {
  readonly order: PrintRoomOrder;
  readonly charged: Money;
  readonly counted: CountedUse | undefined;
}

/** Charges the accepted price, and counts the order against its quotas even if that exceeds them. */
export function captureOrder(
  view: View,
  order: PrintRoomOrder,
  { by, reservation, printed }: Charge,
): CapturedOrder {
  const { offered, title, job } = order;
  const price = amountDueFor(order);
  const user = view.get(keys.user(order.user));
  assert(user, `order ${order.id} belongs to nobody known`);
  const use = quotaUseOf({
    impressions: 0,
    impressionsColor: 0,
    sheets: 0,
    ...order.pages,
    ...printed,
    total: order.price ?? zero,
  });
  const attribution =
    order.attribution ??
    buildAttribution(view, user, activityOf(view, user, view.get(keys.job(job))?.activity));
  // An order that the establishment pays has no charge, so only its counted pages let it be moved or refunded.
  const quotas = attribution.quotas ?? (attribution.purse === "establishment" ? [] : undefined);
  const counted = quotas && { use, ...defined({ offered }), quotas };
  // An order accepted by an older version has no quota reservations.
  if (counted) (order.attribution ? recordQuotaUse : countUnreservedQuotaUse)(view, counted);
  const paid = releaseOrderHolds(view, order, price, { use, ...defined({ offered }) });
  // If the job has already ended, as after a print that stopped halfway, the job's own ledger row is already
  // written and cannot include this charge. Offered pages then need the row too, for reports and refunds.
  const isStandalone = !view.get(keys.job(job));
  if (paid && (price > 0 || (isStandalone && offered))) {
    const amount = money(0 - price);
    const { before, after } = paid;
    const grants = listTakenFromGrants(before, after);
    const permille = reservation?.vat ?? vatAt(view, job);
    view.append(orderChargeCommandId(order.id), {
      kind: "charge",
      by,
      title,
      legs: [customerLeg(after, amount), contraLeg(revenueAccount, amount)],
      ...toRowUserFields(user, attribution),
      ...(isStandalone ? { standalone: true, ...defined({ counted }) } : {}),
      job,
      ...(reservation ? { reservation: reservation.id } : {}),
      ...(grants.length > 0 ? { grants } : {}),
      ...taxCharge(view, { before, after, permille }),
    });
    bookDueGrants(view, user, after);
    const budget = budgetOwnerOf(attribution.purse);
    if (budget) noteBudgetCharge(view, budget, before, after);
  }
  return { order: putOrder(view, order, "printed"), charged: paid ? price : zero, counted };
}

/** Returns the VAT rate of the prices at the first printer of the job's queue. */
function vatAt(view: View, id: JobId): number {
  const job = view.get(keys.job(id));
  const name = job && view.get(keys.queue(job.queue))?.printers[0];
  const printer = name && view.get(keys.printer(name));
  return (printer && view.get(keys.price(printer.price))?.vat) ?? 0;
}

/** Returns the paying account before and after, or undefined if the establishment pays. */
function releaseOrderHolds(
  view: View,
  order: PrintRoomOrder,
  charged: Money,
  { use, offered = noUse }: Omit<CountedUse, "quotas"> = { use: noUse },
) {
  const { id, user, quotas = [], attribution } = order;
  for (const hold of quotas) releaseQuotaHold(view, hold, (hold.offers ? offered : use)[hold.counts]);
  const account = payingAccount(user, attribution?.purse);
  if (account === undefined) return undefined;
  const before = view.get(keys.account(account));
  assert(before, `order ${id} stands on an account that is gone`);
  const after = capture(before, amountDueFor(order), charged);
  view.put(keys.account(after.id), after);
  return { before, after };
}
