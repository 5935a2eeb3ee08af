// Handlers that set up terminals, show their screens, and send them simulated cards and keys.

import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { refuseUnknownTerminal } from "../find-terminal.ts";
import type { terminalRoutes } from "../routes/terminals.ts";
import { streamScreen } from "../screen-stream.ts";
import type { TerminalsContext } from "../service.ts";
import { buildScreenView, buildTerminalView } from "../terminal-view.ts";
import { mapInTurns } from "../../../runtime/event-loop.ts";

export const terminalHandlers: Handlers<typeof terminalRoutes, TerminalsContext> = {
  "GET /api/v1/terminals": async (context, { language }) => ({
    terminals: await mapInTurns(context.accounting.query({ name: "terminals" }), (terminal) =>
      buildTerminalView(context, terminal, language),
    ),
  }),

  "PUT /api/v1/terminals/{terminal}": async (context, { params, body, by, language }) => {
    const terminal = { name: params.terminal, printers: body.printers };
    const expectedVersion = body.version === undefined ? {} : { version: body.version };
    const outcome = await context.accounting.execute({
      name: "set-terminal",
      by,
      terminal,
      ...expectedVersion,
    });
    return isRefusal(outcome) ? outcome : buildTerminalView(context, outcome, language);
  },

  "DELETE /api/v1/terminals/{terminal}": (context, { params: { terminal }, by }) => {
    const screens = context.accounting.query({ name: "screens", terminal }).map(({ id }) => id);
    return context.accounting.execute({ name: "remove-terminal", by, terminal, screens });
  },

  "GET /api/v1/terminals/{terminal}/screen": (context, { params, language }) =>
    buildScreenView(context, params.terminal, language),

  "GET /api/v1/terminals/{terminal}/live": (context, { params, language, signal }) => {
    const first = buildScreenView(context, params.terminal, language);
    if (isRefusal(first)) return first;
    const draw = (): string | undefined => {
      const screen = buildScreenView(context, params.terminal, language);
      return isRefusal(screen) ? undefined : JSON.stringify(screen);
    };
    return streamScreen(context, params.terminal, draw, signal) ?? refuseUnknownTerminal(params.terminal);
  },

  "POST /api/v1/terminals/{terminal}/card": async (context, { params, body, language }) =>
    (await context.terminals.card(params.terminal, body.number)) ??
    buildScreenView(context, params.terminal, language),

  "POST /api/v1/terminals/{terminal}/keys": async (context, { params, body, language }) =>
    (await context.terminals.keys(params.terminal, body.keys)) ??
    buildScreenView(context, params.terminal, language),
};
