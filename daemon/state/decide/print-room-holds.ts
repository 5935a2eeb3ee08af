// Money and pages that are set aside for orders of the print room: freed when an order is canceled, charged when it is printed.
import { capture } from "../../domain/account.ts";
import { assert } from "../../domain/bug.ts";
import { defined } from "../../domain/defined.ts";
import { takenFromGrants } from "../../domain/grant.ts";
import { chargingOf, type JobId, revenue, type ReservationId, userAccount } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import { type Money, money, zero } from "../../domain/money.ts";
import { isOpenOrder, type OrderState, type PrintRoomOrder } from "../../domain/order.ts";
import { type CountedUse, noUse, type QuotaUse, quotaUseOf } from "../../domain/quota-usage.ts";
import type { PrintUse } from "../../domain/quota.ts";
import { activityOf } from "../activities.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import { accountNow } from "./grants.ts";
import { contraLeg, customerLeg, whose } from "./legs.ts";
import { tellSurely } from "./notifications.ts";
import { attribute, countUse, liftQuotaHold, recordUse } from "./quota-counts.ts";
import { taxCharge } from "./vat.ts";

/** States of which the person hears: the others are their own acts. */
const told: ReadonlySet<OrderState> = new Set<OrderState>(["quoted", "printed", "refused"]);

/** Stores an order in a new state, and notifies its owner of the states that concern them. */
export function putOrder(view: View, before: PrintRoomOrder, state: OrderState): PrintRoomOrder {
  const order: PrintRoomOrder = { ...before, state, changedAt: view.at };
  view.put(keys.order(order.id), order);
  const user = view.get(keys.user(order.user));
  if (!user || user.closed || !told.has(state)) return order;
  const { id, title, price, answer = "" } = order;
  const facts = { order: state, ...(answer === "" ? {} : { answer }) };
  tellSurely(view, user, "printed", {
    id: `order ${id} ${state}`,
    title,
    facts,
    ...defined({ amount: price }),
  });
  return order;
}

/** Ends an order that is not printed: its money is free again, and its document an ordinary one. */
export function cancelOrder(
  view: View,
  order: PrintRoomOrder,
  state: "refused" | "canceled",
): PrintRoomOrder {
  if (order.state === "accepted") lift(view, order, zero);
  const job = view.get(keys.job(order.job));
  if (job?.order === order.id) view.put(keys.job(job.id), withoutOrder(job));
  return putOrder(view, order, state);
}

const withoutOrder = ({ order: _order, ...job }: Job): Job => job;

/** The document of an open order is gone. */
export function endOrderOf(view: View, { order: id }: Pick<Job, "order">): void {
  const order = id === undefined ? undefined : view.get(keys.order(id));
  if (!order || !isOpenOrder(order)) return;
  if (order.state === "accepted") lift(view, order, zero);
  putOrder(view, order, "canceled");
}

interface Charge {
  readonly by: Actor;
  /** Release that printed it at a printer of a box. */
  readonly reservation?: { readonly id: ReservationId; readonly vat: number };
  /** Pages that came out there. Absent: those that were accepted count. */
  readonly printed?: Omit<PrintUse, "total">;
}

interface CapturedOrder {
  readonly order: PrintRoomOrder;
  readonly charged: Money;
  readonly counted: CountedUse | undefined;
}

/** Charges the accepted price, and counts the order in its quotas whatever they have left by now. */
export function captureOrder(
  view: View,
  order: PrintRoomOrder,
  { by, reservation, printed }: Charge,
): CapturedOrder {
  const { price = zero, title, job } = order;
  const user = view.get(keys.user(order.user));
  assert(user, `order ${order.id} belongs to nobody known`);
  const use = quotaUseOf({
    impressions: 0,
    impressionsColor: 0,
    sheets: 0,
    ...order.pages,
    ...printed,
    total: price,
  });
  const attribution =
    order.attribution ?? attribute(view, user, activityOf(view, user, view.get(keys.job(job))?.activity));
  const { quotas } = attribution;
  const counted = quotas && { use, quotas };
  // An order that an earlier version accepted has set nothing aside in quotas.
  if (counted) (order.attribution ? recordUse : countUse)(view, counted);
  const { before, after } = lift(view, order, price, use);
  if (price > 0) {
    const grants = takenFromGrants(before, after);
    const permille = reservation?.vat ?? vatAt(view, job);
    view.append(chargingOf(order.id), {
      kind: "charge",
      by,
      title,
      legs: [customerLeg(after, money(-price)), contraLeg(revenue, money(-price))],
      ...whose(user, attribution),
      // The job has ended before where its print stopped halfway.
      ...(view.get(keys.job(job)) ? {} : { standalone: true, ...defined({ counted }) }),
      job,
      ...(reservation ? { reservation: reservation.id } : {}),
      ...(grants.length > 0 ? { grants } : {}),
      ...taxCharge(view, { before, after, permille }),
    });
    accountNow(view, user, after);
  }
  return { order: putOrder(view, order, "printed"), charged: price, counted };
}

/** VAT of the prices at the first printer of the document's queue. */
function vatAt(view: View, id: JobId): number {
  const job = view.get(keys.job(id));
  const name = job && view.get(keys.queue(job.queue))?.printers[0];
  const printer = name && view.get(keys.printer(name));
  return (printer && view.get(keys.price(printer.price))?.vat) ?? 0;
}

function lift(
  view: View,
  { id, user, price = zero, quotas = [] }: PrintRoomOrder,
  charged: Money,
  use: QuotaUse = noUse,
) {
  for (const hold of quotas) liftQuotaHold(view, hold, use[hold.counts]);
  const before = view.get(keys.account(userAccount(user)));
  assert(before, `order ${id} stands on an account that is gone`);
  const after = capture(before, price, charged);
  view.put(keys.account(after.id), after);
  return { before, after };
}
