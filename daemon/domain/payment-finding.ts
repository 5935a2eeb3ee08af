// Payment findings: events that a payment provider reported but no box could book. Each waits for an
// administrator.
import type { ContractName, PaymentId, UserId } from "./ids.ts";
import type { Money } from "./money.ts";
import type { PaymentDoubt } from "./payment.ts";

/**
 * Kinds of findings. `unknown`: paid, but Quoin has no such payment. `account`: paid, but the payer was
 * erased or removed. `mismatch`: wrong amount, currency or mode. `reversal`: reversed, but the payer was
 * erased or removed. `excess`: more reversed than paid. `reinstated`: the provider reversed less than an
 * administrator booked. `unconfirmed`: the provider did not answer a status query. `unreadable`: a signed
 * notification cannot be parsed. `unverified`: the contract changed before an acknowledged notification's
 * signature was checked.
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
] as const;
export type PaymentFindingKind = (typeof paymentFindingKinds)[number];

/**
 * An event that a payment provider reported but no box could book. It holds only ids and amounts, so nothing
 * in it has to be deleted when a user is erased.
 */
export interface PaymentFinding {
  /** Derived from the payment or notification, so that repeats give the same finding. */
  readonly id: string;
  readonly kind: PaymentFindingKind;
  readonly contract: ContractName;
  /**
   * The payment id under which the money would be credited: Quoin's own id, or one derived from the
   * provider's id.
   */
  readonly payment: PaymentId;
  /** The provider's own id. */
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

/** Builds a finding's id. `subject` is the payment's id, or the digest of the provider's notification. */
export const findingId = (subject: string, kind: PaymentFindingKind): string => `${subject}.${kind}`;

/** Kinds of findings that are closed once their payment is credited. */
export const uncreditedKinds: readonly PaymentFindingKind[] = [
  "unknown",
  "account",
  "mismatch",
  "unconfirmed",
];
