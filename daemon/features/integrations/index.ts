// Integrations with other programs: API keys and webhooks; and the rule for approvals.
import type { StartupCore } from "#core.ts";
import type { IntegrationsService } from "./service.ts";
import { WebhookDeliveries } from "./webhooks/deliveries.ts";
import { createWebhookClient, findReceiverProblem } from "./webhooks/signed-request.ts";

export { handlers } from "./handlers.ts";
export type { IntegrationsService } from "./service.ts";

export function start(core: StartupCore): IntegrationsService {
  const service: IntegrationsService = {
    postWebhook: createWebhookClient(core),
    refusesReceiver: (url) => findReceiverProblem(core.guard, url),
  };
  if (core.role !== "observer")
    core.shutdown.add("webhooks", new WebhookDeliveries({ ...core, ...service }).start().stop);
  return service;
}
