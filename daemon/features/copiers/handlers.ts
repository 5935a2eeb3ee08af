// Copiers beside terminals.
import type { CopierPoint } from "./copier-point.ts";
import { wirings } from "./meters/coin-box.ts";
import { copierProfiles } from "./profiles.ts";
import type { Copier } from "../../domain/copier.ts";
import { defined } from "../../domain/defined.ts";
import type { CopierName } from "../../domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { readSheetApart } from "../../runtime/sheets/sheet-reader.ts";
import { say } from "../../words/index.ts";
import type { routes } from "./routes.ts";
import type { Handlers } from "../../http/handler.ts";
import type { CopiersContext } from "./service.ts";
import { runTrial } from "./run-trial.ts";
import { exportCodes } from "./codes/code-list.ts";
import { importCounters } from "./codes/counter-import.ts";
import { copierView, ownCodeView } from "./views.ts";
import { chosenProfile } from "./profile-choice.ts";

/** Time limit for a machine to say who made it, and which counters it has. */
const answerMs = 15_000;

export const handlers: Handlers<typeof routes, CopiersContext> = {
  "GET /api/v1/copiers": (deps, { language }) => ({
    copiers: deps.accounting.query({ name: "copiers" }).map((copier) => copierView(deps, copier)),
    profiles: copierProfiles.map(({ title, ...profile }) => {
      const wiring = wirings.find(({ name }) => name === profile.name);
      return {
        ...profile,
        title: wiring ? say(language, `copier.wiring.${wiring.name}`) : (title ?? profile.name),
      };
    }),
    boxes: deps.accounting
      .query({ name: "boxes" })
      .flatMap(({ id, name, removed }) => (removed ? [] : [{ id, name, here: id === deps.box }])),
  }),

  "PUT /api/v1/copiers/{copier}": async (deps, { params, body: { version, ...change }, by }) => {
    const profile = chosenProfile(deps, params.copier, change);
    if (typeof profile === "object") return profile;
    const copier = { name: params.copier, ...change, ...defined({ profile }) } as Copier;
    const set = await deps.accounting.execute({ name: "set-copier", by, copier, ...defined({ version }) });
    return isRefusal(set) ? set : copierView(deps, set);
  },

  "DELETE /api/v1/copiers/{copier}": ({ accounting }, { params: { copier }, by }) =>
    accounting.execute({ name: "remove-copier", by, copier }),

  "POST /api/v1/copiers/proposal": async ({ copiers, clock }, { body }) => {
    try {
      const { name, title } = await copiers.propose(body.address, clock.timeout(answerMs));
      return { profile: name, title };
    } catch {
      return refuse("copier-silent", { name: body.address });
    }
  },

  "POST /api/v1/copiers/{copier}/trial": (deps, { params, body, by, signal }) =>
    withPoint(deps, params.copier, async (copier, point) => {
      const saved = await runTrial(deps, copier, point, { ...body, by, signal });
      return isRefusal(saved) ? saved : copierView(deps, saved);
    }),

  "GET /api/v1/copiers/{copier}/codes": (deps, { params, by }) =>
    withPoint(deps, params.copier, async (copier, point) => {
      const csv = await exportCodes(deps, copier, point, by);
      if (isRefusal(csv)) return csv;
      return {
        name: `${copier.name}-codes.csv`,
        type: "text/csv; charset=utf-8",
        body: Buffer.from(csv),
      };
    }),

  "POST /api/v1/copiers/{copier}/codes": (deps, { params, query, document, by }) =>
    withPoint(deps, params.copier, async (copier, point) => {
      const rows = await readSheetApart(document, deps.clock);
      if (typeof rows === "string") return refuse("bad-input", { field: "file", detail: `list-${rows}` });
      return importCounters(deps, copier, point, {
        rows: rows.map(({ cells }) => cells),
        reset: query.reset,
        by,
      });
    }),

  "GET /api/v1/me/copier-code": (deps, { me }) => ownCodeView(deps, me.id),

  "POST /api/v1/kiosk/copies": ({ copiers }, { terminal, body }) => {
    const panel = copiers.panel(terminal);
    if (!panel) return refuse("no-such-thing", { kind: "copier", name: terminal });
    return panel.press(body.function, body.pages) ?? { done: true };
  },
};

/** Only the box beside a copier has its counters. */
async function withPoint<T>(
  { accounting, copiers }: CopiersContext,
  name: CopierName,
  act: (copier: Copier, point: CopierPoint) => Promise<T | Refusal>,
): Promise<T | Refusal> {
  const copier = accounting.query({ name: "copiers" }).find((each) => each.name === name);
  if (!copier) return refuse("no-such-thing", { kind: "copier", name });
  const point = await copiers.running(name);
  if (point) return act(copier, point);
  const box = copier.box && accounting.query({ name: "box", id: copier.box });
  return refuse("copier-elsewhere", { name: copier.title ?? name, box: box ? box.name : "" });
}
