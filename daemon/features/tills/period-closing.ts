// Closes the day, month and year of this box's tills when each is over.
import { every, type ScheduledTask } from "../../runtime/schedule.ts";

import { isPeriodOver } from "../../domain/till.ts";
import type { Core } from "../../core.ts";

/** Delay of a closing at most, where no cashier comes after midnight. */
const lookEveryMs = 10 * 60_000;

/** Starts the task that closes days, months and years of this box's tills while they are not used. */
export const closeTills = (deps: Core): ScheduledTask =>
  every(lookEveryMs, "close tills", () => closeDue(deps), deps);

/** Closes the ended periods of this box's tills, unless its clock has jumped. */
export async function closeDue({ accounting, box, clock, time }: Core): Promise<void> {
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
