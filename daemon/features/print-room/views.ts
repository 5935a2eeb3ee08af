// Presents the print room and its orders.
import { isHeld } from "../../domain/job.ts";
import { estimateOf, isOpenOrder, noPrintRoom, type PrintRoomOrder } from "../../domain/order.ts";
import { isRefusal } from "../../domain/refusal.ts";
import type { MyOrderView, OrderView } from "./routes.ts";
import type { Core } from "../../core.ts";

export const roomView = ({ open, papers, bindings, version = 0 } = noPrintRoom) => ({
  open,
  version,
  papers: [...papers],
  bindings: [...bindings],
});

export const myView = ({
  user: _user,
  attribution: _attribution,
  pages: _pages,
  quotas: _quotas,
  ...order
}: PrintRoomOrder): MyOrderView => order;

export function orderView({ accounting }: Core, order: PrintRoomOrder): OrderView | undefined {
  const user = accounting.query({ name: "user", id: order.user });
  if (!user) return undefined;
  const job = isOpenOrder(order) ? accounting.query({ name: "job", id: order.job }) : undefined;
  const quote = job && accounting.query({ name: "quote", job: job.id });
  const known = quote && !isRefusal(quote) ? quote : undefined;
  const able = (job && isHeld(job) && accounting.query({ name: "queue", queue: job.queue })?.printers) || [];
  const room = accounting.query({ name: "print-room" }) ?? noPrintRoom;
  return {
    ...myView(order),
    login: user.login,
    name: user.name,
    ...(known ? { estimate: estimateOf(known, order, room), impressions: known.impressions } : {}),
    printers: able.filter(
      (printer) => !isRefusal(accounting.query({ name: "quote", job: order.job, printer })),
    ),
  };
}
