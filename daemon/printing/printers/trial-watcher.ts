// Lets an extra follow the trials of a device: a printer's calibration, and each part of a copier's trial.
import type { trialParts } from "#domain/printers/copier.ts";
import type { MeteredDevice } from "#domain/printers/metered-device.ts";

export interface TrialWatcher {
  begin(address: string, target: Pick<MeteredDevice, "host" | "snmp">): WatchedTrial;
}

export interface WatchedTrial {
  /** Resolves once the device's counters are read, or have had a second for it. */
  readonly ready: Promise<unknown>;
  /** Returns at once, and goes on in the background. */
  end(outcome: TrialOutcome): void;
}

interface TrialOutcome {
  readonly part: "calibration" | (typeof trialParts)[number];
  /** The pages that the operator was asked to make, and those that the box or the printer counted. */
  readonly made?: number | undefined;
  readonly counted?: number | undefined;
  readonly sheets?: number | undefined;
  readonly failure?: string | undefined;
}
