// What the handlers of the home page need in addition to `Core`.
import type { Core } from "#core.ts";
import type { DiagnosisService } from "#features/diagnosis/index.ts";
import type { RecentResults } from "#runtime/recent-results.ts";
import type { TaskView } from "./routes.ts";

export interface HomeService extends DiagnosisService {
  /** Caches the tasks that are slow to compute on a large site. */
  readonly slowTasks: RecentResults<readonly TaskView[]>;
}

export type HomeContext = Core & HomeService;
