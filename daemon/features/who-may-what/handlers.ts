// All handlers of limits.

import type { Handlers } from "../../http/handler.ts";
import { budgetMemberHandlers } from "./handlers/budget-members.ts";
import { budgetHandlers } from "./handlers/budgets.ts";
import { overviewHandlers } from "./handlers/overview.ts";
import { payerHandlers } from "./handlers/payers.ts";
import { printApprovalHandlers } from "./handlers/print-approvals.ts";
import { quotaHandlers } from "./handlers/quotas.ts";
import { rightHandlers } from "./handlers/rights.ts";
import { ruleHandlers } from "./handlers/rules.ts";
import { trialHandlers } from "./handlers/trial.ts";
import type { routes } from "./routes.ts";
import type { LimitsContext } from "./service.ts";

export const handlers: Handlers<typeof routes, LimitsContext> = {
  ...budgetHandlers,
  ...overviewHandlers,
  ...budgetMemberHandlers,
  ...payerHandlers,
  ...printApprovalHandlers,
  ...quotaHandlers,
  ...rightHandlers,
  ...ruleHandlers,
  ...trialHandlers,
};
