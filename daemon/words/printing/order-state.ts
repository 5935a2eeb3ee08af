// Names the state of a print room order for its operators.
import type { OrderState } from "#domain/jobs/print-room-order.ts";

interface ListedOrder {
  readonly state: OrderState;
  readonly stopped?: boolean;
  readonly printing?: boolean;
  readonly unfinished?: boolean;
  /** What was printed before a stop. */
  readonly part?: object;
}

export function orderStateKeyOf({
  state,
  stopped,
  printing,
  unfinished,
  part,
}: ListedOrder): `order.state.${OrderState | "stopped" | "unfinished" | "rest-canceled"}` | "job.printing" {
  if (printing) return "job.printing";
  if (stopped) return "order.state.stopped";
  if (unfinished) return "order.state.unfinished";
  return part && (state === "refused" || state === "canceled")
    ? "order.state.rest-canceled"
    : `order.state.${state}`;
}
