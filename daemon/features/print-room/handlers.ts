// Orders of the print room.
import { defined } from "../../domain/defined.ts";
import type { OrderId } from "../../domain/ids.ts";
import { isOpenOrder, noPrintRoom, type PrintRoomOrder } from "../../domain/order.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { uuidv7 } from "../../runtime/random.ts";
import type { MyOrderView, routes } from "./routes.ts";
import type { Handlers } from "../../http/handler.ts";
import { liveJob, unknownJob } from "../jobs/index.ts";
import type { Core } from "../../core.ts";
import { myView, orderView, roomView } from "./views.ts";

export const handlers: Handlers<typeof routes> = {
  "GET /api/v1/print-room": ({ accounting }) => roomView(accounting.query({ name: "print-room" })),

  "PUT /api/v1/print-room": async ({ accounting }, { body: { version, ...room }, by }) => {
    const set = await accounting.execute({ name: "set-print-room", by, room, ...defined({ version }) });
    return isRefusal(set) ? set : roomView(set);
  },

  "GET /api/v1/orders": (deps) => ({
    orders: deps.accounting
      .query({ name: "orders" })
      .flatMap((order) => orderView(deps, order) ?? [])
      .sort((a, b) => Number(isOpenOrder(b)) - Number(isOpenOrder(a))),
  }),

  "PUT /api/v1/orders/{order}/quote": (deps, { params, body, by }) =>
    withOrder(deps, params.order, ({ user }) =>
      deps.accounting.execute({ name: "quote-order", by, user, order: params.order, ...body }),
    ),

  "PUT /api/v1/orders/{order}/state": (deps, { params, body, by }) =>
    withOrder(deps, params.order, ({ user }) =>
      deps.accounting.execute({ name: "finish-order", by, user, order: params.order, ...body }),
    ),

  "GET /api/v1/me/orders": ({ accounting }, { me }) => {
    const { open, papers, bindings } = accounting.query({ name: "print-room" }) ?? noPrintRoom;
    return {
      orders: accounting.query({ name: "orders", user: me.id }).map(myView),
      room: { open, papers: papers.map(({ name }) => name), bindings: bindings.map(({ name }) => name) },
    };
  },

  "POST /api/v1/me/orders": async (deps, { me, body: { job: ref, ...wish }, by }) => {
    const job = liveJob(deps, ref);
    if (job?.sender.user !== me.id) return unknownJob(ref);
    const order = uuidv7(deps.clock.now(), deps.random) as OrderId;
    const placed = await deps.accounting.execute({
      name: "place-order",
      by,
      user: me.id,
      order,
      job: job.id,
      wish,
    });
    return isRefusal(placed) ? placed : myView(placed);
  },

  "PUT /api/v1/me/orders/{order}": async ({ accounting }, { me, params, body, by }) => {
    const answered = await accounting.execute({
      name: "answer-order",
      by,
      user: me.id,
      order: params.order,
      ...body,
    });
    return isRefusal(answered) ? answered : myView(answered);
  },
};

/** Orders of people whom the operator may not see do not exist. */
async function withOrder(
  deps: Core,
  id: OrderId,
  act: (order: PrintRoomOrder) => Promise<PrintRoomOrder | Refusal>,
): Promise<MyOrderView | Refusal> {
  const order = deps.accounting.query({ name: "orders" }).find((each) => each.id === id);
  if (!order || !deps.accounting.query({ name: "user", id: order.user }))
    return refuse("no-such-thing", { kind: "order", name: id });
  const after = await act(order);
  return isRefusal(after) ? after : myView(after);
}
