// Webhooks: set up, listed, tried and removed.
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Webhook } from "../../../domain/webhook.ts";
import { uuidv7 } from "../../../runtime/random.ts";
import { newWebhookSecret } from "../webhooks/client.ts";
import { isTaken } from "../webhooks/deliveries.ts";
import type { webhookRoutes, WebhookView } from "../routes/webhooks.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { IntegrationsContext } from "../service.ts";
import { eventAgain, trialOf } from "../webhooks/manual-events.ts";

const secretBytes = 32;

export const webhookHandlers: Handlers<typeof webhookRoutes, IntegrationsContext> = {
  "GET /api/v1/webhooks": ({ accounting }) => ({
    webhooks: accounting.query({ name: "webhooks" }).map(viewOf),
  }),

  "POST /api/v1/webhooks": async (deps, { body, by }) => {
    const { accounting, secrets, clock, random, books } = deps;
    const why = deps.refusesReceiver(body.url);
    if (why !== undefined) return refuse("bad-input", { field: "address", detail: why });
    const secret = newWebhookSecret(random.bytes(secretBytes));
    const hook = {
      id: uuidv7(clock.now(), random),
      ...body,
      secret: secrets.seal(secret),
      upTo: books.rowCount,
    };
    const made = await accounting.execute({ name: "set-webhook", by, hook });
    return isRefusal(made) ? made : { ...viewOf(made), secret };
  },

  "DELETE /api/v1/webhooks/{hook}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "remove-webhook", by, hook: params.hook }),

  "POST /api/v1/webhooks/{hook}/send": async (deps, { params, body }) => {
    const hook = deps.accounting.query({ name: "webhooks" }).find(({ id }) => id === params.hook);
    if (!hook) return refuse("no-such-thing", { kind: "webhook", name: params.hook });
    const event = body.delivery === undefined ? trialOf(deps) : eventAgain(deps, hook, body.delivery);
    if (isRefusal(event)) return event;
    const answer = await deps.postWebhook(hook.url, deps.secrets.unseal(hook.secret) ?? "", event);
    return { taken: isTaken(answer), ...answer };
  },
};

const viewOf = ({ id, url, topics, createdAt, failure, last = [] }: Webhook): WebhookView => ({
  id,
  url,
  topics: [...topics],
  createdAt,
  ...defined({ failure }),
  last: last.map(({ row: _row, ...delivery }) => delivery),
});
