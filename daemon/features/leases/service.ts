// What the handlers of leases need in addition to `Core`.
import type { Core } from "#core.ts";
import type { RecentResults } from "#runtime/recent-results.ts";
import type { LeaseFigures } from "./routes.ts";

export interface LeasesService {
  readonly leaseFigures: RecentResults<LeaseFigures>;
}

export type LeasesContext = Core & LeasesService;
