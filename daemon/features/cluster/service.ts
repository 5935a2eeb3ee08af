// What the handlers of the cluster need besides the core.
import type { Cluster } from "../../boxes/cluster.ts";
import type { Core } from "../../core.ts";

export interface ClusterService {
  readonly cluster: Cluster;
}

export type ClusterContext = Core & ClusterService;
