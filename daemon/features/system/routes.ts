// All API routes of the system feature.
import { aboutRoutes } from "./routes/about.ts";
import { diskRoutes } from "./routes/disk.ts";
import { establishmentRoutes } from "./routes/establishment.ts";
import { firstRunRoutes } from "./routes/first-run.ts";
import { inboxRoutes } from "./routes/inbox.ts";
import { logRoutes } from "./routes/log.ts";
import { placeRoutes } from "./routes/place.ts";
import { serviceRoutes } from "./routes/services.ts";
import { settingsRoutes } from "./routes/settings.ts";
import { setupRoutes } from "./routes/setup.ts";
import { boxRoutes } from "./routes/status.ts";
import { updateRoutes } from "./routes/updates.ts";

export const routes = {
  ...aboutRoutes,
  ...diskRoutes,
  ...establishmentRoutes,
  ...firstRunRoutes,
  ...inboxRoutes,
  ...logRoutes,
  ...placeRoutes,
  ...serviceRoutes,
  ...settingsRoutes,
  ...setupRoutes,
  ...boxRoutes,
  ...updateRoutes,
};
