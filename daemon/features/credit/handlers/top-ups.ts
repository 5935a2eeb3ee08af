// Top-ups and adjustments: credit that an operator books on a user's account by hand.
import { userCreditSize } from "../../../http/approvals/request-size.ts";
import { withActiveOrClosedUser, withUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { topUpRoutes } from "../routes/top-ups.ts";
import { takeBackTopUps } from "../top-up-reversal.ts";

export const topUpHandlers: Handlers<typeof topUpRoutes> = {
  "POST /api/v1/users/{login}/top-ups": {
    measure: (core, { params, body }) => userCreditSize(core, params.login, body.amount),
    amount: (_, { body }) => body.amount,
    handle: (core, { params, body, by, id, session }) =>
      withUser(core, params.login, (user) =>
        core.accounting.execute({
          name: "top-up",
          by,
          id,
          user: user.id,
          amount: body.amount,
          reason: body.reason,
          // A page repeats a request only at the address from which it came.
          onlyHere: body.onlyHere ?? session !== undefined,
        }),
      ),
  },

  "POST /api/v1/top-ups/reversals": (core, { body, ...request }) => takeBackTopUps(core, body, request),

  "POST /api/v1/users/{login}/adjustments": {
    measure: (core, { params, body }) => userCreditSize(core, params.login, body.amount),
    amount: (_, { body }) => body.amount,
    handle: (core, { params, body, by, id }) =>
      withActiveOrClosedUser(core, params.login, (user) =>
        core.accounting.execute({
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
