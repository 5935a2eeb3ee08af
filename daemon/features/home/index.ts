// The tasks on the console's home page.

import type { StartupCore } from "#core.ts";
import type { DiagnosisService } from "#features/diagnosis/index.ts";
import { RecentResults } from "#runtime/recent-results.ts";
import { type WatcherParts, watchChanges } from "./change-watcher.ts";
import type { HomeService, TaskSource } from "./service.ts";

export { handlers } from "./handlers.ts";
export type { HomeService, TaskSource } from "./service.ts";

export function start(
  core: StartupCore,
  { unwatched, isClockRight }: Pick<WatcherParts, "unwatched" | "isClockRight">,
  diagnosis: DiagnosisService,
  extraTasks: readonly TaskSource[],
): HomeService {
  if (core.role !== "observer")
    core.shutdown.add("unwatched changes", watchChanges({ ...core, unwatched, isClockRight }).stop);
  return { ...diagnosis, extraTasks, slowTasks: new RecentResults() };
}
