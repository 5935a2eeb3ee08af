// All routes of cluster.
import { clusterRoutes } from "./routes/cluster.ts";
import { invitationRoutes } from "./routes/invitations.ts";

export type { ClusterBoxView, ClusterView } from "../../domain/cluster-view.ts";

export const routes = {
  ...clusterRoutes,
  ...invitationRoutes,
};
