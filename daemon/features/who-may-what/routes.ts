// All routes of limits.
import { budgetMemberRoutes } from "./routes/budget-members.ts";
import { budgetRoutes } from "./routes/budgets.ts";
import { overviewRoutes } from "./routes/overview.ts";
import { payerRoutes } from "./routes/payers.ts";
import { printApprovalRoutes } from "./routes/print-approvals.ts";
import { quotaRoutes } from "./routes/quotas.ts";
import { rightRoutes } from "./routes/rights.ts";
import { ruleRoutes } from "./routes/rules.ts";
import { trialRoutes } from "./routes/trial.ts";

export const routes = {
  ...budgetRoutes,
  ...overviewRoutes,
  ...budgetMemberRoutes,
  ...payerRoutes,
  ...printApprovalRoutes,
  ...quotaRoutes,
  ...rightRoutes,
  ...ruleRoutes,
  ...trialRoutes,
};
