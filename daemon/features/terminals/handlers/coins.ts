// Handlers that insert simulated coins at a terminal and return a user's coins.
import { toCents } from "../../../domain/money/money.ts";
import { creditSize } from "../../../http/approvals/request-size.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { coinRoutes } from "../routes/coins.ts";
import type { TerminalsContext } from "../service.ts";

export const coinHandlers: Handlers<typeof coinRoutes, TerminalsContext> = {
  "POST /api/v1/terminals/{terminal}/coins": {
    // The box books the coin in its own name, so no command of the caller shows the money.
    measure: (_, { body }) => creditSize(body.amount),
    handle: async (context, { params, body }) =>
      (await context.terminals.insert(params.terminal, toCents(body.amount))) ?? { done: true },
  },

  "POST /api/v1/kiosk/coins": async (context, { terminal, body }) =>
    (await context.terminals.insert(terminal, toCents(body.amount))) ?? { done: true },

  "POST /api/v1/kiosk/coins/return": (context, { terminal }) =>
    context.terminals.giveBack(terminal) ?? { done: true },
};
