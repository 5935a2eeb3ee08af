// Devices that give cards out: their reports, and their controls. The card is read by a reader at their slot.
import type { DeviceFault } from "./faults.ts";

export interface DispenserReports {
  /** The device works: these are its controls until it is lost. */
  ready(controls: DispenserControls): void;
  /** Called with the first look, and whenever the last card is gone or there are cards again. */
  stocked(hasCards: boolean): void;
  lost(fault: DeviceFault): void;
}

export interface DispenserControls {
  /** Price of a card in cents. The rest of what its buyer pays becomes credit. */
  readonly cents: number;
  /** Driver of the reader at the slot. Absent: any reader of the terminal. */
  readonly reader?: string;
  /** Number of cards that it gave in its life. */
  countDispensed(): Promise<number>;
  /** Asks for one card. Answers its number where the dispenser reads it by itself. */
  give(): Promise<string | undefined>;
}
