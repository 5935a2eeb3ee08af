// Events that an administrator sends by hand: a test, or an earlier delivery once more.
import type { Core } from "#core.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import type { Webhook } from "#domain/reports/webhook.ts";
import { uuidv7 } from "#runtime/random.ts";
import { webhookEventId } from "./deliveries.ts";
import { formatWebhookBody, toWebhookEvent } from "./events.ts";

export const buildTestEvent = ({ clock, random }: Core) => ({
  id: uuidv7(clock.now(), random),
  body: formatWebhookBody({ type: "test", at: clock.now(), data: {} }),
});

/** Rebuilds the event of an earlier delivery, with the same id, so that it can be resent. */
export function rebuildEvent(
  { books }: Core,
  { id: hook, last = [] }: Webhook,
  id: string,
): { readonly id: string; readonly body: string } | Refusal {
  const delivery = last.find((each) => each.id === id);
  const [row] = delivery ? books.rowsAfter(delivery.row - 1) : [];
  // Check that the ledger row still belongs to this webhook event id. After a backup is restored, a different
  // ledger row can have the same sequence number.
  const event = row && webhookEventId(hook, row.id) === id ? toWebhookEvent(row) : undefined;
  return event ? { id, body: formatWebhookBody(event) } : notFound("delivery", id);
}
