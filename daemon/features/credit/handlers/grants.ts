// Granted money: given to one person, or regularly to the people of a group.
import { dateAt, dayAfter, firstDay } from "../../../domain/calendar.ts";
import type { GrantPlan, GrantPlans } from "../../../domain/grant-plan.ts";
import { plain } from "../../../domain/plain.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { GrantPlanView, grantRoutes } from "../routes/grants.ts";
import type { Handlers } from "../../../http/handler.ts";
import { withUser } from "../../../http/find-user.ts";
import { raising } from "../grant-size.ts";
import type { Core } from "../../../core.ts";
import { creditOf } from "../../../http/approvals/act-size.ts";

export const grantHandlers: Handlers<typeof grantRoutes> = {
  "POST /api/v1/users/{login}/grants": {
    measure: (deps, { params, body }) => creditOf(deps, params.login, body.amount),
    amount: (_, { body }) => body.amount,
    handle: (deps, { params, body, by, id }) =>
      withUser(deps, params.login, (user) => {
        const { amount, until, reason } = body;
        const next = dayAfter("day", until);
        return deps.accounting.execute({
          name: "grant-credit",
          by,
          id,
          user: user.id,
          amount,
          next,
          zone: deps.zone,
          reason,
        });
      }),
  },

  "GET /api/v1/grants": (deps) => plansView(deps, deps.accounting.query({ name: "grant-plans" })),

  "PUT /api/v1/grants/{group}": {
    measure: (deps, { params, body }) => raising(deps, params.group, body),
    handle: async (deps, { params, body, by }) => {
      const { amount, span, adds } = body;
      const plan = { amount, span, zone: deps.zone, ...(adds ? { adds } : {}) };
      const outcome = await deps.accounting.execute({
        name: "set-grant-plan",
        by,
        group: params.group,
        plan,
      });
      return isRefusal(outcome) ? outcome : plansView(deps, outcome);
    },
  },

  "DELETE /api/v1/grants/{group}": async (deps, { params: { group }, by }) => {
    if (!Object.hasOwn(deps.accounting.query({ name: "grant-plans" }), plain(group)))
      return refuse("no-such-thing", { kind: "group", name: group });
    const outcome = await deps.accounting.execute({ name: "set-grant-plan", by, group });
    return isRefusal(outcome) ? outcome : { done: true };
  },
};

const plansView = ({ clock }: Core, plans: GrantPlans): { plans: GrantPlanView[] } => ({
  plans: Object.values(plans).map(({ group, amount, span, adds, zone }: GrantPlan) => {
    const next = dayAfter(span, firstDay(span, dateAt(clock.now(), zone)));
    return { group, amount, span, adds: adds ?? false, next };
  }),
});
