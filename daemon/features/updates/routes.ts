// All routes of updates.
import { diskRoutes } from "./routes/disk.ts";
import { updateRoutes } from "./routes/updates.ts";

export const routes = { ...diskRoutes, ...updateRoutes };
