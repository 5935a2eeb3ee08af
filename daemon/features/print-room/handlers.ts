// Handlers for the print room's settings and orders.

import type { Core } from "#core.ts";
import { actorOfUser } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { OrderId, PrinterName } from "#domain/ids.ts";
import { noPrintRoom, type PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import { afterRequest, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { findLiveJob } from "#features/jobs/index.ts";
import type { Handlers } from "#http/handler.ts";
import { rehearse } from "#http/previews.ts";
import { requestApproval } from "#printing/jobs/approval-request.ts";
import { flatMapInTurns } from "#runtime/event-loop.ts";
import { printRoomFields } from "#state/fields/establishment.ts";
import { namesNewField } from "#state/fields/field-facts.ts";
import { sendOrderFile, sendOrderPicture } from "./order-files.ts";
import { findOrder, listOrders, type PrintRoomContext, placeOrder } from "./orders.ts";
import type { MyOrderView, routes } from "./routes.ts";
import {
  buildLiveOrderView,
  estimateOrder,
  listMyOrders,
  toMyOrderView,
  toRefusalView,
  toRoomView,
  withOwnersTitle,
} from "./views.ts";

export const handlers: Handlers<typeof routes, PrintRoomContext> = {
  "GET /api/v1/print-room": ({ accounting }) => toRoomView(accounting.query({ name: "print-room" })),

  "PUT /api/v1/print-room": async ({ accounting }, { body: { version, ...room }, by }) => {
    if (namesNewField(printRoomFields, room) && !accounting.query({ name: "every-box-updated" }))
      return refuse("upgrade-under-way");
    const set = await accounting.execute({ name: "set-print-room", by, room, ...defined({ version }) });
    return isRefusal(set) ? set : toRoomView(set);
  },

  "GET /api/v1/orders": async (core, { language, me }) => ({
    orders: await flatMapInTurns(
      listOrders(core),
      (order) => buildLiveOrderView(core, order, language, me) ?? [],
    ),
  }),

  "GET /api/v1/orders/{order}/picture": (core, call) =>
    sendOrderPicture(core, call, { page: call.query.page, isLarge: call.query.size === "large" }),

  "GET /api/v1/orders/{order}/file": sendOrderFile,

  // The print room fetches other people's files in the console, where its network and second factor are checked.
  "GET /api/v1/me/orders/{order}/file": (core, call) =>
    core.accounting.query({ name: "order", order: call.params.order })?.user === call.me.id
      ? sendOrderFile(core, call)
      : notFound("order", call.params.order),

  "PUT /api/v1/orders/{order}/quote": (core, { params, body, by }) =>
    withOrder(core, params.order, ({ user }) =>
      core.accounting.execute({ name: "quote-order", by, user, order: params.order, ...body }),
    ),

  "PUT /api/v1/orders/{order}/state": (core, { params, body, by }) =>
    withOrder(core, params.order, ({ user }) =>
      core.accounting.execute({ name: "finish-order", by, user, order: params.order, ...body }),
    ),

  "GET /api/v1/me/orders": (core, { me, language }) => {
    const { open, papers, bindings, place, hours } =
      core.accounting.query({ name: "print-room" }) ?? noPrintRoom;
    return {
      orders: listMyOrders(core, me.id, language),
      room: {
        open,
        papers: papers.map(({ name }) => name),
        bindings: bindings.map(({ name }) => name),
        ...defined({ place, hours }),
      },
    };
  },

  "GET /api/v1/me/order-trial": async (core, { me, query, language }) => {
    const rehearsal = rehearse(core);
    const tried = await placeOrder(rehearsal, me, query, actorOfUser("user", me));
    if (!isRefusal(tried)) return defined({ estimate: estimateOrder(rehearsal, tried, language)?.total });
    return tried.refused === "no-such-thing" ? tried : { refusal: toRefusalView(core, tried, language) };
  },

  "POST /api/v1/me/orders": async (core, { me, body, by }) => {
    const placed = await placeOrder(core, me, body, by);
    if (!isRefusal(placed)) return toMyOrderView(withOwnersTitle(core, placed));
    const job = placed.refused === "rule-approval-needed" && findLiveJob(core, body.job);
    if (!job) return placed;
    const print = {
      printer: placed.with?.printer as PrinterName,
      ticket: { ...job.ticket, copies: body.copies },
    };
    return (await requestApproval(core.accounting, { job: job.id, ...print, by })) ?? afterRequest(placed);
  },

  "PUT /api/v1/me/orders/{order}": async (core, { me, params, body, by }) => {
    const answered = await core.accounting.execute({
      name: "answer-order",
      by,
      user: me.id,
      order: params.order,
      ...body,
    });
    return isRefusal(answered) ? answered : toMyOrderView(withOwnersTitle(core, answered));
  },
};

/** Runs `act` on an order, and presents the result. */
async function withOrder(
  core: Core,
  id: OrderId,
  act: (order: PrintRoomOrder) => Promise<PrintRoomOrder | Refusal>,
): Promise<MyOrderView | Refusal> {
  const order = findOrder(core, id);
  if (isRefusal(order)) return order;
  const after = await act(order);
  return isRefusal(after) ? after : toMyOrderView(after);
}
