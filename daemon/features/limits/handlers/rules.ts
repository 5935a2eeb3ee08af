// Print rules, and their trial on past jobs.
import { tryRule } from "../rule-trial.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { rulesView } from "../views.ts";
import type { ruleRoutes } from "../routes/rules.ts";

export const ruleHandlers: Handlers<typeof ruleRoutes> = {
  "GET /api/v1/rules": (deps) => ({
    now: rulesView(deps.accounting.query({ name: "rules" })),
    before: deps.accounting.query({ name: "former-rules" }).map(rulesView),
  }),

  "POST /api/v1/rules/trial": (deps, { body }) => tryRule(deps, body.rule),

  "PUT /api/v1/rules": async (deps, { body, by }) => {
    const outcome = await deps.accounting.execute({ name: "set-rules", by, zone: deps.zone, ...body });
    return isRefusal(outcome) ? outcome : rulesView(outcome);
  },
};
