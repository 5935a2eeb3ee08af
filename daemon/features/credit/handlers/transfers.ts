// Transfers: credit that users give to each other.

import { noSuchUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { transferRoutes } from "../routes/transfers.ts";

export const transferHandlers: Handlers<typeof transferRoutes> = {
  "POST /api/v1/me/transfers": async ({ accounting }, { me, body, by, id }) => {
    // Match the exact login only, so that users cannot search for other people's names.
    const to = accounting.query({ name: "user-by-login", login: body.to });
    if (!to) return noSuchUser(body.to);
    const reason = `${me.login} → ${to.login}`;
    return accounting.execute({
      name: "transfer",
      by,
      id,
      user: me.id,
      to: to.id,
      amount: body.amount,
      reason,
    });
  },

  "GET /api/v1/transfers": ({ accounting }) => ({ open: accounting.query({ name: "transfers" }) }),

  "PUT /api/v1/transfers": ({ accounting }, { body: { open }, by }) =>
    accounting.execute({ name: "set-transfers", by, open }),
};
