// Browsers that want messages while no page is open.
import { isPushService } from "../../../domain/push-address.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { pushRoutes } from "../routes/push.ts";
import type { Handlers } from "../../../http/handler.ts";
import { keyOf } from "../push/sender.ts";

export const pushHandlers: Handlers<typeof pushRoutes> = {
  "GET /api/v1/me/push": (deps, { me }) => ({
    key: keyOf(deps).public,
    endpoints: deps.accounting.query({ name: "push-addresses", user: me.id }).map(({ endpoint }) => endpoint),
  }),

  "PUT /api/v1/me/push": async (deps, { me, body, by }) => {
    if (!isPushService(body.endpoint)) return refuse("bad-input", { field: "endpoint" });
    const outcome = await deps.accounting.execute({ name: "add-push", by, user: me.id, push: body });
    return isRefusal(outcome) ? outcome : { done: true };
  },

  "DELETE /api/v1/me/push": (deps, { me, query, by }) =>
    deps.accounting.execute({ name: "remove-push", by, user: me.id, endpoint: query.endpoint }),
};
