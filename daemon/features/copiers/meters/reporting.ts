// Records in the state which counters a copier turns out to have, so that every box shows them and books scans accordingly.
import type { Accounting } from "../../../accounting.ts";
import type { Copier, FoundCounters } from "../../../domain/copier.ts";
import { defined } from "../../../domain/defined.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import { type Counts, featuresOf } from "../counts.ts";
import type { Maker } from "../makers/contract.ts";
import { layoutNamed, makerNamed } from "../makers/registry.ts";
import { standard } from "../makers/standard.ts";
import type { CopierMeter } from "./contract.ts";

interface ReportingParts {
  readonly copier: Copier;
  readonly accounting: Pick<Accounting, "execute">;
  readonly by: Actor;
  readonly proposeMaker: (signal: AbortSignal) => Promise<Maker>;
  readonly clock: Clock;
  readonly log: Log;
}

/** Pause after a report that failed: the box is cut off, or not every box knows the command yet. */
const retryMs = 60_000;
const proposalMs = 20_000;

/** Wraps a meter. Counting never waits for a report. */
export function reportingMeter(
  meter: CopierMeter,
  { copier, accounting, by, proposeMaker, clock, log }: ReportingParts,
): CopierMeter {
  let reported: string | undefined;
  let nextTryAt = Number.NEGATIVE_INFINITY;
  const report = async (counts: Counts): Promise<void> => {
    const seen = {
      ...defined({ layout: counts.layout }),
      features: featuresOf(counts, layoutNamed(counts.layout)?.countsPrints),
    };
    if (JSON.stringify(seen) === reported || clock.monotonic() < nextTryAt) return;
    nextTryAt = clock.monotonic() + retryMs;
    const best =
      makerNamed(copier.profile) === standard ? await proposeMaker(clock.timeout(proposalMs)) : standard;
    const found: FoundCounters = best === standard ? seen : { ...seen, betterProfile: best.name };
    if (reported !== undefined || JSON.stringify(found) !== JSON.stringify(copier.found)) {
      const outcome = await accounting.execute({
        name: "report-copier",
        by,
        copier: copier.name,
        version: copier.version ?? 1,
        found,
      });
      if (isRefusal(outcome)) return;
    }
    reported = JSON.stringify(seen);
  };
  return {
    lateMs: meter.lateMs,
    lookMs: meter.lookMs,
    get countsPrints() {
      return meter.countsPrints === true;
    },
    read: async (signal) => {
      const counts = await meter.read(signal);
      report(counts).catch((error: unknown) =>
        log.info("a copier's counters wait to be reported", { copier: copier.name, error }),
      );
      return counts;
    },
  };
}
