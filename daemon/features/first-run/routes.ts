// All routes of the first run.
import { firstRunRoutes } from "./routes/first-run.ts";
import { setupRoutes } from "./routes/setup.ts";

export const routes = { ...firstRunRoutes, ...setupRoutes };
