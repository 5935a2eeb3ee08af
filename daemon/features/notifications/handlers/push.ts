// Handlers for web push subscriptions, through which browsers get messages while no page is open.
import { isPushService } from "../../../domain/reports/push-address.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { derivePushKey } from "../push/sender.ts";
import type { pushRoutes } from "../routes/push.ts";

export const pushHandlers: Handlers<typeof pushRoutes> = {
  "GET /api/v1/me/push": (core, { me }) => ({
    key: derivePushKey(core).public,
    endpoints: core.accounting.query({ name: "push-addresses", user: me.id }).map(({ endpoint }) => endpoint),
  }),

  "PUT /api/v1/me/push": async (core, { me, body, by }) => {
    if (!isPushService(body.endpoint)) return refuse("bad-input", { field: "endpoint" });
    const outcome = await core.accounting.execute({ name: "add-push", by, user: me.id, push: body });
    return isRefusal(outcome) ? outcome : { done: true };
  },

  "DELETE /api/v1/me/push": (core, { me, query, by }) =>
    core.accounting.execute({ name: "remove-push", by, user: me.id, endpoint: query.endpoint }),
};
