// Interfaces of devices that take and return cash: what they report, and how they are controlled. Amounts are
// in cents.
import type { DeviceFault } from "./faults.ts";

/**
 * A device's counters, which its driver needs in order to resume. The box stores them without interpreting
 * them.
 */
export type CashPosition = Readonly<Record<string, number>>;

export interface CashTaken {
  /**
   * The device's counters after this money was inserted. They are stored so that the same money is never
   * reported again.
   */
  readonly position: CashPosition;
  /** The value of each coin or note that was inserted. */
  readonly amounts: readonly number[];
  /**
   * The number of coins that the device counted without reporting their value. "some" means that such coins
   * might have been inserted, but the device cannot tell.
   */
  readonly unseen?: number | "some";
}

export interface CashReports {
  /**
   * Returns the device's counters as stored with its last report of money, so that its driver can resume.
   * Undefined if it has never reported.
   */
  position(): CashPosition | undefined;
  /** Reports inserted money. Resolves once it is stored durably; until then the device accepts no more. */
  taken(taken: CashTaken): Promise<void>;
  /** Called when the coin-return lever is pressed. */
  backAsked(): void;
  /** Called when the device is working. The controls are valid until it is lost. */
  ready(controls: CashControls): void;
  /** Called when the device stops answering. */
  lost(fault: DeviceFault): void;
}

export interface CashControls {
  /** Starts or stops accepting money. Stopping resolves once all inserted money has been reported. */
  admit(open: boolean): Promise<void>;
  /** Whether a coin acceptor or a note validator is working. */
  readonly takesMoney: boolean;
  /** The values of the coins and notes that are accepted, if the device tells them. */
  readonly values?: readonly number[];
  /** Hoppers that answer, each with coins of one value. */
  readonly hoppers: readonly Hopper[];
  /** The fault of one of the cash devices that share the bus, if any. The other devices keep working. */
  readonly trouble: DeviceFault | undefined;
}

export interface Hopper {
  readonly name: string;
  /** Value of its coins. */
  readonly cents: number;
  /** False if the hopper is empty, jammed or locked; it can then only be asked for its count. */
  readonly canGive: boolean;
  /** Returns the lifetime count of coins that the hopper has paid out. */
  countDispensed(): Promise<number>;
  /** Pays out this many coins, or as many as the hopper has. Resolves when it has stopped. */
  give(coins: number): Promise<void>;
}
