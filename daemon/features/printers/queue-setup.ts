// Adds, changes and removes queues.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName, QueueName } from "#domain/ids.ts";
import { isHeld, isUnowned } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Queue } from "#domain/printers/printing.ts";
import type { QueueDriver } from "#domain/printers/queue-driver.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { dropDanglingNames } from "#http/dangling-names.ts";
import type { Call } from "#http/handler.ts";
import { runIfAllPass } from "#http/successors.ts";
import { inTurns } from "#runtime/event-loop.ts";
import type { Outcome } from "#state/commands.ts";
import type { queueRoutes } from "./routes/queues.ts";

type QueueSettings = Call<(typeof queueRoutes)["PUT /api/v1/queues/{queue}"]>["body"];

export function saveQueue(
  { accounting }: Core,
  name: QueueName,
  settings: QueueSettings,
  by: Actor,
): Promise<Queue | Refusal> {
  const { least, driver, paused, makeDefault, version, ...plain } = settings;
  const queue = {
    name,
    ...plain,
    ...defined({ leastStrength: least, driver: driver && toStoredDriver(driver, plain.printers) }),
    ...(paused === undefined
      ? {}
      : buildPauseField(paused, accounting.query({ name: "queue", queue: name }))),
  };
  return accounting.execute({ name: "set-queue", by, queue, makeDefault, ...defined({ version }) });
}

/**
 * Converts a queue's driver, as given in an API request, to its stored form. The printers' models are left
 * empty; `setQueue` fills them in later.
 */
function toStoredDriver(
  { printers, ...driver }: Omit<QueueDriver, "printers"> & { readonly printers?: readonly PrinterName[] },
  queuePrinters: readonly PrinterName[],
): QueueDriver {
  return { ...driver, printers: (printers ?? queuePrinters).map((name) => ({ name, makeModel: "" })) };
}

/**
 * Builds a queue's `pausedSince` field. A queue that is already paused keeps its original pause time. This
 * matters for a paused queue that holds back only the jobs sent after that time: editing the queue must not
 * change which jobs are held back.
 */
const buildPauseField = (paused: boolean, before: Queue | undefined): Pick<Queue, "pausedSince"> => ({
  pausedSince: paused ? before?.pausedSince || 0 : false,
});

/** Removes a queue in which no document waits. With `ifEmpty`, one that is being printed keeps it too. */
export async function removeQueue(
  core: Core,
  queue: QueueName,
  { ifEmpty, successor }: { readonly ifEmpty?: boolean; readonly successor?: QueueName },
  by: Actor,
): Promise<Outcome<"remove-queue">> {
  const { accounting } = core;
  if (ifEmpty && accounting.query({ name: "jobs", queue }).length > 0)
    return refuse("still-in-use", { kind: "queue", name: queue });
  if (successor !== undefined)
    return runIfAllPass(
      core,
      by,
      async (core, by) =>
        (await handQueueOver(core, queue, successor, by)) ?? removeQueue(core, queue, {}, by),
    );
  const outcome = await accounting.execute({ name: "remove-queue", by, queue });
  // It may have had more personal addresses than one transaction takes. If this is refused, they are a task.
  const named = { kind: "queue", name: queue } as const;
  if (!isRefusal(outcome) && accounting.query({ name: "keys-naming", named, prefix: "/q/token/" }).length > 0)
    await dropDanglingNames({ accounting }, [named], by);
  return outcome;
}

/** Documents without an owner cannot be moved, and go on refusing the removal. */
async function handQueueOver(
  { accounting }: Core,
  queue: QueueName,
  successor: QueueName,
  by: Actor,
): Promise<Refusal | undefined> {
  if (successor === queue) return badInput("successor", "itself");
  const next = accounting.query({ name: "queue", queue: successor });
  if (!next) return notFound("queue", successor);
  for await (const job of inTurns(accounting.query({ name: "jobs", queue }))) {
    if (!isHeld(job) || isUnowned(job)) continue;
    const moved = await accounting.execute({ name: "move-job", by, job: job.id, queue: successor });
    if (isRefusal(moved)) return moved;
  }
  if (accounting.query({ name: "default-queue" })?.name !== queue) return undefined;
  const { name, mode, printers, version } = next;
  const outcome = await accounting.execute({
    name: "set-queue",
    by,
    queue: { name, mode, printers },
    makeDefault: true,
    ...defined({ version }),
  });
  return isRefusal(outcome) ? outcome : undefined;
}
