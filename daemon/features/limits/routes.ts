// All routes of limits.
import { budgetRoutes } from "./routes/budgets.ts";
import { limitRoutes } from "./routes/limits.ts";

export const routes = {
  ...budgetRoutes,
  ...limitRoutes,
};
