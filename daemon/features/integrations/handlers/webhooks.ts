// Handlers that create, list, test and remove webhooks.
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Webhook } from "../../../domain/reports/webhook.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { WebhookView, webhookRoutes } from "../routes/webhooks.ts";
import type { IntegrationsContext } from "../service.ts";
import { createWebhook, sendWebhookNow } from "../webhooks/setup.ts";
import { stripUrlCredentials } from "../../../runtime/log.ts";

export const webhookHandlers: Handlers<typeof webhookRoutes, IntegrationsContext> = {
  "GET /api/v1/webhooks": ({ accounting }) => ({
    webhooks: accounting.query({ name: "webhooks" }).map(toWebhookView),
  }),

  "POST /api/v1/webhooks": async (context, { body, by }) => {
    const created = await createWebhook(context, body, by);
    return isRefusal(created) ? created : { ...toWebhookView(created.hook), secret: created.secret };
  },

  "DELETE /api/v1/webhooks/{hook}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "remove-webhook", by, hook: params.hook }),

  "POST /api/v1/webhooks/{hook}/send": (context, { params, body }) =>
    sendWebhookNow(context, params.hook, body.delivery),
};

const toWebhookView = ({ id, url, topics, createdAt, failure, last = [] }: Webhook): WebhookView => ({
  id,
  url: stripUrlCredentials(url),
  topics: [...topics],
  createdAt,
  ...defined({ failure }),
  last: last.map(({ row: _row, ...delivery }) => delivery),
});
