// Reads each device's own counters and supplies into the ledger once a day, and forecasts its toner.
import type { StartupCore } from "#core.ts";
import type { PrintersService } from "#features/printers/index.ts";
import { runEvery } from "#runtime/periodic-tasks.ts";
import { withIppFallback } from "./ipp-fallback.ts";
import { MeterRounds } from "./meter-rounds.ts";
import { createMeterReader } from "./snmp-meter.ts";

export { handlers } from "./handlers.ts";

/** How soon a new printer has its first reading. A round with nothing to read sends nothing. */
const roundEveryMs = 5_000;

export function start(core: StartupCore, { printers }: Pick<PrintersService, "printers">): void {
  const read = withIppFallback(createMeterReader(core), core, printers);
  const rounds = new MeterRounds({ ...core, printers, read });
  const task = runEvery(roundEveryMs, "meter readings", () => rounds.run(), core);
  core.shutdown.add("meter readings", () => {
    rounds.close();
    return task.stop();
  });
}
