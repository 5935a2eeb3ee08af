// All API handlers of the terminals feature.

import type { Handlers } from "../../http/handler.ts";
import { coinHandlers } from "./handlers/coins.ts";
import { kioskHandlers } from "./handlers/kiosk.ts";
import { readerHandlers } from "./handlers/readers.ts";
import { simulationHandlers } from "./handlers/simulation.ts";
import { terminalHandlers } from "./handlers/terminals.ts";
import type { routes } from "./routes.ts";
import type { TerminalsContext } from "./service.ts";

export const handlers: Handlers<typeof routes, TerminalsContext> = {
  ...coinHandlers,
  ...kioskHandlers,
  ...readerHandlers,
  ...simulationHandlers,
  ...terminalHandlers,
};
