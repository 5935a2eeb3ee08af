// Events that an administrator sends by hand: a test, or an earlier delivery once more.
import type { Core } from "../../../core.ts";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Webhook } from "../../../domain/webhook.ts";
import { uuidv7 } from "../../../runtime/random.ts";
import { eventId } from "./deliveries.ts";
import { bodyOf, eventOf } from "./events.ts";

export const trialOf = ({ clock, random }: Core) => ({
  id: uuidv7(clock.now(), random),
  body: bodyOf({ type: "test", at: clock.now(), data: {} }),
});

/** The same event with its former id. */
export function eventAgain(
  { books }: Core,
  { id: hook, last = [] }: Webhook,
  id: string,
): { readonly id: string; readonly body: string } | Refusal {
  const delivery = last.find((each) => each.id === id);
  const [row] = delivery ? books.rowsAfter(delivery.row - 1) : [];
  // After a restore another row may have this place.
  const event = row && eventId(hook, row.id) === id ? eventOf(row) : undefined;
  return event ? { id, body: bodyOf(event) } : refuse("no-such-thing", { kind: "delivery", name: id });
}
