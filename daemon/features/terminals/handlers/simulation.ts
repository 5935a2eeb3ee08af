// Handlers for the demo controls below a kiosk's screen. They are all refused unless simulated devices are
// enabled.
import type { Core } from "../../../core.ts";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Call, Handlers } from "../../../http/handler.ts";
import type { simulationRoutes } from "../routes/simulation.ts";
import type { TerminalsContext } from "../service.ts";
import type { Simulation } from "../simulation.ts";

type Routes = typeof simulationRoutes;

export const simulationHandlers: Handlers<Routes, TerminalsContext> = {
  "GET /api/v1/kiosk/simulation": (context, call) => {
    const simulation = requireSimulation(context);
    if ("refused" in simulation) return simulation;
    return {
      coins: context.terminals.simulated(call.terminal, "cash"),
      copier: context.copiers.panel(call.terminal) !== undefined,
      cards: simulation.cards.map(({ name, number }) => ({ name, number })),
      printers: simulation
        .printers(listTerminalPrinters(context, call))
        .map(({ sides, ...printer }) => ({ ...printer, sides: [...sides] })),
    };
  },

  "PUT /api/v1/kiosk/simulation/printers/{printer}": async (context, call) => {
    const simulation = requireSimulation(context);
    if ("refused" in simulation) return simulation;
    const { printer } = call.params;
    if (!listTerminalPrinters(context, call).includes(printer))
      return refuse("no-such-thing", { kind: "printer", name: printer });
    return (await simulation.setTrouble(printer, call.body.trouble)) ?? { done: true };
  },

  "GET /api/v1/kiosk/simulation/sides/{side}": async (context, call) => {
    const simulation = requireSimulation(context);
    if ("refused" in simulation) return simulation;
    const { side } = call.params;
    return (
      (await simulation.picture(listTerminalPrinters(context, call), side)) ??
      refuse("no-such-thing", { kind: "side", name: side })
    );
  },
};

const requireSimulation = (context: TerminalsContext): Simulation | Refusal =>
  context.simulation ??
  refuse("no-such-thing", { kind: "device", name: "simulation", settings: "devices: { simulated: true }" });

const listTerminalPrinters = (
  core: Core,
  { terminal }: Pick<Call<Routes["GET /api/v1/kiosk/simulation"]>, "terminal">,
) => core.accounting.query({ name: "terminal", terminal })?.printers ?? [];
