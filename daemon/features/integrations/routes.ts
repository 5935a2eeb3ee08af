// All routes of integrations.
import { apiKeyRoutes } from "./routes/api-keys.ts";
import { approvalRoutes } from "./routes/approvals.ts";
import { webhookRoutes } from "./routes/webhooks.ts";

export const routes = {
  ...apiKeyRoutes,
  ...approvalRoutes,
  ...webhookRoutes,
};
