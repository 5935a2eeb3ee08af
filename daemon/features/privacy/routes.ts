// All routes of privacy.
import { paperRoutes } from "./routes/papers.ts";
import { privacyRoutes } from "./routes/privacy.ts";

export const routes = {
  ...paperRoutes,
  ...privacyRoutes,
};
