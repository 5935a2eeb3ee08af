// The API routes and commands for managing the cluster. The code that makes a box work as a cluster member is
// in `daemon/boxes/`.
import type { ClusterService } from "./service.ts";

export { handlers } from "./handlers.ts";
export type { ClusterService } from "./service.ts";

export const start = (service: ClusterService): ClusterService => service;
