// All handlers of the settings.
import type { Handlers } from "../../http/handler.ts";
import { establishmentHandlers } from "./handlers/establishment.ts";
import { placeHandlers } from "./handlers/place.ts";
import { settingsHandlers } from "./handlers/settings.ts";
import type { routes } from "./routes.ts";
import type { SettingsContext } from "./service.ts";

export const handlers: Handlers<typeof routes, SettingsContext> = {
  ...establishmentHandlers,
  ...placeHandlers,
  ...settingsHandlers,
};
