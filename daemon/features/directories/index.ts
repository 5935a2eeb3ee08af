// Keeps people in step with their sources: LDAP, Microsoft, Google, SCIM, and lists that are read again.

import { join } from "node:path";
import type { StartupCore } from "#core.ts";
import type { StartedLists } from "#features/lists/index.ts";
import { ScimUpkeep } from "./scim/scim-upkeep.ts";
import type { DirectoriesService } from "./service.ts";
import { SourceRuns } from "./sources/sync-runner.ts";

export { listEndingSecrets } from "./cloud-findings.ts";
export { handlers } from "./handlers.ts";
export { createPasswordDirectories } from "./ldap-password-check.ts";
export { eraseFromPushed } from "./scim/scim-erasure.ts";
export { listPushedAbout } from "./scim/scim-reader.ts";
export { addScimServer } from "./scim/scim-server.ts";
export type { DirectoriesService } from "./service.ts";
export { listSourceAddresses, trySavedSource } from "./source-setup.ts";
export { describeSourceProblem } from "./source-view.ts";
export { deriveUserId } from "./sources/person-id.ts";

interface DirectoriesNeeds extends Pick<DirectoriesService, "certificates" | "addresses"> {
  readonly lists: StartedLists;
}

export function start(core: StartupCore, { lists, ...network }: DirectoriesNeeds): DirectoriesService {
  const { data, config, log, shutdown } = core;
  const sources = new SourceRuns({
    ...core,
    pins: lists.pins,
    findBooking: lists.findBooking,
    log: log.child("sources"),
    folder: join(data, "lists"),
    mayRead: core.role !== "observer",
    language: () => config.language,
  });
  shutdown.add("sources", sources.start());
  const pushes = new ScimUpkeep({ ...core, sources, log: log.child("sources") });
  shutdown.add("SCIM", pushes.start());
  return {
    ...network,
    pushes,
    sources,
  };
}
