// All commands of quotas, rights and rules.
export { quotaCommands } from "./cli/quotas.ts";
export { rightCommands } from "./cli/rights.ts";
export { ruleCommands } from "./cli/rules.ts";
