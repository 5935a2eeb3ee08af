// Adds, changes and removes queues.

import { isName, type QueueName } from "#domain/ids.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { badInput, notFound, type Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findLimitedReach } from "../access/limited-reach.ts";
import { type CommandOf, type CommandTable, type Done, usualRules } from "../command-table.ts";
import { checkOriginals, originalsNote, withPrinterModels } from "../jobs/driver-passthrough.ts";
import { checkQueueDefaults } from "../jobs/print-options.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { auditChange, versionConflict } from "./setup-changes.ts";

export interface QueueCommands {
  /**
   * Adds or changes a queue; omitted fields keep their value. By default, a new queue accepts senders who
   * only state their name, and adapts its description of itself to each client that asks.
   */
  "set-queue": {
    input: {
      queue: Pick<Queue, "name" | "mode" | "printers"> & Partial<Queue>;
      makeDefault: boolean;
    } & SeenVersion;
    answer: Queue;
  };
  "remove-queue": { input: { queue: QueueName }; answer: Done };
}

export const queueCommands: CommandTable<QueueCommands> = {
  "set-queue": { decide: setQueue, ...usualRules.operator("equipment.change") },
  "remove-queue": { decide: removeQueue, ...usualRules.operator("equipment.change") },
};

type Command<N extends keyof QueueCommands> = CommandOf<QueueCommands, N>;

/** The audit row names this many printers, and counts the others. */
const maxPrintersInRow = 100;

function listSomePrinters({ printers }: Queue): string {
  const more = printers.length - maxPrintersInRow;
  return [...printers.slice(0, maxPrintersInRow), ...(more > 0 ? [`+${more}`] : [])].join(" ");
}

function setQueue(command: Command<"set-queue">, view: View): Queue | Refusal {
  const before = view.get(keys.queue(command.queue.name));
  if (isStale(command, before)) return versionConflict(command, "queue", command.queue.name);
  const version = nextVersion(before);
  const driver = command.queue.driver ? { driver: withPrinterModels(view, command.queue.driver) } : {};
  const queue: Queue = {
    leastStrength: "named",
    tell: "auto",
    ...before,
    ...command.queue,
    ...driver,
    version,
  };
  if (!isName(queue.name)) return badInput("queue", "name");
  if (queue.printers.length === 0) return badInput("printers", "too-few", { n: 1 });
  for (const name of queue.printers) if (!view.get(keys.printer(name))) return notFound("printer", name);
  const problem = checkQueueDefaults(view, queue, before) ?? checkOriginals(queue, command.queue);
  if (problem) return problem;
  view.put(keys.queue(queue.name), queue);
  // The default queue takes the documents of all sites, so one site's queue does not become it unasked.
  const isFirst = !view.get(keys.defaultQueue) && !findLimitedReach(command, "equipment.change", view);
  if (command.makeDefault || isFirst) view.put(keys.defaultQueue, queue.name);
  auditChange(
    view,
    command,
    "queue set",
    queue.name,
    `${queue.mode} ${listSomePrinters(queue)}${originalsNote(queue)}`,
  );
  return queue;
}

function removeQueue(command: Command<"remove-queue">, view: View): Done | Refusal {
  if (!view.get(keys.queue(command.queue))) return notFound("queue", command.queue);
  view.delete(keys.queue(command.queue));
  if (view.get(keys.defaultQueue) === command.queue) view.delete(keys.defaultQueue);
  return auditChange(view, command, "queue removed", command.queue);
}
