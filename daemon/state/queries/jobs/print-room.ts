// Queries about the print room and its orders.

import { actorOfUser } from "#domain/access/actor.ts";
import type { OrderId, UserId } from "#domain/ids.ts";
import type { PrintRoom, PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import type { PassedRefusals } from "#domain/jobs/release-refusals.ts";
import { missingCreditOf } from "#domain/jobs/release-step.ts";
import type { Offer } from "#domain/limits/offer.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { answerOrder } from "#state/decide/jobs/print-room.ts";
import { listOwnPurses } from "#state/money/purse-choice.ts";
import { priceOrder } from "#state/prices/order-pricing.ts";
import { listPlacesToPay, Rehearsal } from "#state/release/release-explanation.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryOf, QueryTable } from "../query-table.ts";
import { recordsInScope } from "../scope-rules.ts";

interface OrderRefusal {
  readonly purse: Purse;
  readonly refusal: Refusal;
  /** The refusal, and all that would follow it. */
  readonly obstacles: readonly Refusal[];
  /** Set if only credit is missing. */
  readonly placesToPay?: ReturnType<typeof listPlacesToPay>;
}

export interface PrintRoomQueries {
  "print-room": { input: object; answer: PrintRoom | undefined };
  /** Print-room orders, newest first. Finished orders are kept for some weeks. */
  orders: { input: { user?: UserId }; answer: readonly PrintRoomOrder[] };
  order: { input: { order: OrderId }; answer: PrintRoomOrder | undefined };
  /** What quotas would offer of a quoted order, if its owner accepted it now. */
  "order-offer": { input: { order: OrderId; purse?: Purse }; answer: Offer | undefined };
  /** The purses of its owner with which a quoted order would be refused. */
  "order-refusals": { input: { order: OrderId }; answer: readonly OrderRefusal[] };
}

export const printRoomQueries: QueryTable<PrintRoomQueries> = {
  "print-room": { answer: (state) => state.get(keys.printRoom), scope: "unscoped" },
  orders: {
    answer: (state, query) =>
      [...state.scan("/q/order/")]
        .filter(({ user }) => query.user === undefined || user === query.user)
        .sort((a, b) => b.at - a.at),
    scope: recordsInScope,
  },
  order: {
    answer: (state, query) => state.get(keys.order(query.order)),
    scope: { filter: (order, scope) => (scope.includesUser(order?.user) ? order : undefined) },
  },
  "order-refusals": {
    answer: listOrderRefusals,
    scope: { whole: "Its order is found with a scoped query." },
  },
  "order-offer": {
    answer: findOrderOffer,
    scope: { whole: "It names nobody, and its order is found with a scoped query." },
  },
};

function findOrderOffer(
  state: StateReader,
  query: QueryOf<PrintRoomQueries, "order-offer">,
): Offer | undefined {
  const order = state.get(keys.order(query.order));
  const user = order?.state === "quoted" ? state.get(keys.user(order.user)) : undefined;
  const priced = order && user && priceOrder(state, order, user, query.purse);
  return isRefusal(priced) ? undefined : priced?.quote.offered;
}

function listOrderRefusals(
  state: StateReader,
  query: QueryOf<PrintRoomQueries, "order-refusals">,
): OrderRefusal[] {
  const order = state.get(keys.order(query.order));
  const user = order?.state === "quoted" ? state.get(keys.user(order.user)) : undefined;
  if (!user || order?.price === undefined) return [];
  const accepted = {
    name: "answer-order",
    by: actorOfUser("user", user),
    user: user.id,
    order: order.id,
    price: order.price,
    recalled: true,
  } as const;
  const rehearsal = new Rehearsal(state, "verdict");
  return listOwnPurses(state, user).flatMap((purse) => {
    const passed: PassedRefusals = [];
    const last = rehearsal.tryCommand((view) => answerOrder({ ...accepted, purse }, view, passed));
    // A price that a cut has raised is a question, which the portal asks after the press.
    const obstacles = [...passed, ...(last ? [last] : [])].filter(
      ({ refused }) => refused !== "price-changed",
    );
    const [refusal] = obstacles;
    if (!refusal) return [];
    return {
      purse,
      refusal,
      obstacles,
      ...(missingCreditOf(refusal) ? { placesToPay: listPlacesToPay(state) } : {}),
    };
  });
}
