// All handlers of limits.
import { budgetHandlers } from "./handlers/budgets.ts";
import { limitHandlers } from "./handlers/limits.ts";
import type { routes } from "./routes.ts";
import type { Handlers } from "../../http/handler.ts";
import type { LimitsContext } from "./service.ts";

export const handlers: Handlers<typeof routes, LimitsContext> = {
  ...budgetHandlers,
  ...limitHandlers,
};
