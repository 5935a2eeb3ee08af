// Interfaces of card dispensers: what they report, and how they are controlled. A reader at the dispenser's
// slot reads the card.
import type { DeviceFault } from "./faults.ts";

export interface DispenserReports {
  /** Called when the device is working. The controls are valid until it is lost. */
  ready(controls: DispenserControls): void;
  /** Called after the first poll, and whenever the dispenser runs out of cards or is refilled. */
  stocked(hasCards: boolean): void;
  lost(fault: DeviceFault): void;
}

export interface DispenserControls {
  /** Price of a card in cents. The rest of what its buyer pays becomes credit. */
  readonly cents: number;
  /** Driver of the reader at the slot. If absent, any reader of the terminal may read the card. */
  readonly reader?: string;
  /** Returns the lifetime count of cards dispensed. */
  countDispensed(): Promise<number>;
  /** Dispenses one card. Returns its number if the dispenser reads cards itself. */
  give(): Promise<string | undefined>;
}
