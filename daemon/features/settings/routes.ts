// All routes of the settings.
import { establishmentRoutes } from "./routes/establishment.ts";
import { placeRoutes } from "./routes/place.ts";
import { settingsRoutes } from "./routes/settings.ts";
import { undoRoutes } from "./routes/undo.ts";

export const routes = { ...establishmentRoutes, ...placeRoutes, ...settingsRoutes, ...undoRoutes };
