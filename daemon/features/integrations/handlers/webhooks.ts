// Handlers that create, list, test and remove webhooks.
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Webhook } from "../../../domain/webhook.ts";
import type { Handlers } from "../../../http/handler.ts";
import { uuidv7 } from "../../../runtime/random.ts";
import type { WebhookView, webhookRoutes } from "../routes/webhooks.ts";
import type { IntegrationsContext } from "../service.ts";
import { isDeliveryAccepted } from "../webhooks/deliveries.ts";
import { buildTestEvent, rebuildEvent } from "../webhooks/manual-events.ts";
import { newWebhookSecret } from "../webhooks/signed-request.ts";

const secretBytes = 32;

export const webhookHandlers: Handlers<typeof webhookRoutes, IntegrationsContext> = {
  "GET /api/v1/webhooks": ({ accounting }) => ({
    webhooks: accounting.query({ name: "webhooks" }).map(toWebhookView),
  }),

  "POST /api/v1/webhooks": async (context, { body, by }) => {
    const { accounting, secrets, clock, random, books } = context;
    const problem = context.refusesReceiver(body.url);
    if (problem !== undefined) return refuse("bad-input", { field: "address", detail: problem });
    const secret = newWebhookSecret(random.bytes(secretBytes));
    const hook = {
      id: uuidv7(clock.now(), random),
      ...body,
      secret: secrets.seal(secret),
      upTo: books.rowCount,
    };
    const created = await accounting.execute({ name: "set-webhook", by, hook });
    return isRefusal(created) ? created : { ...toWebhookView(created), secret };
  },

  "DELETE /api/v1/webhooks/{hook}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "remove-webhook", by, hook: params.hook }),

  "POST /api/v1/webhooks/{hook}/send": async (context, { params, body }) => {
    const hook = context.accounting.query({ name: "webhooks" }).find(({ id }) => id === params.hook);
    if (!hook) return refuse("no-such-thing", { kind: "webhook", name: params.hook });
    const event =
      body.delivery === undefined ? buildTestEvent(context) : rebuildEvent(context, hook, body.delivery);
    if (isRefusal(event)) return event;
    const answer = await context.postWebhook(hook.url, context.secrets.unseal(hook.secret) ?? "", event);
    return { taken: isDeliveryAccepted(answer), ...answer };
  },
};

const toWebhookView = ({ id, url, topics, createdAt, failure, last = [] }: Webhook): WebhookView => ({
  id,
  url,
  topics: [...topics],
  createdAt,
  ...defined({ failure }),
  last: last.map(({ row: _row, ...delivery }) => delivery),
});
