// The API routes and commands for managing the cluster. The code that makes a box work as a cluster member is
// in `daemon/boxes/`.
import type { StartupCore } from "#core.ts";
import type { UpdatesService } from "#features/updates/index.ts";
import { startKeyPlaceReport } from "./box-contents.ts";
import type { ClusterService } from "./service.ts";

export { handlers } from "./handlers.ts";
export type { ClusterService } from "./service.ts";

export function start(
  core: StartupCore,
  { diskKey, ...service }: ClusterService & Pick<UpdatesService, "diskKey">,
): ClusterService {
  if (core.role !== "alone") startKeyPlaceReport(core, diskKey.place);
  return service;
}
