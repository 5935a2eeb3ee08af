// Handlers for the budgets of departments and activities.

import type { Handlers } from "../../../http/handler.ts";
import { listBudgets } from "../budget-list.ts";
import { allocate, convertQuota, saveBudget, showBudget } from "../budget-setup.ts";
import type { budgetRoutes } from "../routes/budgets.ts";
import { finishInTurns } from "../../../runtime/event-loop.ts";

export const budgetHandlers: Handlers<typeof budgetRoutes> = {
  "GET /api/v1/budgets": (core, { me, query }) => finishInTurns(listBudgets(core, me, query)),

  "GET /api/v1/budgets/{kind}/{name}": (core, { params }) => showBudget(core, params),

  "PATCH /api/v1/budgets/{kind}/{name}": (core, { params, body, by }) => saveBudget(core, params, body, by),

  "DELETE /api/v1/budgets/{kind}/{name}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "remove-budget", by, owner: params }),

  "POST /api/v1/budgets/{kind}/{name}/from-quota": (core, { params, by, id }) =>
    convertQuota(core, params, { id, by }),

  "POST /api/v1/budgets/{kind}/{name}/allocations": (core, { params, body, by, id }) =>
    allocate(core, params, { id, by, ...body }),
};
