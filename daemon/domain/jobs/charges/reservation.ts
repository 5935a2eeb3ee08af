// A reservation is the money set aside for one attempt to print a job, together with the prices at that time.
// The job is charged at these prices, even if they have changed since.

import {
  type AccountId,
  type BoxId,
  type JobId,
  type OrderId,
  ownerOf,
  type PrinterName,
  type QueueName,
  type ReservationId,
  reservationId,
  type UserId,
} from "#domain/ids.ts";
import type { PrintUse, QuotaUnit } from "#domain/limits/quota.ts";
import type { Attribution } from "#domain/limits/quota-usage.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import type { PackedFacts, Ticket } from "../document.ts";
import type { OriginalPlan } from "../driver-passthrough.ts";
import type { Quote, UserPrices } from "./price.ts";

/** Amount set aside on one account. */
export interface Hold {
  readonly account: AccountId;
  readonly amount: Money;
  /**
   * Set if the amount is taken from an allowance: credit that was already set aside for the box that prints
   * the job. The amount is then not reserved on the account a second time. The value is the epoch number that
   * the box had when the allowance was made.
   */
  readonly allowance?: number;
  /** The part of the amount that no allowance covers, allowed by a cut-off box's settings or plan. */
  readonly owed?: Money;
}

/** Part of a quota that is set aside for a job that is being printed: sides, sheets or money. */
export interface QuotaHold extends Hold {
  readonly counts: QuotaUnit | "sheets";
  /** Set if the quota offers what it counts, and so counts only the offered part of the job. */
  readonly offers?: true;
}

/** What is known at a release about finishing the print at another printer. */
export interface Resumable {
  /** The queue in which the rest would wait. */
  readonly queue: QueueName;
  /** Set if a copy cannot begin in its middle. */
  readonly uncut?: true;
  /** Set if the printer may make the copies in either order, collated or not. */
  readonly anyOrder?: true;
}

export interface Reservation {
  readonly id: ReservationId;
  readonly job: JobId;
  /** The box that prints the job. No other box is allowed to turn this reservation into the final charge. */
  readonly settler: BoxId;
  /**
   * The `settler` box's epoch when the reservation was made: a number that goes up each time that box is
   * declared dead. Defaults to 1 in old records.
   */
  readonly epoch?: number;
  readonly attempt: number;
  readonly printer: PrinterName;
  readonly ticket: Ticket;
  readonly facts: PackedFacts;
  /** Present if the printer gets the driver's original file. */
  readonly original?: OriginalPlan;
  /** Present if a stopped print leaves its rest as a held job. */
  readonly resumable?: Resumable;
  /** The prices at the time of the reservation. */
  readonly profile: UserPrices;
  readonly quote: Quote;
  /**
   * The amount set aside on each account. Empty if the establishment pays or nobody is charged, as on a queue that only records
   * jobs, or when the sender's user name is unverified.
   */
  readonly holds: readonly Hold[];
  /** The job's owner, where a budget or the establishment pays. Otherwise the account in `holds` names them. */
  readonly user?: UserId;
  /** The amounts set aside in quotas; absent if no quota applies. */
  readonly quotas?: readonly QuotaHold[];
  /** Present if the plan for a cut covered the payer: the value of what the job took beyond allowances. */
  readonly drawn?: Money;
  /**
   * The department, activity and quotas to charge. Absent in reservations made by older versions. Also absent
   * for a print-room order, because the order itself stores this information.
   */
  readonly attribution?: Attribution;
  /** The print-room order that pays. In older reservations only the job names it. */
  readonly order?: OrderId;
  readonly by: Actor;
  /** ms since 1970. */
  readonly at: number;
}

/** The part of a reservation that says who pays. Copies and orders have one too, without a document. */
export type Funding = Pick<
  Reservation,
  "id" | "job" | "settler" | "holds" | "quotas" | "drawn" | "user" | "attribution" | "by" | "at"
> & {
  readonly profile: Pick<UserPrices, "vat">;
};

/** Returns the user for whom a reservation was made, or undefined if the job is only recorded. */
export const userOfReservation = ({ user, holds: [hold] }: Funding): UserId | undefined =>
  user ?? (hold && ownerOf(hold.account));

/**
 * Whether a box made the reservation while it was cut off from the cluster. If so, the job might have changed
 * since, and the job's record does not necessarily refer to this reservation.
 */
export const isJournalled = ({ id, job, settler, epoch = 1, attempt }: Reservation): boolean =>
  id !== reservationId(job, settler, epoch, attempt);

/**
 * The response to a request to reserve money for a job. It is stored for a day or more, to answer retries of
 * the request, so it leaves out the details of the document's pages and the price list.
 */
export type ReservationAnswer = Pick<Reservation, "id" | "holds" | "quote">;

export type Resolution = "settled" | "voided";

/**
 * What the rows of a print need if its reservation or its job no longer exists. Entries of releases before feature
 * level 4 have no printer, attribution, order and VAT rate.
 */
export interface PrintOwner extends Pick<Reservation, "job" | "by" | "user" | "attribution" | "order"> {
  readonly login?: string;
  readonly printer?: Reservation["printer"];
  /** Of an order: all that was to be printed, at list prices. */
  readonly whole?: PrintUse;
  readonly vat?: number;
}
