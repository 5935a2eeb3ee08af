// Money that a box took in while its cluster did not trust it, and that waits for an administrator's
// decision.
import type { BoxId, TillName, UserId } from "../ids.ts";
import type { Money } from "./money.ts";

export interface HeldPayment {
  /** The box and the number of its journal entry. */
  readonly id: string;
  readonly box: BoxId;
  readonly user: UserId;
  readonly amount: Money;
  /** When the box took the money, in ms since 1970. */
  readonly at: number;
  readonly till?: TillName;
  /** The number on the receipt that the payer got. */
  readonly receipt?: string;
  /** The VAT rate at which the payment was taxed, if payments were taxed then. */
  readonly permille?: number;
}

/** The number is padded so that a box's payments are stored in the order in which it took them. */
export const heldPaymentId = (box: BoxId, sequence: number): string =>
  `${box}.${String(sequence).padStart(9, "0")}`;
