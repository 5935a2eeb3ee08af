// Handlers for quotas, and for the activities (projects or cost centres) to which a user may charge jobs.

import type { QuotaOwner } from "../../../domain/limits/quota.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { removeQuota, saveQuota } from "../limit-setup.ts";
import { withOwner } from "../quota-owner-lookup.ts";
import type { quotaRoutes } from "../routes/quotas.ts";
import type { LimitsContext } from "../service.ts";
import { flagCutOffBoxes, toQuotaLineViews, toQuotaView } from "../views.ts";
import { mapInTurns } from "../../../runtime/event-loop.ts";

export const quotaHandlers: Handlers<typeof quotaRoutes, LimitsContext> = {
  "GET /api/v1/quotas": async (context) => ({
    quotas: await mapInTurns(context.accounting.query({ name: "quotas" }), (quota) =>
      toQuotaView(context, quota),
    ),
  }),

  "GET /api/v1/quotas/{kind}/{name}": (context, { params, language }) =>
    withOwner(context, params, async (owner) => {
      const lines = toQuotaLineViews(context, context.accounting.query({ name: "quota-lines", owner }));
      return {
        lines: lines.some(({ aside }) => aside.length > 0)
          ? await flagCutOffBoxes(context, lines, language)
          : lines,
      };
    }),

  "PUT /api/v1/quotas/{kind}/{name}": (context, { params, body, by }) =>
    withOwner(context, params, async (owner) => {
      const outcome = await saveQuota(context, owner, body, by);
      return isRefusal(outcome) ? outcome : toQuotaView(context, outcome);
    }),

  "DELETE /api/v1/quotas/{kind}/{name}": (context, { params, by }) =>
    withOwner(context, params, async (owner) => {
      const outcome = await removeQuota(context, owner, by);
      return isRefusal(outcome) ? outcome : { done: true };
    }),

  "POST /api/v1/quotas/{kind}/{name}/reset": (context, { params, by }) =>
    withOwner(context, params, (owner) => context.accounting.execute({ name: "reset-quota", by, owner })),

  "GET /api/v1/me/quotas": (context, { me, query }) => {
    const owner: QuotaOwner = { kind: "user", name: me.id };
    return {
      lines: toQuotaLineViews(context, context.accounting.query({ name: "quota-lines", owner, ...query })),
    };
  },

  "GET /api/v1/me/activities": (context, { me, query }) => {
    const { activities, total } = context.accounting.query({ name: "activities-of", user: me.id, ...query });
    return { activities: [...activities], total };
  },
};
