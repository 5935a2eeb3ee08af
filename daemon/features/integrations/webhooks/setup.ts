// Creates webhooks, and sends them an event on request.

import { isSecretElsewhere } from "#access/record-secrets.ts";
import type { Actor } from "#domain/access/actor.ts";
import { badInput, isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import type { Webhook } from "#domain/reports/webhook.ts";
import type { Call } from "#http/handler.ts";
import { uuidv7 } from "#runtime/random.ts";
import type { webhookRoutes } from "../routes/webhooks.ts";
import type { IntegrationsContext } from "../service.ts";
import { isDeliveryAccepted, openReceiver } from "./deliveries.ts";
import { encryptCredentials } from "./encrypted-address.ts";
import { buildTestEvent, rebuildEvent } from "./manual-events.ts";
import { newWebhookSecret } from "./signed-request.ts";

const secretBytes = 32;

type WebhookRequest = Call<(typeof webhookRoutes)["POST /api/v1/webhooks"]>["body"];

/**
 * Creates a webhook and returns its secret. It is sent the ledger rows that are booked from now on, and those that
 * waited for a webhook of the same address whose secret is lost.
 */
export async function createWebhook(
  context: IntegrationsContext,
  request: WebhookRequest,
  by: Actor,
): Promise<{ readonly hook: Webhook; readonly secret: string } | Refusal> {
  const { accounting, secrets, clock, random, books } = context;
  const problem = context.refusesReceiver(request.url);
  if (problem !== undefined) return badInput("address", problem);
  const secret = newWebhookSecret(random.bytes(secretBytes));
  const address = encryptCredentials(context, request.url);
  const mute = accounting
    .query({ name: "webhooks" })
    .find(
      (each) =>
        each.url === address.url && !isSecretElsewhere(context, each) && !openReceiver(context, each).secret,
    );
  const hook = {
    id: uuidv7(clock.now(), random),
    ...request,
    ...address,
    secret: secrets.encrypt(secret),
    upTo: mute?.upTo ?? books.rowCount,
  };
  const created = await accounting.execute({ name: "set-webhook", by, hook });
  return isRefusal(created) ? created : { hook: created, secret };
}

/** Sends an earlier delivery again, or a test event if none is named. */
export async function sendWebhookNow(
  context: IntegrationsContext,
  name: string,
  delivery: string | undefined,
) {
  const hook = context.accounting.query({ name: "webhooks" }).find(({ id }) => id === name);
  if (!hook) return notFound("webhook", name);
  const event = delivery === undefined ? buildTestEvent(context) : rebuildEvent(context, hook, delivery);
  if (isRefusal(event)) return event;
  const { url, secret } = openReceiver(context, hook);
  const answer = await context.postWebhook(url, secret, event);
  return { taken: isDeliveryAccepted(answer), ...answer };
}
