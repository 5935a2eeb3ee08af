// The dependencies that the API key, webhook and approval handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { PostWebhook } from "./webhooks/signed-request.ts";

export interface IntegrationsService {
  readonly postWebhook: PostWebhook;
  /** Tells why an address cannot receive webhooks, as far as is known without a DNS lookup. */
  readonly refusesReceiver: (url: string) => "own-address" | "no-receiver" | undefined;
}

export type IntegrationsContext = Core & IntegrationsService;
