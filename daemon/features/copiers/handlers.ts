// Handlers that set up copiers, test their counters with real copies (trials) and import their counter files.

import { defined } from "#domain/defined.ts";
import type { CopierName } from "#domain/ids.ts";
import type { Copier } from "#domain/printers/copier.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import type { Handlers } from "#http/handler.ts";
import { openList } from "#runtime/sheets/sheet-reader.ts";
import { findTerminalBox } from "#settings/terminal-boxes.ts";
import { say } from "#words/index.ts";
import { exportCodes } from "./codes/code-list.ts";
import { importCounters } from "./codes/counter-import.ts";
import type { CopierPoint } from "./copier-controller.ts";
import { coinBoxWirings } from "./meters/coin-box.ts";
import { setUpPanel, tryPanel } from "./panel/setup.ts";
import { buildPanelView } from "./panel/view.ts";
import { resolveProfile } from "./profile-choice.ts";
import { copierProfiles } from "./profiles.ts";
import type { routes } from "./routes.ts";
import { runTrial } from "./run-trial.ts";
import type { CopiersContext } from "./service.ts";
import { buildCopierView, ownCodeView } from "./views.ts";

/** Time limit for a copier to report its manufacturer and its counters. */
const probeTimeoutMs = 15_000;

export const handlers: Handlers<typeof routes, CopiersContext> = {
  "GET /api/v1/copiers": (context, { language }) => ({
    copiers: context.accounting.query({ name: "copiers" }).map((copier) => buildCopierView(context, copier)),
    profiles: copierProfiles.map(({ title, ...profile }) => {
      const wiring = coinBoxWirings.find(({ name }) => name === profile.name);
      return {
        ...profile,
        title: wiring ? say(language, `copier.wiring.${wiring.name}`) : (title ?? profile.name),
      };
    }),
    boxes: context.accounting
      .query({ name: "boxes" })
      .flatMap(({ id, name, removed }) => (removed ? [] : [{ id, name, here: id === context.box }])),
  }),

  "PUT /api/v1/copiers/{copier}": async (context, { params, body: { version, ...change }, by }) => {
    const profile = resolveProfile(context, params.copier, change);
    if (typeof profile === "object") return profile;
    // A copier that gets another terminal goes to that terminal's box, unless the request names a box.
    const before = findCopier(context, params.copier);
    const isMoved = isRefusal(before) || (before.terminal !== change.terminal && !before.panel);
    const box = isMoved && change.terminal ? findTerminalBox(context, change.terminal) : undefined;
    const copier = { name: params.copier, ...defined({ box }), ...change, ...defined({ profile }) } as Copier;
    const saved = await context.accounting.execute({
      name: "set-copier",
      by,
      copier,
      ...defined({ version }),
    });
    return isRefusal(saved) ? saved : buildCopierView(context, saved);
  },

  "DELETE /api/v1/copiers/{copier}": ({ accounting }, { params: { copier }, by }) =>
    accounting.execute({ name: "remove-copier", by, copier }),

  "POST /api/v1/copiers/proposal": async ({ copiers, clock }, { body }) => {
    try {
      const { name, title, countsCopies } = await copiers.propose(
        body.address,
        clock.timeout(probeTimeoutMs),
      );
      return { profile: name, title, countsCopies };
    } catch {
      return refuse("copier-silent", { name: body.address });
    }
  },

  "POST /api/v1/copiers/{copier}/trial": (context, { params, body, by, signal }) =>
    withLocalCopier(context, params.copier, async (copier, point) => {
      const saved = await runTrial(context, copier, point, { ...body, by, signal });
      return isRefusal(saved) ? saved : buildCopierView(context, saved);
    }),

  "GET /api/v1/copiers/{copier}/codes": (context, { params, by }) =>
    withLocalCopier(context, params.copier, async (copier, point) => {
      const csv = await exportCodes(context, copier, point, by);
      if (isRefusal(csv)) return csv;
      return {
        name: `${copier.name}-codes.csv`,
        type: "text/csv; charset=utf-8",
        body: Buffer.from(csv),
      };
    }),

  "POST /api/v1/copiers/{copier}/codes": (context, { params, query, document, by, language }) =>
    withLocalCopier(context, params.copier, async (copier, point) => {
      const sheet = await openList(document, context.clock);
      if (isRefusal(sheet)) return sheet;
      return importCounters(context, copier, point, { sheet, language, reset: query.reset, by });
    }),

  "GET /api/v1/copiers/{copier}/panel": (context, { params, language }) => {
    const copier = findCopier(context, params.copier);
    return isRefusal(copier) ? copier : buildPanelView(context, copier, language);
  },

  "PUT /api/v1/copiers/{copier}/panel": async (context, { params, body, by, language }) => {
    const copier = findCopier(context, params.copier);
    const outcome = isRefusal(copier) ? copier : await setUpPanel(context, copier, body, by);
    return isRefusal(outcome) ? outcome : buildPanelView(context, outcome.saved, language, outcome.secret);
  },

  "DELETE /api/v1/copiers/{copier}/panel": async ({ accounting, panels }, { params: { copier }, by }) => {
    const saved = await accounting.execute({ name: "set-copier-panel", by, copier, panel: "off" });
    await panels.sync();
    return isRefusal(saved) ? saved : { done: true };
  },

  "POST /api/v1/copiers/{copier}/panel/trial": (context, { params, body, by, signal, language }) =>
    withLocalCopier(context, params.copier, async (copier, point) => {
      const saved = await tryPanel(context, copier, point, { ...body, by, signal });
      return isRefusal(saved) ? saved : buildPanelView(context, saved, language);
    }),

  "GET /api/v1/me/copier-code": (context, { me }) => ownCodeView(context, me.id),

  "POST /api/v1/kiosk/copies": ({ copiers }, { terminal, body }) => {
    const panel = copiers.panel(terminal);
    if (!panel) return notFound("copier", terminal);
    return panel.press(body.function, body.pages) ?? { done: true };
  },
};

const findCopier = ({ accounting }: Pick<CopiersContext, "accounting">, name: CopierName): Copier | Refusal =>
  accounting.query({ name: "copiers" }).find((each) => each.name === name) ?? notFound("copier", name);

/**
 * Runs `act` on a copier and its controller on this box. Refuses if another box reads that copier's counters.
 */
async function withLocalCopier<T>(
  { accounting, copiers }: CopiersContext,
  name: CopierName,
  act: (copier: Copier, point: CopierPoint) => Promise<T | Refusal>,
): Promise<T | Refusal> {
  const copier = findCopier({ accounting }, name);
  if (isRefusal(copier)) return copier;
  const point = await copiers.running(name);
  if (point) return act(copier, point);
  const box = copier.box && accounting.query({ name: "box", id: copier.box });
  return refuse("copier-elsewhere", { name: copier.title ?? name, box: box ? box.name : "" });
}
