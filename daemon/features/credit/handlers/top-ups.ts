// Top-ups and adjustments: credit that an operator books on a user's account by hand.
import { creditOf } from "../../../http/approvals/act-size.ts";
import { withAnybody, withUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { topUpRoutes } from "../routes/top-ups.ts";

export const topUpHandlers: Handlers<typeof topUpRoutes> = {
  "POST /api/v1/users/{login}/top-ups": {
    measure: (deps, { params, body }) => creditOf(deps, params.login, body.amount),
    amount: (_, { body }) => body.amount,
    handle: (deps, { params, body, by, id }) =>
      withUser(deps, params.login, (user) =>
        deps.accounting.execute({
          name: "top-up",
          by,
          id,
          user: user.id,
          amount: body.amount,
          reason: body.reason,
        }),
      ),
  },

  "POST /api/v1/users/{login}/adjustments": {
    measure: (deps, { params, body }) => creditOf(deps, params.login, body.amount),
    amount: (_, { body }) => body.amount,
    handle: (deps, { params, body, by, id }) =>
      withAnybody(deps, params.login, (user) =>
        deps.accounting.execute({
          name: "adjust",
          by,
          id,
          user: user.id,
          amount: body.amount,
          reason: body.reason,
        }),
      ),
  },
};
