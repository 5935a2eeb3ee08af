// Findings about payments on the web: what a provider reported and no box could book. Each waits for an administrator.
import type { ContractName, PaymentId, UserId } from "./ids.ts";
import type { Money } from "./money.ts";
import type { PaymentDoubt } from "./payment.ts";

/**
 * - `unknown`: paid at the provider, and no such payment is here.
 * - `account`: paid, and the payer was erased or removed.
 * - `mismatch`: paid with another amount, currency or mode than was ordered.
 * - `reversal`: taken back, and the payer was erased or removed.
 * - `excess`: more was taken back than was paid.
 * - `reinstated`: the provider has taken back less than an administrator booked by hand.
 * - `unconfirmed`: a signed notification or an open payment needs an answer of the provider, and none came.
 * - `unreadable`: a signed notification is not understood.
 * - `unverified`: a notification was acknowledged, and its contract changed before the signature could be checked.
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

/** Holds ids and amounts only: nothing in it has to be erased with a person. */
export interface PaymentFinding {
  /** Follows from the payment or the notification, so that repeats are one finding. */
  readonly id: string;
  readonly kind: PaymentFindingKind;
  readonly contract: ContractName;
  /** Id under which a credit is booked: ours, or one derived from the provider's. */
  readonly payment: PaymentId;
  /** The provider's own id. */
  readonly reference?: string;
  readonly user?: UserId;
  /** Real money in the site's currency that was paid. Absent: not known, or none. */
  readonly amount?: Money;
  /** Total that the provider has taken back. */
  readonly reversed?: Money;
  readonly doubt?: PaymentDoubt;
  /** The provider's words, or an amount in a foreign currency. */
  readonly detail?: string;
  /** Time at which it was first recorded, ms since 1970. */
  readonly at: number;
}

export type NewPaymentFinding = Omit<PaymentFinding, "at">;

/** Beyond it notifications wait in the inboxes of their boxes. */
export const maxPaymentFindings = 2_000;

/** Makes the id of a finding about a payment, or about a notification by its digest. */
export const findingId = (subject: string, kind: PaymentFindingKind): string => `${subject}.${kind}`;

/** Findings that end when their payment is credited. */
export const uncreditedKinds: readonly PaymentFindingKind[] = [
  "unknown",
  "account",
  "mismatch",
  "unconfirmed",
];
