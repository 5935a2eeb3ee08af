// Handler for the department and activity budgets shown on a manager's home page.

import type { Handlers } from "../../../http/handler.ts";
import { listBudgets } from "../budget-list.ts";
import type { budgetRoutes } from "../routes/budgets.ts";

export const budgetHandlers: Handlers<typeof budgetRoutes> = {
  "GET /api/v1/budgets": (core, { me }) => listBudgets(core, me),
};
