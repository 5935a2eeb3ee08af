// Handlers for a budget's members and what they spent.

import type { Handlers } from "../../../http/handler.ts";
import { listHeadedBudgets, setMember, showBudgetUse } from "../budget-members.ts";
import type { budgetMemberRoutes } from "../routes/budget-members.ts";
import { finishInTurns } from "../../../runtime/event-loop.ts";

export const budgetMemberHandlers: Handlers<typeof budgetMemberRoutes> = {
  "GET /api/v1/budgets/{kind}/{name}/use": (core, { params, query }) =>
    showBudgetUse(core, { ...params, ...query }),

  "PUT /api/v1/budgets/{kind}/{name}/members/{login}": (core, { params, by }) =>
    setMember(core, params, { by, isMember: true }),

  "DELETE /api/v1/budgets/{kind}/{name}/members/{login}": (core, { params, by }) =>
    setMember(core, params, { by, isMember: false }),

  "GET /api/v1/me/budgets": async (core, { me }) => ({
    budgets: await finishInTurns(listHeadedBudgets(core, me.id)),
  }),

  "GET /api/v1/me/budgets/{kind}/{name}/use": (core, { params, query, me }) =>
    showBudgetUse(core, { ...params, ...query }, me.id),

  "PUT /api/v1/me/budgets/{kind}/{name}/members/{login}": (core, { params, by, me }) =>
    setMember(core, params, { by, user: me.id, isMember: true }),

  "DELETE /api/v1/me/budgets/{kind}/{name}/members/{login}": (core, { params, by, me }) =>
    setMember(core, params, { by, user: me.id, isMember: false }),
};
