// Handlers for the cluster: they list its boxes and start the operations in `daemon/boxes/`, which log who
// requested them.
import { mayTakeOver } from "../../../domain/boxes/cluster-view.ts";
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { clusterRoutes } from "../routes/cluster.ts";
import type { ClusterContext } from "../service.ts";

export const clusterHandlers: Handlers<typeof clusterRoutes, ClusterContext> = {
  "GET /api/v1/outage": ({ cutOff }) => defined({ since: cutOff.since(), shutOut: cutOff.shutOut() }),

  "GET /api/v1/cluster": ({ cluster }, { language }) => cluster.view(language),

  "POST /api/v1/cluster": (context, { by }) => runWithRestart(context, () => context.cluster.found(by)),

  "POST /api/v1/cluster/tokens": ({ cluster }, { body, by }) => cluster.token(by, body.replaces),

  "POST /api/v1/cluster/membership": (context, { body, by }) =>
    runWithRestart(context, () => context.cluster.join(body.token, by)),

  "DELETE /api/v1/cluster/membership": (context, { query, by }) =>
    runWithRestart(context, () => context.cluster.leave(by, query.forget)),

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

  "POST /api/v1/cluster/recovery": (context, { body, by }) =>
    runWithRestart(context, () => context.cluster.recover(body.name, by)),

  "POST /api/v1/cluster/takeover": async (context, { body, by, language }) => {
    if (!mayTakeOver(await context.cluster.view(language))) return refuse("cluster-answers");
    return runWithRestart(context, () => context.cluster.recover(body.name, by));
  },

  "POST /api/v1/cluster/resumption": async ({ cutOff }, { body, by }) =>
    (await cutOff.resume(by, body.reason)) ?? { done: true },
};

/**
 * Runs an operation that restarts the box, and returns the box's start time from before the restart. The
 * client polls until the box reports a different start time.
 */
async function runWithRestart(
  context: ClusterContext,
  act: () => ReturnType<ClusterContext["cluster"]["leave"]>,
) {
  const { startedAt } = context; // read before the operation, because the box stops right after it
  const refused = await act();
  return isRefusal(refused) ? refused : { startedAt };
}
