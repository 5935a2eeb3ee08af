// Devices that take money and give it back: their reports, and their controls. Amounts are cents.
import type { DeviceFault } from "./faults.ts";

/** Counters of a device, as its driver needs them again. The box keeps them and does not read them. */
export type CashPosition = Readonly<Record<string, number>>;

export interface CashTaken {
  /** Counters behind this money: it is never reported again. */
  readonly position: CashPosition;
  /** Coins and notes that fell in, one by one. */
  readonly amounts: readonly number[];
  /** Coins that the device counted without saying which. "some": it cannot say whether there were any. */
  readonly unseen?: number | "some";
}

export interface CashReports {
  /** Position of the last report that is durable. Absent: the device was never here. */
  position(): CashPosition | undefined;
  /** Resolves once the money is durable; the device takes no more before. */
  taken(taken: CashTaken): Promise<void>;
  /** Called when the lever that gives coins back was pressed. */
  backAsked(): void;
  /** The device works: these are its controls until it is lost. */
  ready(controls: CashControls): void;
  /** The device does not answer any more. */
  lost(fault: DeviceFault): void;
}

export interface CashControls {
  /** Lets money in, or no longer. Closing resolves when all that fell in is reported. */
  admit(open: boolean): Promise<void>;
  /** An acceptor or a validator works. */
  readonly takesMoney: boolean;
  /** Hoppers that answer, each with coins of one value. */
  readonly hoppers: readonly Hopper[];
  /** Fault of one part of the line. The others go on working. */
  readonly trouble: DeviceFault | undefined;
}

export interface Hopper {
  readonly name: string;
  /** Value of its coins. */
  readonly cents: number;
  /** False: it is empty, jammed or locked, and can only be asked for its count. */
  readonly canGive: boolean;
  /** Number of coins that it gave in its life. */
  countDispensed(): Promise<number>;
  /** Gives so many coins, or as many as it has. Resolves when it has stopped. */
  give(coins: number): Promise<void>;
}
