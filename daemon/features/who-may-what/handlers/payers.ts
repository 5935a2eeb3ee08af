// Handlers for who pays for a group or a person.

import { isRefusal } from "../../../domain/refusal.ts";
import { withUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import { savePayer, showPurses, toPayerView, withPayerOwner } from "../payer-setup.ts";
import type { payerRoutes } from "../routes/payers.ts";

export const payerHandlers: Handlers<typeof payerRoutes> = {
  "GET /api/v1/payers": (core) => ({
    payers: core.accounting.query({ name: "payers" }).map((setting) => toPayerView(core, setting)),
  }),

  "PUT /api/v1/payers/{kind}/{name}": (core, { params, body, by }) =>
    withPayerOwner(core, params, (owner) => savePayer(core, owner, body, by)),

  "DELETE /api/v1/payers/{kind}/{name}": (core, { params, by }) =>
    withPayerOwner(core, params, async (owner) => {
      const outcome = await core.accounting.execute({ name: "set-payer", by, owner });
      return isRefusal(outcome) ? outcome : { done: true };
    }),

  "GET /api/v1/users/{login}/purses": (core, { params, query }) =>
    withUser(core, params.login, ({ id }) => showPurses(core, id, query)),

  "GET /api/v1/me/purses": (core, { me, query }) => showPurses(core, me.id, query),
};
