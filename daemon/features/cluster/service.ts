// The dependencies that the cluster's API handlers need in addition to `Core`.
import type { Cluster } from "../../boxes/cluster.ts";
import type { Core } from "../../core.ts";

export interface ClusterService {
  readonly cluster: Cluster;
}

export type ClusterContext = Core & ClusterService;
