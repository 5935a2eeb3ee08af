// The real settings service for API tests, without a settings file.
import { type LayeredConfig, loadLayers } from "#config/index.ts";
import { BoxSettings } from "#settings/layered-settings.ts";
import { partial } from "../partial.ts";
import type { BoxParts } from "./api-parts.ts";

const emptyLog = { newestFirst: async function* () {}, oldest: async () => undefined };

export const settingsWithoutFile: Pick<
  BoxParts,
  "settings" | "sharedSettings" | "restart" | "logFiles" | "securityLog" | "routes" | "raftProgress"
> = {
  settings: new BoxSettings(
    { data: "nowhere", flags: {}, judge: () => [] },
    loadLayers([]) as LayeredConfig,
    {},
  ),
  sharedSettings: partial({ isOn: false }),
  restart: () => undefined,
  logFiles: { ...emptyLog, general: emptyLog },
  securityLog: emptyLog,
  routes: {},
  raftProgress: async () => undefined,
};
