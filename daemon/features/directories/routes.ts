// All routes of directories.
import { scimRoutes } from "./routes/scim.ts";
import { sourceRoutes } from "./routes/sources.ts";

export const routes = { ...scimRoutes, ...sourceRoutes };
