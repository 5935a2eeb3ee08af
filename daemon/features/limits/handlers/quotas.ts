// Quotas, and the activities that a user may charge.
import { defined } from "../../../domain/defined.ts";
import type { QuotaOwner } from "../../../domain/quota.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { quotaRoutes } from "../routes/quotas.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { LimitsContext } from "../service.ts";
import { withOwner, zoneOf } from "../quotas.ts";
import { linesOf, quotaView, withSilentBoxes } from "../views.ts";

export const quotaHandlers: Handlers<typeof quotaRoutes, LimitsContext> = {
  "GET /api/v1/quotas": (deps) => ({
    quotas: deps.accounting.query({ name: "quotas" }).map((quota) => quotaView(deps, quota)),
  }),

  "GET /api/v1/quotas/{kind}/{name}": (deps, { params, language }) =>
    withOwner(deps, params, async (owner) => {
      const lines = linesOf(deps, deps.accounting.query({ name: "quota-lines", owner }));
      return {
        lines: lines.some(({ aside }) => aside.length > 0)
          ? await withSilentBoxes(deps, lines, language)
          : lines,
      };
    }),

  "PUT /api/v1/quotas/{kind}/{name}": (deps, { params, body, by }) =>
    withOwner(deps, params, async (owner) => {
      const { version, sheets, now, span, ...limits } = body;
      const quota = {
        owner,
        limits,
        span,
        zone: zoneOf(deps, owner),
        ...(sheets ? { sheets } : {}),
        ...(now ? { now } : {}),
      };
      const outcome = await deps.accounting.execute({
        name: "set-quota",
        by,
        quota,
        ...defined({ version }),
      });
      return isRefusal(outcome) ? outcome : quotaView(deps, outcome);
    }),

  "DELETE /api/v1/quotas/{kind}/{name}": (deps, { params, by }) =>
    withOwner(deps, params, async (owner) => {
      const outcome = await deps.accounting.execute({
        name: "set-quota",
        by,
        quota: { owner, limits: {}, span: "month", zone: deps.zone },
      });
      return isRefusal(outcome) ? outcome : { done: true };
    }),

  "POST /api/v1/quotas/{kind}/{name}/reset": (deps, { params, by }) =>
    withOwner(deps, params, (owner) => deps.accounting.execute({ name: "reset-quota", by, owner })),

  "GET /api/v1/me/quotas": (deps, { me, query }) => {
    const owner: QuotaOwner = { kind: "user", name: me.id };
    return { lines: linesOf(deps, deps.accounting.query({ name: "quota-lines", owner, ...query })) };
  },

  "GET /api/v1/me/activities": (deps, { me, query }) => {
    const { activities, total } = deps.accounting.query({ name: "activities-of", user: me.id, ...query });
    return { activities: [...activities], total };
  },
};
