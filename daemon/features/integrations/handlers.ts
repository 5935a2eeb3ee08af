// All handlers of integrations.

import type { Handlers } from "../../http/handler.ts";
import { apiKeyHandlers } from "./handlers/api-keys.ts";
import { approvalHandlers } from "./handlers/approvals.ts";
import { webhookHandlers } from "./handlers/webhooks.ts";
import type { routes } from "./routes.ts";
import type { IntegrationsContext } from "./service.ts";

export const handlers: Handlers<typeof routes, IntegrationsContext> = {
  ...apiKeyHandlers,
  ...approvalHandlers,
  ...webhookHandlers,
};
