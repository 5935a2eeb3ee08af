// An appliance's updates, and the key of its disk.
import type { StartupCore } from "../../core.ts";
import { processor } from "../../runtime/machine.ts";
import { openDiskKey } from "./disk-key.ts";
import { startUpdatePolling } from "./server-updates.ts";
import { openUpdates } from "./updates.ts";
import type { UpdatesService } from "./service.ts";

export type { SelfTestState } from "./boot-health-check.ts";
export { readOfferedRelease } from "./server-updates.ts";
export { startTrialSelfTest } from "./trial-self-test.ts";
export { handlers } from "./handlers.ts";
export type { UpdatesService } from "./service.ts";

export function start(core: StartupCore): UpdatesService {
  const { data, config, settings, accounting, shutdown } = core;
  const updates = openUpdates({
    directory: config.updates.directory,
    trialMinutes: () => settings.wanted.updates.trialMinutes,
    architecture: processor,
  });
  const fromServer = startUpdatePolling({
    ...core,
    updates,
    address: () => settings.wanted.updates.server,
    // The boxes that take turns to install updates. Boxes that were removed from the cluster get no turn.
    boxes: () => accounting.query({ name: "boxes" }).filter(({ removed }) => !removed),
  });
  shutdown.add("updates", fromServer.stop);
  return { updates, diskKey: openDiskKey({ data }) };
}
