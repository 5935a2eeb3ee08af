// The real settings service for API tests, without a settings file.
import { type LayeredConfig, loadLayers } from "../../config/index.ts";
import { BoxSettings } from "../../daemon/layered-settings.ts";
import type { BoxParts } from "./api-parts.ts";

export const settingsWithoutFile: Pick<BoxParts, "settings" | "restart" | "logFiles"> = {
  settings: new BoxSettings(
    { data: "nowhere", flags: {}, judge: () => [] },
    loadLayers([]) as LayeredConfig,
    {},
  ),
  restart: () => undefined,
  logFiles: { newestFirst: async function* () {}, oldest: async () => undefined },
};
