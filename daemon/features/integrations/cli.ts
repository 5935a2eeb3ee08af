// All commands of integrations.
export { apiKeyCommand } from "./cli/api-keys.ts";
export { approvalCommand } from "./cli/approvals.ts";
export { webhookCommand } from "./cli/webhooks.ts";
