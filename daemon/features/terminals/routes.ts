// All API routes of the terminals feature.
import { coinRoutes } from "./routes/coins.ts";
import { kioskRoutes } from "./routes/kiosk.ts";
import { readerRoutes } from "./routes/readers.ts";
import { simulationRoutes } from "./routes/simulation.ts";
import { siteDeviceRoutes } from "./routes/site-devices.ts";
import { terminalRoutes } from "./routes/terminals.ts";
import { walkUpRoutes } from "./routes/walk-up.ts";

export const routes = {
  ...coinRoutes,
  ...kioskRoutes,
  ...readerRoutes,
  ...simulationRoutes,
  ...siteDeviceRoutes,
  ...terminalRoutes,
  ...walkUpRoutes,
};
