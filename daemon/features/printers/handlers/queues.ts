// Queues: what users print to.
import { defined } from "../../../domain/defined.ts";
import type { Queue } from "../../../domain/printing.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { fill } from "../../../words/index.ts";
import { printAddress } from "../../../runtime/addresses.ts";
import type { QueueView, queueRoutes } from "../routes/queues.ts";
import { driverOfRequest, originalsView } from "./drivers.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { PrintersContext } from "../service.ts";
import { queueAddresses } from "../addresses.ts";

export const queueHandlers: Handlers<typeof queueRoutes, PrintersContext> = {
  "GET /api/v1/queues": async (deps) => {
    const { ipp } = deps.addresses();
    return { queues: deps.accounting.ask({ name: "queues" }).map((queue) => queueView(deps, queue, ipp)) };
  },

  "PUT /api/v1/queues/{queue}": async (deps, { params, body, by }) => {
    const {
      mode,
      printers,
      title,
      trustedComputers,
      least,
      release,
      tell,
      closed,
      paused,
      makeDefault,
      version,
    } = body;
    const queue = {
      name: params.queue,
      mode,
      printers,
      ...defined({ title, trustedComputers, leastStrength: least, release, tell, closed }),
      ...defined({ defaults: body.defaults }),
      ...defined({ driver: body.driver && driverOfRequest(body.driver, printers), raw: body.raw }),
      ...(paused === undefined
        ? {}
        : pausing(paused, deps.accounting.ask({ name: "queue", queue: params.queue }))),
    };
    const outcome = await deps.accounting.propose({
      name: "set-queue",
      by,
      queue,
      makeDefault,
      ...defined({ version }),
    });
    return isRefusal(outcome) ? outcome : queueView(deps, outcome, deps.addresses().ipp);
  },

  "GET /api/v1/queues/zone": (deps) => ({ zone: deps.zoneOfQueues() }),

  "POST /api/v1/queues/zone/check": async ({ checkZone }, { body: { domain }, language }) => {
    const findings = await checkZone(domain);
    const lines = findings.map(({ service, problem, host = "" }) => {
      const facts = {
        domain,
        host,
        queue: service?.name ?? "",
        type: service?.type ?? "",
        port: String(service?.port ?? ""),
      };
      const key =
        problem === undefined ? (service ? "zone.found" : "zone.browse.found") : (`zone.${problem}` as const);
      return { ok: problem === undefined, sentence: fill(language, key, facts) };
    });
    return { found: lines.every(({ ok }) => ok), lines };
  },

  "GET /api/v1/queues/addresses": async (deps) => ({ queues: await queueAddresses(deps) }),

  "DELETE /api/v1/queues/{queue}": ({ accounting }, { params: { queue }, query, by }) =>
    query.ifEmpty && accounting.ask({ name: "jobs", queue }).length > 0
      ? refuse("still-in-use", { kind: "queue", name: queue })
      : accounting.propose({ name: "remove-queue", by, queue }),
};

/** One that holds only what is new stays so when the rest of it is changed. */
const pausing = (paused: boolean, before: Queue | undefined): Pick<Queue, "pausedSince"> => ({
  pausedSince: paused ? before?.pausedSince || 0 : false,
});

function queueView(deps: PrintersContext, queue: Queue, ipp: string): QueueView {
  return {
    name: queue.name,
    mode: queue.mode,
    printers: [...queue.printers],
    ...(queue.title ? { title: queue.title } : {}),
    trustedComputers: [...(queue.trustedComputers ?? [])],
    release: queue.release ?? "manual",
    least: queue.leastStrength,
    tell: queue.tell,
    closed: queue.closed ?? false,
    paused: queue.pausedSince !== undefined && queue.pausedSince !== false,
    ...originalsView(queue),
    default: deps.accounting.ask({ name: "default-queue" })?.name === queue.name,
    defaults: queue.defaults ?? {},
    uri: printAddress(ipp, queue.name),
    version: queue.version ?? 1,
  };
}
