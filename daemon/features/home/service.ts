// What the handlers of the home page need in addition to `Core`.

import type { z } from "zod";
import type { Contract } from "#contract.ts";
import type { Core } from "#core.ts";
import type { Permission } from "#domain/access/role-permissions.ts";
import type { User } from "#domain/people/user.ts";
import type { DiagnosisService } from "#features/diagnosis/index.ts";
import type { RecentResults } from "#runtime/recent-results.ts";

export type HomeRoutes = Pick<Contract, "GET /api/v1/inbox" | "DELETE /api/v1/inbox/changes/{change}">;
export type InboxView = z.output<HomeRoutes["GET /api/v1/inbox"]["answer"]>;
export type TaskView = InboxView["tasks"][number];

/** Tasks that an extra adds to the inbox. */
export interface TaskSource {
  /** The permission with which this user sees the tasks. `list` reads only within its sites and departments. */
  readonly permissionOf: (user: User) => Permission;
  readonly list: (scoped: Core) => readonly TaskView[];
}

export interface HomeService extends DiagnosisService {
  /** Caches the tasks that are slow to compute on a large site. */
  readonly slowTasks: RecentResults<readonly TaskView[]>;
  readonly extraTasks: readonly TaskSource[];
}

export type HomeContext = Core & HomeService;
