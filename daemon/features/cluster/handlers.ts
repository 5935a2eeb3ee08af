// All handlers of cluster.

import type { Handlers } from "../../http/handler.ts";
import { clusterHandlers } from "./handlers/cluster.ts";
import { heldPaymentHandlers } from "./handlers/held-payments.ts";
import { invitationHandlers } from "./handlers/invitations.ts";
import type { routes } from "./routes.ts";
import type { ClusterContext } from "./service.ts";

export const handlers: Handlers<typeof routes, ClusterContext> = {
  ...clusterHandlers,
  ...invitationHandlers,
  ...heldPaymentHandlers,
};
