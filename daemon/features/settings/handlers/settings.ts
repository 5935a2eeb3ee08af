// Handlers that list the settings in the reader's language, change them, and restart the box to apply them.

import { changeSettings, isSensitiveSetting } from "../../../http/change-settings.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { settingsRoutes } from "../routes/settings.ts";
import type { SettingsContext } from "../service.ts";
import { buildSettingsView } from "../settings-view.ts";

export const settingsHandlers: Handlers<typeof settingsRoutes, SettingsContext> = {
  "GET /api/v1/settings": (context, { language }) => buildSettingsView(context, language),

  "PATCH /api/v1/settings": {
    needsFreshProof: (_, { body }) => Object.keys(body.values).some(isSensitiveSetting),
    handle: async (context, { body, by, language }) =>
      (await changeSettings(context, { ...body, by: by.name }, language)) ??
      buildSettingsView(context, language),
  },

  "POST /api/v1/box/restart": async (context, { by }) => {
    const { startedAt } = context;
    context.log.info("a restart was asked for", { by: by.name });
    context.restart();
    return { startedAt };
  },
};
