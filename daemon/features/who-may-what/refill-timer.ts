// Books the refills of budgets on a timer, so that the ledger has them even if nobody prints.
import type { Core } from "../../core.ts";
import { finishInTurns } from "../../runtime/event-loop.ts";
import { runEvery, type ScheduledTask } from "../../runtime/periodic-tasks.ts";

const checkIntervalMs = 10 * 60_000;

export const startRefills = (core: Core): ScheduledTask =>
  runEvery(checkIntervalMs, "refill budgets", () => bookRefills(core), core);

/** Any voting box may run this, because a refill is booked only once. */
async function bookRefills({ accounting, box }: Core): Promise<void> {
  if (accounting.query({ name: "box", id: box })?.role === "observer") return;
  for (const owner of await finishInTurns(accounting.query({ name: "due-refills" })))
    await accounting.execute({ name: "refill-budget", by: { kind: "box", name: box }, owner });
}
