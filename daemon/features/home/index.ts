// The tasks on the console's home page.

import type { DiagnosisService } from "#features/diagnosis/index.ts";
import { RecentResults } from "#runtime/recent-results.ts";
import type { HomeService, TaskSource } from "./service.ts";

export { handlers } from "./handlers.ts";
export type { HomeService, TaskSource } from "./service.ts";

export function start(diagnosis: DiagnosisService, extraTasks: readonly TaskSource[]): HomeService {
  return { ...diagnosis, extraTasks, slowTasks: new RecentResults() };
}
