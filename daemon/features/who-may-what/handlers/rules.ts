// Print rules, and their simulation on past jobs.

import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { ruleRoutes } from "../routes/rules.ts";
import { tryRule } from "../rule-trial.ts";
import { toRulesView } from "../views.ts";

export const ruleHandlers: Handlers<typeof ruleRoutes> = {
  "GET /api/v1/rules": (core) => ({
    now: toRulesView(core, core.accounting.query({ name: "rules" })),
    before: core.accounting.query({ name: "former-rules" }).map((book) => toRulesView(core, book)),
  }),

  "POST /api/v1/rules/trial": (core, { body }) => tryRule(core, body.rule),

  "PUT /api/v1/rules": async (core, { body, by }) => {
    const outcome = await core.accounting.execute({ name: "set-rules", by, zone: core.zone, ...body });
    return isRefusal(outcome) ? outcome : toRulesView(core, outcome);
  },
};
