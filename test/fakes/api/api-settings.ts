// The real settings service for API tests, without a settings file.
import { type LayeredConfig, loadLayers } from "#config/index.ts";
import { BoxSettings } from "#settings/layered-settings.ts";
import { SettingsInState } from "#settings/settings-in-state.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { partial } from "../partial.ts";
import type { BoxParts } from "./api-parts.ts";

const emptyLog = { newestFirst: async function* () {}, oldest: async () => undefined };

/** Returns the default settings. A change is saved in the folder `data`. */
export const createDefaultSettings = (data: string): BoxSettings =>
  new BoxSettings({ data, flags: {}, judge: () => [] }, loadLayers([]) as LayeredConfig, {});

const settings = createDefaultSettings("nowhere");

export const settingsWithoutFile: Pick<
  BoxParts,
  "settings" | "restart" | "logFiles" | "securityLog" | "routes" | "raftProgress"
> = {
  settings,
  restart: () => undefined,
  logFiles: { ...emptyLog, general: emptyLog },
  securityLog: emptyLog,
  routes: {},
  raftProgress: async () => undefined,
};

/** The box shares no settings, but it knows the cluster's members from the state. */
export const unsharedSettings = (reader: StateReader): BoxParts["sharedSettings"] =>
  partial({
    of: async () => settings,
    isOverridden: () => false,
    listDifferences: () => [],
    get state() {
      return new SettingsInState(reader);
    },
  });
