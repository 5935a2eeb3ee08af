// What the handlers of quotas, rights and rules need besides the core.
import type { Cluster } from "../../boxes/cluster.ts";
import type { Core } from "../../core.ts";

export interface LimitsService {
  readonly cluster: Pick<Cluster, "view">;
}

export type LimitsContext = Core & LimitsService;
