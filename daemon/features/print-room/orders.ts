// Lists, finds and places the print room's orders.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { OrderId } from "#domain/ids.ts";
import { isOpenOrder, type PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import type { User } from "#domain/people/user.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { findLiveJob, type JobsService, unknownJob } from "#features/jobs/index.ts";
import type { Call } from "#http/handler.ts";
import { uuidv7 } from "#runtime/random.ts";
import type { routes } from "./routes.ts";

/** Lists the orders, the open ones first. */
export const listOrders = ({ accounting }: Core): PrintRoomOrder[] =>
  accounting.query({ name: "orders" }).toSorted((a, b) => Number(isOpenOrder(b)) - Number(isOpenOrder(a)));

/** Finds an order. An order of a user whom the operator may not see is reported as unknown. */
export function findOrder({ accounting }: Core, id: OrderId): PrintRoomOrder | Refusal {
  const order = accounting.query({ name: "order", order: id });
  return order && accounting.query({ name: "user", id: order.user }) ? order : notFound("order", id);
}

type OrderRequest = Call<(typeof routes)["POST /api/v1/me/orders"]>["body"];

export type PrintRoomContext = Core & JobsService;

/** Places an order for one of the user's own jobs. */
export async function placeOrder(
  context: PrintRoomContext,
  me: User,
  { job: ref, ...wish }: OrderRequest,
  by: Actor,
): Promise<PrintRoomOrder | Refusal> {
  const { accounting, locks, clock, random } = context;
  const job = findLiveJob(context, ref);
  if (job?.sender.user !== me.id) return unknownJob(ref);
  if (context.isDocumentLost?.(job)) return refuse("document-lost");
  if (locks.of(job)) return refuse("job-password-wait");
  const order = uuidv7(clock.now(), random) as OrderId;
  return accounting.execute({ name: "place-order", by, user: me.id, order, job: job.id, wish });
}
