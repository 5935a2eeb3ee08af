// Cluster: lists its boxes and starts the acts of `daemon/boxes/`, each logged with its author.
import { mayTakeOver } from "../../../domain/cluster-view.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { clusterRoutes } from "../routes/cluster.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { ClusterContext } from "../service.ts";

export const clusterHandlers: Handlers<typeof clusterRoutes, ClusterContext> = {
  "GET /api/v1/outage": ({ cutOff }) => {
    const since = cutOff.since();
    return since === undefined ? {} : { since };
  },

  "GET /api/v1/cluster": ({ cluster }, { language }) => cluster.view(language),

  "POST /api/v1/cluster": (deps, { by }) => begun(deps, () => deps.cluster.found(by)),

  "POST /api/v1/cluster/tokens": ({ cluster }, { body, by }) => cluster.token(by, body.replaces),

  "POST /api/v1/cluster/membership": (deps, { body, by }) =>
    begun(deps, () => deps.cluster.join(body.token, by)),

  "DELETE /api/v1/cluster/membership": (deps, { query, by }) =>
    begun(deps, () => deps.cluster.leave(by, query.forget)),

  "POST /api/v1/cluster/boxes/{box}/vote": async ({ cluster }, { params, by }) =>
    (await cluster.setRole(params.box, "voter", by)) ?? { done: true },

  "DELETE /api/v1/cluster/boxes/{box}/vote": async ({ cluster }, { params, by }) =>
    (await cluster.setRole(params.box, "observer", by)) ?? { done: true },

  "DELETE /api/v1/cluster/boxes/{box}": async ({ cluster }, { params, query, by }) =>
    (await cluster.remove(params.box, query.reason, by)) ?? { done: true },

  "POST /api/v1/cluster/boxes/{box}/passed-over": async ({ cluster }, { params, by }) =>
    (await cluster.passOver(params.box, by)) ?? { done: true },

  "DELETE /api/v1/cluster/boxes/{box}/holdings": ({ cluster }, { params, query, by }) =>
    cluster.free(params.box, query.reason, by),

  "POST /api/v1/cluster/recovery": (deps, { body, by }) =>
    begun(deps, () => deps.cluster.recover(body.name, by)),

  "POST /api/v1/cluster/takeover": async (deps, { body, by, language }) => {
    if (!mayTakeOver(await deps.cluster.view(language))) return refuse("cluster-answers");
    return begun(deps, () => deps.cluster.recover(body.name, by));
  },

  "POST /api/v1/cluster/resumption": async ({ cutOff }, { body, by }) =>
    (await cutOff.resume(by, body.reason)) ?? { done: true },
};

/** Time at which the box was started: a client that waits for a restart asks until it changes. */
async function begun(deps: ClusterContext, act: () => ReturnType<ClusterContext["cluster"]["leave"]>) {
  const { startedAt } = deps; // a moment after the act the box stops
  const refused = await act();
  return isRefusal(refused) ? refused : { startedAt };
}
