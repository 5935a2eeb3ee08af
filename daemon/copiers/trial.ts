// Trial copies, like the calibration of a printer: the operator makes a few, and what was counted is compared.
import type { CopierFunction, CopierTrial } from "../domain/copier.ts";
import { copierFunctions } from "../domain/copier.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Counts } from "./counts.ts";
import type { CopierMeter } from "./meters/contract.ts";

/** `counted`: of how many copies. `stopped`: it is closed with the first, to see how many follow. */
export type TrialPart = "counted" | "stopped";

/** Time for the operator to walk to the glass, and to make the copies. */
const firstWithinMs = 90_000;
const stillMs = 4_000;

const copiesIn = ({ copy = 0, "copy-color": color = 0 }: Counts): number => copy + color;

/** undefined: nothing was counted. */
export async function tryCopier(
  meter: CopierMeter,
  { part, made, clock, signal }: { readonly part: TrialPart; readonly made: number; readonly clock: Clock; readonly signal: AbortSignal },
): Promise<CopierTrial | undefined> {
  const look = async (): Promise<number> => copiesIn(await meter.read(signal));
  const open = (functions: readonly CopierFunction[]): Promise<void> | undefined => meter.open?.(new Set(functions), signal);
  const first = await look();
  await open(copierFunctions);
  try {
    const until = clock.monotonic() + firstWithinMs;
    let counted = 0;
    while (counted === 0 && clock.monotonic() < until) {
      await clock.sleep(meter.lookMs, signal);
      counted = (await look()) - first;
    }
    if (counted === 0) return undefined;
    if (part === "stopped") await open([]);
    const atStop = counted;
    for (let stillSince = clock.monotonic(); clock.monotonic() - stillSince < stillMs + meter.lateMs; ) {
      await clock.sleep(meter.lookMs, signal);
      const now = (await look()) - first;
      if (now === counted) continue;
      counted = now;
      stillSince = clock.monotonic();
    }
    const at = clock.now();
    if (part === "counted") return { at, made, counted };
    // Fewer copies than were started prove that closing it stops it.
    return { at, made, counted, ...(counted < made ? { locked: true as const, runsOn: counted - atStop + 1 } : {}) };
  } finally {
    await open([]);
  }
}
