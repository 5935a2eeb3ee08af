// Handlers for grants: free credit given once to a person, or regularly to a group's members.

import type { Core } from "../../../core.ts";
import { dateAt, firstDayOfNextSpan, firstDayOfSpan } from "../../../domain/calendar.ts";
import type { GrantPlan, GrantPlans } from "../../../domain/grant-plan.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { foldForSearch } from "../../../domain/search-text.ts";
import { userCreditSize } from "../../../http/approvals/request-size.ts";
import { withUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import { measureGrantRaise } from "../grant-approval-size.ts";
import type { GrantPlanView, grantRoutes } from "../routes/grants.ts";

export const grantHandlers: Handlers<typeof grantRoutes> = {
  "POST /api/v1/users/{login}/grants": {
    measure: (core, { params, body }) => userCreditSize(core, params.login, body.amount),
    amount: (_, { body }) => body.amount,
    handle: (core, { params, body, by, id }) =>
      withUser(core, params.login, (user) => {
        const { amount, until, reason } = body;
        const next = firstDayOfNextSpan("day", until);
        return core.accounting.execute({
          name: "grant-credit",
          by,
          id,
          user: user.id,
          amount,
          next,
          zone: core.zone,
          reason,
        });
      }),
  },

  "GET /api/v1/grants": (core) => buildPlansView(core, core.accounting.query({ name: "grant-plans" })),

  "PUT /api/v1/grants/{group}": {
    measure: (core, { params, body }) => measureGrantRaise(core, params.group, body),
    handle: async (core, { params, body, by }) => {
      const { amount, span, adds } = body;
      const plan = { amount, span, zone: core.zone, ...(adds ? { adds } : {}) };
      const outcome = await core.accounting.execute({
        name: "set-grant-plan",
        by,
        group: params.group,
        plan,
      });
      return isRefusal(outcome) ? outcome : buildPlansView(core, outcome);
    },
  },

  "DELETE /api/v1/grants/{group}": async (core, { params: { group }, by }) => {
    if (!Object.hasOwn(core.accounting.query({ name: "grant-plans" }), foldForSearch(group)))
      return refuse("no-such-thing", { kind: "group", name: group });
    const outcome = await core.accounting.execute({ name: "set-grant-plan", by, group });
    return isRefusal(outcome) ? outcome : { done: true };
  },
};

const buildPlansView = ({ clock }: Core, plans: GrantPlans): { plans: GrantPlanView[] } => ({
  plans: Object.values(plans).map(({ group, amount, span, adds, zone }: GrantPlan) => {
    const next = firstDayOfNextSpan(span, firstDayOfSpan(span, dateAt(clock.now(), zone)));
    return { group, amount, span, adds: adds ?? false, next };
  }),
});
