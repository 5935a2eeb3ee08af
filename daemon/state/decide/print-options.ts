// Checks of print options: those of a job's ticket, and a queue's defaults.
import type { Ticket } from "../../domain/document.ts";
import { areCompatible, bindsSheets, finishesOf } from "../../domain/finishes.ts";
import { checkOptionValues, hasExactOptions } from "../../domain/option-choices.ts";
import { neverAsked, type Queue } from "../../domain/printing.ts";
import { defaultTicket } from "../../domain/queue-defaults.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { keys } from "../keys.ts";
import { levelOf, printOptionsFrom } from "../levels.ts";
import type { View } from "../view.ts";

/** Refuses options that contradict each other. */
export function checkOptionConflicts(ticket: Ticket): Refusal | undefined {
  const finishes = finishesOf(ticket);
  if (!areCompatible(finishes)) return refuse("bad-input", { field: "options", detail: "finishes-conflict" });
  if (ticket.uncollated && finishes.some(bindsSheets))
    return refuse("bad-input", { field: "options", detail: "uncollated-bound" });
  return undefined;
}

/** Refuses options that a box of an earlier release would drop when it prints the job. */
export const checkOptionsLevel = (view: Pick<View, "get">, ticket: Ticket): Refusal | undefined =>
  hasExactOptions(ticket) && levelOf(view.get(keys.meta)) < printOptionsFrom
    ? refuse("upgrade-under-way")
    : undefined;

/** Refuses defaults that no printer of the queue has. Unchanged defaults on unchanged printers pass, whatever the printers report by now. */
export function checkQueueDefaults(view: View, queue: Queue, before: Queue | undefined): Refusal | undefined {
  const { defaults = {} } = queue;
  if (Object.keys(defaults).length === 0) return undefined;
  if (JSON.stringify([defaults, queue.printers]) === JSON.stringify([before?.defaults, before?.printers]))
    return undefined;
  if (levelOf(view.get(keys.meta)) < printOptionsFrom) return refuse("upgrade-under-way");
  const printers = queue.printers.map((name) => view.get(keys.printer(name))?.capabilities ?? neverAsked);
  if ((defaults.sides ?? "one-sided") !== "one-sided" && !printers.some(({ duplex }) => duplex))
    return refuse("bad-input", { field: "sides", detail: "options", options: "one-sided" });
  return checkOptionValues(defaults.options ?? {}, printers) ?? checkOptionConflicts(defaultTicket(queue));
}
