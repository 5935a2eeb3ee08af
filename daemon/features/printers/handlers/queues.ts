// Queues: what users print to.
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { queueRoutes } from "../routes/queues.ts";
import { saveQueue } from "../queue-setup.ts";
import { queueView, zoneFindingView } from "../views.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { PrintersContext } from "../service.ts";
import { queueAddresses } from "../addresses.ts";

export const queueHandlers: Handlers<typeof queueRoutes, PrintersContext> = {
  "GET /api/v1/queues": async (deps) => {
    const { ipp } = deps.addresses();
    return { queues: deps.accounting.query({ name: "queues" }).map((queue) => queueView(deps, queue, ipp)) };
  },

  "PUT /api/v1/queues/{queue}": async (deps, { params, body, by }) => {
    const queue = await saveQueue(deps, params.queue, body, by);
    return isRefusal(queue) ? queue : queueView(deps, queue, deps.addresses().ipp);
  },

  "GET /api/v1/queues/zone": (deps) => ({ zone: deps.zoneOfQueues() }),

  "POST /api/v1/queues/zone/check": async ({ checkZone }, { body: { domain }, language }) => {
    const findings = await checkZone(domain);
    const lines = findings.map((finding) => zoneFindingView(finding, domain, language));
    return { found: lines.every(({ ok }) => ok), lines };
  },

  "GET /api/v1/queues/addresses": async (deps) => ({ queues: await queueAddresses(deps) }),

  "DELETE /api/v1/queues/{queue}": ({ accounting }, { params: { queue }, query, by }) =>
    query.ifEmpty && accounting.query({ name: "jobs", queue }).length > 0
      ? refuse("still-in-use", { kind: "queue", name: queue })
      : accounting.execute({ name: "remove-queue", by, queue }),
};
