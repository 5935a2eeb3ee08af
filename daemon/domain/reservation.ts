// A reservation: money set aside for one release, with the prices at that time. The charge is calculated from these, never from today's
// list.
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
import type { OwnPrices, Quote } from "./price.ts";
import type { QuotaUnit } from "./quota.ts";
import type { Attribution } from "./quota-usage.ts";

/** Amount set aside on one account. */
export interface Hold {
  readonly account: AccountId;
  readonly amount: Money;
  /** Set aside in what the settler was allowed in this epoch, and not on the account a second time. */
  readonly allowance?: number;
  /** Part of the amount that is set aside nowhere, but granted by the policy of a box that was cut off. */
  readonly owed?: Money;
}

/** Part of a quota that is set aside for a release: sides, sheets or money. */
export interface QuotaHold extends Omit<Hold, "owed"> {
  readonly counts: QuotaUnit | "sheets";
}

export interface Reservation {
  readonly id: ReservationId;
  readonly job: JobId;
  /** The box that alone settles. */
  readonly settler: BoxId;
  /** Epoch of the settler when the reservation was made; absent in old records: 1. */
  readonly epoch?: number;
  readonly attempt: number;
  readonly printer: PrinterName;
  readonly ticket: Ticket;
  readonly facts: PackedFacts;
  /** Present where the printer gets the original. */
  readonly original?: OriginalPlan;
  /** Pinned when reserved. */
  readonly profile: OwnPrices;
  readonly quote: Quote;
  /** Accounts and the amount set aside on each. Empty for a job that charges no user (tracked only, merely named). */
  readonly holds: readonly Hold[];
  /** Absent: it counts in no quota. */
  readonly quotas?: readonly QuotaHold[];
  /** Absent in reservations of earlier versions, and in those for an order, which has its own. */
  readonly attribution?: Attribution;
  readonly by: Actor;
  /** ms since 1970. */
  readonly at: number;
}

/** Says whether a box made it while cut off: its job may have gone its own way since, and know nothing of it. */
export const isJournalled = ({ id, job, settler, epoch = 1, attempt }: Reservation): boolean =>
  id !== reservationId(job, settler, epoch, attempt);

/**
 * Answer to a request for a reservation. Its receipt is kept for a day and longer, so the document's facts and the prices are not in it.
 */
export type ReservationAnswer = Pick<Reservation, "id" | "holds" | "quote">;

export type Resolution = "settled" | "voided";
