// Closes the day, month and year of this box's tills when each is over.

import type { Core } from "#core.ts";
import { isClockInDoubt } from "#domain/boxes/clock-trust.ts";
import { chooseTillZone, isPeriodOver } from "#domain/money/till-bookkeeping.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";

/**
 * How often to check whether a till's day, month or year has ended and must be closed. If no cashier uses the
 * till after midnight, the closing is late by at most this long.
 */
const checkIntervalMs = 10 * 60_000;

/**
 * Starts the task that closes the accounts of this box's tills for each day, month and year that has ended.
 * It does so even if nobody uses the tills.
 */
export const scheduleTillClosings = (core: Core): ScheduledTask =>
  runEvery(checkIntervalMs, "close tills", () => closeEndedTillPeriods(core), core);

/**
 * Closes each day, month and year that has ended for this box's tills (cash registers). Does nothing if the
 * box's clock is in doubt.
 */
export async function closeEndedTillPeriods({ accounting, box, clock, time }: Core): Promise<void> {
  if (isClockInDoubt(time.trust())) return;
  const { zone } = accounting.query({ name: "calendar" });
  for (const { till, state } of accounting.query({ name: "tills" })) {
    const changesZone = chooseTillZone(till, zone, clock.now()) !== till.zone;
    if (till.box === box && state && (changesZone || isPeriodOver(state, till, clock.now())))
      await accounting.execute({
        name: "close-till-periods",
        by: { kind: "box", name: box },
        till: till.name,
      });
  }
}
