// A box that was cut off or declared dead may report a print whose job was deleted or printed at another box.
// That second print becomes a job of its own with the same number, so it is listed and refunded like any other.
import { defined } from "#domain/defined.ts";
import type { JobId, ReservationId, UserId } from "#domain/ids.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { firstPartOf } from "#domain/jobs/job-parts.ts";
import { hashId } from "#domain/jobs/watermark.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findJobEndRow, toJobOfRow } from "./job-ending.ts";

type Print = Pick<Reservation, "id" | "job">;

/** Returns the ids under which a release is booked as a second print. The ledger finds them by their prefix. */
export function toSecondPrintIds({ id, job }: Print): Print {
  const prefix = `also-${hashId(id).toString(16).padStart(8, "0")}-`;
  return { id: `${prefix}${id}` as ReservationId, job: `${prefix}${job}` as JobId };
}

function findSentJob(view: View, id: JobId): Parameters<typeof toJobOfRow>[1] | undefined {
  const live = view.get(keys.job(id));
  return live ? { ...live, ...live.sender, at: live.createdAt } : findJobEndRow(view, id);
}

/**
 * Stores the job of a second print, which the caller then ends, and returns its ids. Returns undefined if the
 * cluster never had the job. The print then has only a `standalone` charge.
 */
export function openSecondPrint(
  view: View,
  print: Print,
  { user: payer, order }: { readonly user: UserId | undefined; readonly order: Reservation["order"] },
): Print | undefined {
  // If a second print stopped, only the box that made it had its rest.
  const first = findSentJob(view, print.job) ?? findSentJob(view, firstPartOf(print.job));
  if (!first) return undefined;
  const ids = toSecondPrintIds(print);
  const user = payer ?? first.user;
  // The job may have been given to another person during the outage, or its owner erased.
  const isOwn = user === first.user && (user && view.get(keys.user(user)))?.erasedAt === undefined;
  const { fields: _, ...bare } = first;
  const source = isOwn ? first : { ...bare, title: "", named: "", ...defined({ user }) };
  view.put(keys.job(ids.job), { ...toJobOfRow(ids.job, source), reservation: ids.id, ...defined({ order }) });
  return ids;
}
