// Devices of vending machines: a card reader that pays the box, and a machine that the box pays for a person. Amounts are cents.
import type { DeviceFault } from "./faults.ts";

export interface CardPayReports {
  /** The reader works: these are its controls until it is lost. */
  ready(controls: CardPayControls): void;
  lost(fault: DeviceFault): void;
}

export interface CardPayControls {
  /** Asks for one amount, all or nothing. Answers whether a card approved it. It is taken once `finish` says so. */
  authorise(cents: number): Promise<boolean>;
  /** Takes what was approved, or gives the whole of it back onto the card. Answers whether the reader confirmed. */
  finish(taken: boolean): Promise<boolean>;
  /** Stops asking for a card. */
  cancel(): Promise<void>;
}

export interface VendingReports {
  ready(controls: VendingControls): void;
  /** Called when a person chose something for this amount. Resolves to whether it is paid. */
  asked(cents: number, item: string): Promise<boolean>;
  /** Called when it came out, or did not: then the person gets their money back. */
  ended(isOut: boolean): Promise<void>;
  lost(fault: DeviceFault): void;
}

export interface VendingControls {
  /** Shows the machine a user with this credit; 0: no user. */
  present(cents: number): Promise<void>;
}
