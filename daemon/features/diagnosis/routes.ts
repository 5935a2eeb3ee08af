// All routes of the diagnosis.
import { aboutRoutes } from "./routes/about.ts";
import { connectionRoutes } from "./routes/connections.ts";
import { logRoutes } from "./routes/log.ts";
import { serviceRoutes } from "./routes/services.ts";
import { boxRoutes } from "./routes/status.ts";

export { type FindingView, finding } from "./routes/status.ts";

export const routes = { ...aboutRoutes, ...logRoutes, ...serviceRoutes, ...connectionRoutes, ...boxRoutes };
