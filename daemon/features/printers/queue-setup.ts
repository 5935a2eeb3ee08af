// Adds and changes queues.
import type { Actor } from "../../domain/ledger.ts";
import type { Core } from "../../core.ts";
import type { Call } from "../../http/handler.ts";
import type { queueRoutes } from "./routes/queues.ts";
import type { PrinterName, QueueName } from "../../domain/ids.ts";
import type { QueueDriver } from "../../domain/queue-driver.ts";
import type { Queue } from "../../domain/printing.ts";
import type { Refusal } from "../../domain/refusal.ts";
import { defined } from "../../domain/defined.ts";

type QueueSettings = Call<(typeof queueRoutes)["PUT /api/v1/queues/{queue}"]>["body"];

export function saveQueue(
  { accounting }: Core,
  name: QueueName,
  settings: QueueSettings,
  by: Actor,
): Promise<Queue | Refusal> {
  const { mode, printers, title, trustedComputers, least, release, tell, closed } = settings;
  const { defaults, driver, raw, paused, makeDefault, version } = settings;
  const queue = {
    name,
    mode,
    printers,
    ...defined({ title, trustedComputers, leastStrength: least, release, tell, closed, defaults }),
    ...defined({ driver: driver && driverOfRequest(driver, printers), raw }),
    ...(paused === undefined ? {} : pausing(paused, accounting.query({ name: "queue", queue: name }))),
  };
  return accounting.execute({ name: "set-queue", by, queue, makeDefault, ...defined({ version }) });
}

/** The driver of a request as the state keeps it; `setQueue` adds the printers' models. */
function driverOfRequest(
  { printers, ...driver }: Omit<QueueDriver, "printers"> & { readonly printers?: readonly PrinterName[] },
  all: readonly PrinterName[],
): QueueDriver {
  return { ...driver, printers: (printers ?? all).map((name) => ({ name, makeModel: "" })) };
}

/** One that holds only what is new stays so when the rest of it is changed. */
const pausing = (paused: boolean, before: Queue | undefined): Pick<Queue, "pausedSince"> => ({
  pausedSince: paused ? before?.pausedSince || 0 : false,
});
