// Terminals: their places, their screens, and simulated cards and keys.
import { defined } from "../../../domain/defined.ts";
import type { TerminalName } from "../../../domain/ids.ts";
import type { Terminal } from "../../../domain/printing.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Language } from "../../../words/index.ts";
import type { ScreenView, terminalRoutes, TerminalView } from "../routes/terminals.ts";
import { deviceSentence } from "../device-finding.ts";
import { follow } from "../follow.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { TerminalsContext } from "../service.ts";

export const terminalHandlers: Handlers<typeof terminalRoutes, TerminalsContext> = {
  "GET /api/v1/terminals": (deps, { language }) => ({
    terminals: deps.accounting
      .ask({ name: "terminals" })
      .map((terminal) => terminalView(deps, terminal, language)),
  }),

  "PUT /api/v1/terminals/{terminal}": async (deps, { params, body, by, language }) => {
    const terminal = { name: params.terminal, printers: body.printers };
    const seen = body.version === undefined ? {} : { version: body.version };
    const outcome = await deps.accounting.propose({ name: "set-terminal", by, terminal, ...seen });
    return isRefusal(outcome) ? outcome : terminalView(deps, outcome, language);
  },

  "DELETE /api/v1/terminals/{terminal}": (deps, { params: { terminal }, by }) => {
    const screens = deps.accounting.ask({ name: "screens", terminal }).map(({ id }) => id);
    return deps.accounting.propose({ name: "remove-terminal", by, terminal, screens });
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

const terminalView = (
  deps: TerminalsContext,
  { name, printers, version = 1 }: Terminal,
  language: Language,
): TerminalView => ({
  name,
  printers: [...printers],
  version,
  screens: deps.accounting.ask({ name: "screens", terminal: name }).length,
  devices: deps.terminals
    .devices(name)
    .map(({ name: device, kind, state, changedAt, heardAt, droppedAt, droppedAs, profile, ...rest }) => ({
      name: device,
      kind,
      state,
      ...(state === "ready"
        ? {}
        : { sentence: deviceSentence({ name: device, kind, state, ...rest }, language) }),
      ...defined({ profile, changedAt, heardAt, droppedAt, droppedAs }),
    })),
});

const noTerminal = (terminal: TerminalName): Refusal =>
  refuse("no-such-thing", { kind: "terminal", name: terminal });

function shown(deps: TerminalsContext, terminal: TerminalName, language: Language): ScreenView | Refusal {
  const screen = deps.terminals.screen(terminal, language);
  if (!screen) return noTerminal(terminal);
  return {
    terminal,
    state: screen.state,
    lines: [...screen.lines],
    twoLines: [screen.twoLines[0], screen.twoLines[1]],
  };
}
