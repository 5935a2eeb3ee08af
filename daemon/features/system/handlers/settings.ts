// Settings: shown in the reader's language, changed, and taken into effect by a restart.
import type { settingsRoutes } from "../routes/settings.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { SystemContext } from "../service.ts";
import { changeSettings } from "../../../http/change-settings.ts";
import { settingsView } from "../settings-view.ts";

export const settingsHandlers: Handlers<typeof settingsRoutes, SystemContext> = {
  "GET /api/v1/settings": (deps, { language }) => settingsView(deps, language),

  "PATCH /api/v1/settings": async (deps, { body, by, language }) => {
    return (await changeSettings(deps, { ...body, by: by.name }, language)) ?? settingsView(deps, language);
  },

  "POST /api/v1/box/restart": async (deps, { by }) => {
    const { startedAt } = deps;
    deps.log.info("a restart was asked for", { by: by.name });
    deps.restart();
    return { startedAt };
  },
};
