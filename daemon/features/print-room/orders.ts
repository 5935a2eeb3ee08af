// Lists, finds and places the print room's orders.
import type { Core } from "../../core.ts";
import type { Actor } from "../../domain/access/actor.ts";
import type { OrderId } from "../../domain/ids.ts";
import { isOpenOrder, type PrintRoomOrder } from "../../domain/jobs/print-room-order.ts";
import { notFound, type Refusal } from "../../domain/refusal.ts";
import type { User } from "../../domain/people/user.ts";
import type { Call } from "../../http/handler.ts";
import { uuidv7 } from "../../runtime/random.ts";
import type { Language } from "../../words/index.ts";
import { findLiveJob, unknownJob } from "../jobs/index.ts";
import type { routes } from "./routes.ts";
import { toRefusalView } from "./views.ts";

/** Lists the orders, the open ones first. */
export const listOrders = ({ accounting }: Core): PrintRoomOrder[] =>
  accounting.query({ name: "orders" }).toSorted((a, b) => Number(isOpenOrder(b)) - Number(isOpenOrder(a)));

/** Finds an order. An order of a user whom the operator may not see is reported as unknown. */
export function findOrder({ accounting }: Core, id: OrderId): PrintRoomOrder | Refusal {
  const order = accounting.query({ name: "orders" }).find((each) => each.id === id);
  return order && accounting.query({ name: "user", id: order.user }) ? order : notFound("order", id);
}

type OrderRequest = Call<(typeof routes)["POST /api/v1/me/orders"]>["body"];

/** Places an order for one of the user's own jobs. */
export async function placeOrder(
  core: Core,
  me: User,
  { job: ref, ...details }: OrderRequest,
  by: Actor,
): Promise<PrintRoomOrder | Refusal> {
  const job = findLiveJob(core, ref);
  if (job?.sender.user !== me.id) return unknownJob(ref);
  const order = uuidv7(core.clock.now(), core.random) as OrderId;
  return core.accounting.execute({ name: "place-order", by, user: me.id, order, job: job.id, wish: details });
}

/** Says why an order of one of the user's own jobs would be refused. Stores nothing. */
export function tryOrder(
  core: Core,
  me: User,
  { job: ref, copies }: Pick<OrderRequest, "job" | "copies">,
  language: Language,
) {
  const job = findLiveJob(core, ref);
  if (job?.sender.user !== me.id) return unknownJob(ref);
  const refusal = core.accounting.query({ name: "try-order", user: me.id, job: job.id, copies });
  return refusal ? { refusal: toRefusalView(core, refusal, language) } : {};
}
