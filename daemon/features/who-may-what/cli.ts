// All commands of budgets, payers, quotas, rights, rules and approvals of prints.
export { budgetCommands } from "./cli/budgets.ts";
export { payerCommands } from "./cli/payers.ts";
export { printApprovalCommands } from "./cli/print-approvals.ts";
export { quotaCommands } from "./cli/quotas.ts";
export { rightCommands } from "./cli/rights.ts";
export { ruleCommands } from "./cli/rules.ts";
export { trialCommands } from "./cli/trial.ts";
