// The cluster in the API and on the command line. The work of a member is done in `daemon/boxes/`.
import type { ClusterService } from "./service.ts";

export { handlers } from "./handlers.ts";
export type { ClusterService } from "./service.ts";

export const start = (service: ClusterService): ClusterService => service;
