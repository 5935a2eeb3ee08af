// Coins at a terminal.
import { unit } from "../../../domain/money.ts";
import type { coinRoutes } from "../routes/coins.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { TerminalsContext } from "../service.ts";

const centsOf = (amount: number): number => Math.round((amount * 100) / unit);

export const coinHandlers: Handlers<typeof coinRoutes, TerminalsContext> = {
  "POST /api/v1/terminals/{terminal}/coins": async (deps, { params, body }) =>
    (await deps.terminals.insert(params.terminal, centsOf(body.amount))) ?? { done: true },

  "POST /api/v1/kiosk/coins": async (deps, { terminal, body }) =>
    (await deps.terminals.insert(terminal, centsOf(body.amount))) ?? { done: true },

  "POST /api/v1/kiosk/coins/return": (deps, { terminal }) =>
    deps.terminals.giveBack(terminal) ?? { done: true },
};
