// A reservation is the money set aside for one release, with the prices at that time. The charge uses these
// prices, not the current ones.
import type { PackedFacts, Ticket } from "./document.ts";
import {
  type AccountId,
  type BoxId,
  type JobId,
  type PrinterName,
  type ReservationId,
  reservationId,
} from "./ids.ts";
import type { Actor } from "./ledger.ts";
import type { Money } from "./money.ts";
import type { OriginalPlan } from "./original.ts";
import type { Quote, UserPrices } from "./price.ts";
import type { QuotaUnit } from "./quota.ts";
import type { Attribution } from "./quota-usage.ts";

/** Amount set aside on one account. */
export interface Hold {
  readonly account: AccountId;
  readonly amount: Money;
  /**
   * If set, the amount is covered by the settler's allowance of this epoch and is not reserved on the account
   * again.
   */
  readonly allowance?: number;
  /** The part of the amount that no credit covers, allowed by a cut-off box's overdraft policy. */
  readonly owed?: Money;
}

/** Part of a quota that is set aside for a release: sides, sheets or money. */
export interface QuotaHold extends Omit<Hold, "owed"> {
  readonly counts: QuotaUnit | "sheets";
}

export interface Reservation {
  readonly id: ReservationId;
  readonly job: JobId;
  /** The box that releases the job. Only it may settle the reservation. */
  readonly settler: BoxId;
  /** The settler's epoch when the reservation was made. Defaults to 1 in old records. */
  readonly epoch?: number;
  readonly attempt: number;
  readonly printer: PrinterName;
  readonly ticket: Ticket;
  readonly facts: PackedFacts;
  /** Present if the printer gets the driver's original file. */
  readonly original?: OriginalPlan;
  /** The prices at the time of the reservation. */
  readonly profile: UserPrices;
  readonly quote: Quote;
  /**
   * The amount set aside on each account. Empty if nobody is charged, as on a tracked queue or for a merely
   * named sender.
   */
  readonly holds: readonly Hold[];
  /** The amounts set aside in quotas; absent if no quota applies. */
  readonly quotas?: readonly QuotaHold[];
  /**
   * The department, activity and quotas to charge. Absent in older reservations, and for print-room orders,
   * which store their own.
   */
  readonly attribution?: Attribution;
  readonly by: Actor;
  /** ms since 1970. */
  readonly at: number;
}

/**
 * Whether a box made the reservation while cut off. The job may have changed since and may not refer to it.
 */
export const isJournalled = ({ id, job, settler, epoch = 1, attempt }: Reservation): boolean =>
  id !== reservationId(job, settler, epoch, attempt);

/**
 * The response to a reservation request. It omits the page facts and prices because it is stored in an
 * idempotency record for a day or more.
 */
export type ReservationAnswer = Pick<Reservation, "id" | "holds" | "quote">;

export type Resolution = "settled" | "voided";
