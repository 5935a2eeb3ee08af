// Closes the day, month and year of this box's tills when each is over.

import type { Core } from "../../core.ts";

import { isPeriodOver } from "../../domain/till.ts";
import { runEvery, type ScheduledTask } from "../../runtime/periodic-tasks.ts";

/**
 * How often to check for ended periods, and so the longest delay of a closing if no cashier uses the till
 * after midnight.
 */
const checkIntervalMs = 10 * 60_000;

/**
 * Starts the task that closes the ended days, months and years of this box's tills, even when nobody uses
 * them.
 */
export const scheduleTillClosings = (core: Core): ScheduledTask =>
  runEvery(checkIntervalMs, "close tills", () => closeEndedTillPeriods(core), core);

/** Closes the ended periods of this box's tills, unless its clock has jumped. */
export async function closeEndedTillPeriods({ accounting, box, clock, time }: Core): Promise<void> {
  const trust = time.trust();
  if (!trust.trusted && trust.byMs !== undefined) return;
  for (const { till, state } of accounting.query({ name: "tills" }))
    if (till.box === box && state && isPeriodOver(state, till, clock.now()))
      await accounting.execute({
        name: "close-till-periods",
        by: { kind: "box", name: box },
        till: till.name,
      });
}
