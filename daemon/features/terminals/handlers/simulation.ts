// The strip below a demonstration's screen. A box without simulated devices refuses all of it.
import type { Core } from "../../../core.ts";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import type { simulationRoutes } from "../routes/simulation.ts";
import type { Simulation } from "../simulation.ts";
import type { Call, Handlers } from "../../../http/handler.ts";
import type { TerminalsContext } from "../service.ts";

type Routes = typeof simulationRoutes;

export const simulationHandlers: Handlers<Routes, TerminalsContext> = {
  "GET /api/v1/kiosk/simulation": (deps, call) => {
    const simulation = played(deps);
    if ("refused" in simulation) return simulation;
    return {
      coins: deps.terminals.simulated(call.terminal, "cash"),
      copier: deps.copiers.panel(call.terminal) !== undefined,
      cards: simulation.cards.map(({ name, number }) => ({ name, number })),
      printers: simulation
        .printers(beside(deps, call))
        .map(({ sides, ...printer }) => ({ ...printer, sides: [...sides] })),
    };
  },

  "PUT /api/v1/kiosk/simulation/printers/{printer}": async (deps, call) => {
    const simulation = played(deps);
    if ("refused" in simulation) return simulation;
    const { printer } = call.params;
    if (!beside(deps, call).includes(printer))
      return refuse("no-such-thing", { kind: "printer", name: printer });
    return (await simulation.setTrouble(printer, call.body.trouble)) ?? { done: true };
  },

  "GET /api/v1/kiosk/simulation/sides/{side}": async (deps, call) => {
    const simulation = played(deps);
    if ("refused" in simulation) return simulation;
    const { side } = call.params;
    return (
      (await simulation.picture(beside(deps, call), side)) ??
      refuse("no-such-thing", { kind: "side", name: side })
    );
  },
};

const played = (deps: TerminalsContext): Simulation | Refusal =>
  deps.simulation ??
  refuse("no-such-thing", { kind: "device", name: "simulation", settings: "devices: { simulated: true }" });

const beside = (deps: Core, { terminal }: Pick<Call<Routes["GET /api/v1/kiosk/simulation"]>, "terminal">) =>
  deps.accounting.query({ name: "terminal", terminal })?.printers ?? [];
