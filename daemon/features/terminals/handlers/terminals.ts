// Terminals: their places, their screens, and simulated cards and keys.
import { noTerminal } from "../find-terminal.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { terminalRoutes } from "../routes/terminals.ts";
import { follow } from "../follow.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { TerminalsContext } from "../service.ts";
import { shown, terminalView } from "../terminal-view.ts";

export const terminalHandlers: Handlers<typeof terminalRoutes, TerminalsContext> = {
  "GET /api/v1/terminals": (deps, { language }) => ({
    terminals: deps.accounting
      .query({ name: "terminals" })
      .map((terminal) => terminalView(deps, terminal, language)),
  }),

  "PUT /api/v1/terminals/{terminal}": async (deps, { params, body, by, language }) => {
    const terminal = { name: params.terminal, printers: body.printers };
    const seen = body.version === undefined ? {} : { version: body.version };
    const outcome = await deps.accounting.execute({ name: "set-terminal", by, terminal, ...seen });
    return isRefusal(outcome) ? outcome : terminalView(deps, outcome, language);
  },

  "DELETE /api/v1/terminals/{terminal}": (deps, { params: { terminal }, by }) => {
    const screens = deps.accounting.query({ name: "screens", terminal }).map(({ id }) => id);
    return deps.accounting.execute({ name: "remove-terminal", by, terminal, screens });
  },

  "GET /api/v1/terminals/{terminal}/screen": (deps, { params, language }) =>
    shown(deps, params.terminal, language),

  "GET /api/v1/terminals/{terminal}/live": (deps, { params, language, signal }) => {
    const first = shown(deps, params.terminal, language);
    if (isRefusal(first)) return first;
    const draw = (): string | undefined => {
      const screen = shown(deps, params.terminal, language);
      return isRefusal(screen) ? undefined : JSON.stringify(screen);
    };
    return follow(deps, params.terminal, draw, signal) ?? noTerminal(params.terminal);
  },

  "POST /api/v1/terminals/{terminal}/card": async (deps, { params, body, language }) =>
    (await deps.terminals.card(params.terminal, body.number)) ?? shown(deps, params.terminal, language),

  "POST /api/v1/terminals/{terminal}/keys": async (deps, { params, body, language }) =>
    (await deps.terminals.keys(params.terminal, body.keys)) ?? shown(deps, params.terminal, language),
};
