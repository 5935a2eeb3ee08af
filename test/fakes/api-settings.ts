// Settings of a box for tests of the API: the real ones, with no file behind them.
import { type LayeredConfig, loadLayers } from "../../config/index.ts";
import { BoxSettings } from "../../daemon/settings.ts";
import type { BoxParts } from "./api-parts.ts";

export const settingsOfNobody: Pick<BoxParts, "settings" | "restart" | "kept"> = {
  settings: new BoxSettings(
    { data: "nowhere", flags: {}, judge: () => [] },
    loadLayers([]) as LayeredConfig,
    {},
  ),
  restart: () => undefined,
  kept: { newestFirst: async function* () {}, oldest: async () => undefined },
};
