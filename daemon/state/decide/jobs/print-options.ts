// Validates print options in a job's ticket and in a queue's defaults.
import type { Ticket } from "#domain/jobs/document.ts";
import { areCompatible, bindsSheets, finishesOf } from "#domain/jobs/options/finishings.ts";
import { checkOptionValues } from "#domain/jobs/options/option-choices.ts";
import { defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { defaultTicket } from "#domain/printers/queue-defaults.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";

/** Refuses options that contradict each other. */
export function checkOptionConflicts(ticket: Ticket): Refusal<"bad-input"> | undefined {
  const finishes = finishesOf(ticket);
  if (!areCompatible(finishes)) return badInput("options", "finishes-conflict");
  if (ticket.uncollated && finishes.some(bindsSheets)) return badInput("options", "uncollated-bound");
  return undefined;
}

/**
 * Refuses a queue's default print options if none of the queue's printers supports them. The check is skipped
 * if neither the defaults nor the printers changed.
 */
export function checkQueueDefaults(view: View, queue: Queue, before: Queue | undefined): Refusal | undefined {
  const { defaults = {} } = queue;
  if (Object.keys(defaults).length === 0) return undefined;
  if (JSON.stringify([defaults, queue.printers]) === JSON.stringify([before?.defaults, before?.printers]))
    return undefined;
  const printers = queue.printers.map(
    (name) => view.get(keys.printer(name))?.capabilities ?? defaultCapabilities,
  );
  if ((defaults.sides ?? "one-sided") !== "one-sided" && !printers.some(({ duplex }) => duplex))
    return badInput("sides", "options", { options: "one-sided" });
  return checkOptionValues(defaults.options ?? {}, printers) ?? checkOptionConflicts(defaultTicket(queue));
}
