// The dependencies that the quota, access right and print rule handlers need in addition to `Core`.
import type { Cluster } from "#boxes/cluster.ts";
import type { Core } from "#core.ts";

export interface LimitsService {
  readonly cluster: Pick<Cluster, "view">;
}

export type LimitsContext = Core & LimitsService;
