// Payment findings: events that a payment provider reported but no box could book. Each waits for an
// administrator.
import type { ContractName, PaymentId, UserId } from "../ids.ts";
import type { Money } from "./money.ts";
import type { PaymentDoubt } from "./payment.ts";

/**
 * The reasons why an event from a payment provider could not be booked. `unknown`: the provider reports a
 * payment that Quoin does not know. `account`: the payment was made, but the payer was erased or removed.
 * `mismatch`: the amount, currency or payment mode is wrong. `reversal`: the payment was reversed, but the
 * payer was erased or removed. `excess`: more was reversed than was paid. `reinstated`: the provider reversed
 * less than an administrator had booked as reversed. `unconfirmed`: the provider did not answer a status
 * query. `unreadable`: a signed notification cannot be parsed. `unverified`: a notification was acknowledged,
 * but the contract with the provider changed before the notification's signature was checked.
 * `unrefunded`: the box has given up refunding what a visitor left, which is the finding's amount.
 * `status`: the provider's status, in `detail`, is not learnt or contradicts a credit. The amount is the order's.
 */
export const paymentFindingKinds = [
  "unknown",
  "account",
  "mismatch",
  "reversal",
  "excess",
  "reinstated",
  "unconfirmed",
  "unreadable",
  "unverified",
  "unrefunded",
  "status",
] as const;
export type PaymentFindingKind = (typeof paymentFindingKinds)[number];

/**
 * An event that a payment provider reported but no box could book. It holds only ids and amounts, so nothing
 * in it has to be deleted when a user is erased.
 */
export interface PaymentFinding {
  /**
   * Derived from the payment or the provider's notification, so that a problem that is reported again gets
   * the same id.
   */
  readonly id: string;
  readonly kind: PaymentFindingKind;
  readonly contract: ContractName;
  /**
   * The payment id under which the money would be credited: Quoin's own id, or one derived from the
   * provider's id.
   */
  readonly payment: PaymentId;
  /** The payment provider's own id for the payment. */
  readonly reference?: string;
  readonly user?: UserId;
  /**
   * The real money paid, in the site's currency. Absent if the amount is unknown or no real money was paid.
   */
  readonly amount?: Money;
  /** Total that the provider has taken back. */
  readonly reversed?: Money;
  readonly doubt?: PaymentDoubt;
  /** The provider's message, or an amount in a foreign currency. */
  readonly detail?: string;
  /** Time at which it was first recorded, ms since 1970. */
  readonly at: number;
}

export type NewPaymentFinding = Omit<PaymentFinding, "at">;

/**
 * Maximum number of findings that may wait for an administrator. Above it, further provider notifications
 * stay queued in the boxes' inboxes.
 */
export const maxPaymentFindings = 2_000;

/**
 * Builds the id of a finding, a payment event that no box could book. `subject` is the payment's id, or the
 * digest of the provider's notification.
 */
export const findingId = (subject: string, kind: PaymentFindingKind): string => `${subject}.${kind}`;

/**
 * Kinds of findings (payment events that no box could book) that are closed once their payment is credited.
 */
export const uncreditedKinds: readonly PaymentFindingKind[] = [
  "unknown",
  "account",
  "mismatch",
  "unconfirmed",
  "status",
];
