// The updates of an appliance and of a whole cluster, and the key of an appliance's disk.
import { join } from "node:path";
import type { StartupCore } from "#core.ts";
import type { ClusterAccess, Engine } from "#membership/engine.ts";
import { processor } from "#runtime/machine.ts";
import { runEvery } from "#runtime/periodic-tasks.ts";
import { openDiskKey } from "./disk-key.ts";
import { type MemberParts, RolloutMember } from "./rollout-member.ts";
import { openRollouts, type Rollouts } from "./rollouts.ts";
import { isUpdateHour, startUpdatePolling } from "./server-updates.ts";
import type { UpdatesService } from "./service.ts";
import { SharedFiles } from "./shared-files.ts";
import { openUpdates } from "./updates.ts";
import { checkOtherVoters, serveSteadiness } from "./voter-check.ts";

export { handlers } from "./handlers.ts";
export { findCulprit } from "./rollout-progress.ts";
export { readOfferedRelease } from "./server-updates.ts";
export type { UpdatesService } from "./service.ts";
export { startTrialSelfTest } from "./trial-self-test.ts";
export { isOnTrial } from "./updates.ts";
export { toUpdateStateView } from "./views.ts";

const stepIntervalMs = 3_000;

export function start(core: StartupCore, engine: Engine): UpdatesService {
  const { box, data, config, settings, accounting, cutOff, shutdown } = core;
  const { clustered } = engine;
  const updates = openUpdates({
    directory: config.updates.directory,
    trialMinutes: () => settings.wanted.updates.trialMinutes,
    architecture: processor,
    // A box that is shut out has no vote to lose, and may need the update to get back in.
    checkVoters: async () =>
      clustered && !cutOff.shutOut()
        ? checkOtherVoters(clustered.peers, box, accounting.query({ name: "boxes" }))
        : undefined,
  });
  if (clustered)
    serveSteadiness(clustered.peers, async () => {
      const hasEtcd = (await engine.raftProgress?.()) !== undefined;
      return hasEtcd && cutOff.since() === undefined && !(await updates.isInstalling());
    });
  const isNight = (): boolean => isUpdateHour(core.clock.now(), core.zone);
  const rollouts = clustered && startRollouts(core, clustered, { updates, isNight });
  const fromServer = startUpdatePolling({
    ...core,
    updates,
    rollouts,
    isNight,
    address: () => (cutOff.since() === undefined ? settings.wanted.updates.server : undefined),
  });
  shutdown.add("updates", fromServer.stop);
  return { updates, rollouts, diskKey: openDiskKey({ data }) };
}

function startRollouts(
  core: StartupCore,
  { peers, neighbours }: ClusterAccess,
  { updates, isNight }: Pick<MemberParts, "updates" | "isNight">,
): Rollouts {
  const stopping = new AbortController();
  const folder = join(core.config.updates.directory ?? core.data, "rollout");
  const parts: MemberParts = {
    ...core,
    updates,
    isNight,
    architecture: processor,
    files: new SharedFiles(folder, peers, updates.check),
    isSilent: (box) => neighbours.of(box)?.silent === true,
    signal: stopping.signal,
  };
  const member = new RolloutMember(parts);
  const step = () => (core.cutOff.since() === undefined ? member.step() : undefined);
  const steps = runEvery(stepIntervalMs, "take part in an update", step, core);
  core.shutdown.add("rollout", () => {
    stopping.abort();
    return steps.stop();
  });
  return openRollouts(parts);
}
