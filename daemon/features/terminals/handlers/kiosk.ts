// Screens beside a printer: bound to a terminal, drawn by a page, moved by touch.
import { noTerminal } from "../find-terminal.ts";
import { refuse } from "../../../domain/refusal.ts";
import type { kioskRoutes, KioskScreen } from "../routes/kiosk.ts";
import { follow } from "../follow.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { TerminalsContext } from "../service.ts";
import { besideOf, kioskView } from "../kiosk-view.ts";

export const kioskHandlers: Handlers<typeof kioskRoutes, TerminalsContext> = {
  "GET /api/v1/terminals/{terminal}/screens": (deps, { params }) => ({
    screens: deps.accounting
      .query({ name: "screens", terminal: params.terminal })
      .map(({ id, createdAt }) => ({ id, createdAt })),
  }),

  "POST /api/v1/terminals/{terminal}/screens": async (deps, { params, by, browser }) => {
    const token = deps.secrets.newToken();
    const outcome = await deps.accounting.execute({
      name: "add-screen",
      by,
      terminal: params.terminal,
      hash: deps.secrets.tokenHash(token),
    });
    if ("refused" in outcome) return outcome;
    // After the #: a browser keeps it to itself, no log and no proxy sees it.
    const { http, https = http } = deps.addresses();
    const origin = deps.certificates.publicName === undefined ? browser.origin : undefined;
    return { token, address: `${origin ?? https}/kiosk#${token}` };
  },

  "DELETE /api/v1/terminals/{terminal}/screens/{screen}": (deps, { params, by }) => {
    const screen = deps.accounting.query({ name: "screen", id: params.screen });
    if (screen?.terminal !== params.terminal)
      return refuse("no-such-thing", { kind: "screen", name: params.screen });
    return deps.accounting.execute({ name: "remove-screen", by, hash: screen.id });
  },

  "POST /api/v1/kiosk": (deps, { body, browser }) => {
    const screen = deps.accounting.query({ name: "screen", id: deps.secrets.tokenHash(body.token) });
    if (!screen) return refuse("sign-in-failed");
    browser.remember("kiosk", body.token);
    return kioskView(deps, screen.terminal);
  },

  "GET /api/v1/kiosk": (deps, { terminal }) => kioskView(deps, terminal),

  "GET /api/v1/kiosk/live": (deps, { terminal, signal }) => {
    const draw = (): string | undefined => {
      const screen = deps.terminals.view(terminal) as KioskScreen | undefined;
      return (
        screen &&
        JSON.stringify({ screen, printers: besideOf(deps, terminal), cards: deps.terminals.cards(terminal) })
      );
    };
    return follow(deps, terminal, draw, signal) ?? noTerminal(terminal);
  },

  "POST /api/v1/kiosk/keys": async (deps, { terminal, body }) =>
    (await deps.terminals.press(terminal, body.keys, body.cards)) ?? { done: true },

  "POST /api/v1/kiosk/sign-in": async (deps, { terminal, body }) =>
    (await deps.terminals.signIn(terminal, body.login, body.secret)) ?? { done: true },

  "POST /api/v1/kiosk/unlock": async (deps, { terminal, body }) =>
    (await deps.terminals.unlock(terminal, body.secret)) ?? { done: true },

  "POST /api/v1/kiosk/activity": async (deps, { terminal, body }) =>
    (await deps.terminals.searchActivity(terminal, body.search)) ?? { done: true },

  "POST /api/v1/kiosk/read": async (deps, { terminal, body }) =>
    (await deps.terminals.read(terminal, body.message)) ?? { done: true },

  "POST /api/v1/kiosk/card": async (deps, { terminal, body }) =>
    (await deps.terminals.card(terminal, body.number)) ?? { done: true },
};
