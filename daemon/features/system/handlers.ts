// All API handlers of the system feature.

import type { Handlers } from "../../http/handler.ts";
import { aboutHandlers } from "./handlers/about.ts";
import { diskHandlers } from "./handlers/disk.ts";
import { establishmentHandlers } from "./handlers/establishment.ts";
import { firstRunHandlers } from "./handlers/first-run.ts";
import { inboxHandlers } from "./handlers/inbox.ts";
import { logHandlers } from "./handlers/log.ts";
import { placeHandlers } from "./handlers/place.ts";
import { serviceHandlers } from "./handlers/services.ts";
import { settingsHandlers } from "./handlers/settings.ts";
import { setupHandlers } from "./handlers/setup.ts";
import { boxHandlers } from "./handlers/status.ts";
import { updateHandlers } from "./handlers/updates.ts";
import type { routes } from "./routes.ts";
import type { SystemContext } from "./service.ts";

export const handlers: Handlers<typeof routes, SystemContext> = {
  ...aboutHandlers,
  ...diskHandlers,
  ...establishmentHandlers,
  ...firstRunHandlers,
  ...inboxHandlers,
  ...logHandlers,
  ...placeHandlers,
  ...serviceHandlers,
  ...settingsHandlers,
  ...setupHandlers,
  ...boxHandlers,
  ...updateHandlers,
};
