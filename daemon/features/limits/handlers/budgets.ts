// Budgets of departments and activities, for the first page of their managers.
import { listBudgets } from "../budgets.ts";
import type { budgetRoutes } from "../routes/budgets.ts";
import type { Handlers } from "../../../http/handler.ts";

export const budgetHandlers: Handlers<typeof budgetRoutes> = {
  "GET /api/v1/budgets": (deps, { me }) => listBudgets(deps, me),
};
