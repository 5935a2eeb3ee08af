// All routes of directories.
import { importRoutes } from "./routes/imports.ts";
import { newcomerRoutes } from "./routes/newcomers.ts";
import { schoolYearRoutes } from "./routes/school-year.ts";
import { scimRoutes } from "./routes/scim.ts";
import { sourceRoutes } from "./routes/sources.ts";

export const routes = {
  ...importRoutes,
  ...newcomerRoutes,
  ...schoolYearRoutes,
  ...sourceRoutes,
  ...scimRoutes,
};
