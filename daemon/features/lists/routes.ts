// All routes of imported lists.
import { importRoutes } from "./routes/imports.ts";
import { movingRoutes } from "./routes/moving.ts";
import { newcomerRoutes } from "./routes/newcomers.ts";
import { schoolYearRoutes } from "./routes/school-year.ts";

export { importFields } from "./reading/import-fields.ts";
export { creditAs, importQuery } from "./routes/imports.ts";
export { readingQuery } from "./routes/list-reading.ts";

export const routes = { ...importRoutes, ...movingRoutes, ...newcomerRoutes, ...schoolYearRoutes };
