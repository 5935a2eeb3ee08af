// Writes ledger rows for print attempts that were refused or stopped before any paper came out. They are kept
// as long as the job history.
import type { Actor } from "#domain/access/actor.ts";
import {
  type CommandId,
  type JobId,
  type PrinterName,
  type QueueName,
  rowId,
  type UserId,
} from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Refusal } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";

/** Repeats within this time, by an impatient user or a retrying client, write only one row. */
const duplicateWindowMs = 10 * 60_000;

interface RefusedAttempt {
  readonly user: UserId;
  readonly refusal: Refusal;
  readonly job?: JobId;
  readonly queue?: QueueName;
  readonly printer?: PrinterName;
}

/** For one job, or for all of a user's rejected documents together. */
const maxRowsPerDay = 10;

export function appendRefusal(view: View, by: Actor, refused: RefusedAttempt): void {
  const { user, job = user, printer, refusal } = refused;
  const day = `refusal.${job}.${Math.floor(view.at / dayMs)}`;
  for (let nth = 0; nth < maxRowsPerDay; nth += 1) {
    const act = `${day}.${nth}`;
    const row = view.get(keys.row(rowId(act, 0))) ?? view.past(act as CommandId)[0];
    if (row === undefined)
      return void view.append(act, {
        kind: "attempt",
        by: withoutName(by),
        ...refused,
        refusal: withoutNames(refusal),
        legs: [],
      });
    const isSame =
      row.kind === "attempt" && row.printer === printer && row.refusal?.refused === refusal.refused;
    if (isSame && Math.abs(view.at - row.at) < duplicateWindowMs) return;
  }
}

export function withoutNames({ refused, with: facts }: Refusal): Refusal {
  const { manager: _name, activities: _list, account: _typed, grounds: _grounds, ...rest } = facts ?? {};
  return facts ? { refused, with: rest } : { refused };
}

/** The row already has the user's id, and any other text may stay in the ledger's hash chain forever. */
const withoutName = (by: Actor): Actor => (by.kind === "user" ? { kind: "user", name: "" } : by);

export function appendStop(
  view: View,
  job: Job,
  reservation: Reservation,
  { reasons = [], stoppedBy }: Evidence,
): void {
  const { user } = job.sender;
  if (user === undefined) return;
  view.append(`stop.${reservation.id}`, {
    kind: "attempt",
    by: withoutName(stoppedBy ?? reservation.by),
    user,
    job: job.id,
    queue: job.queue,
    printer: reservation.printer,
    ...(reasons.length > 0 ? { reason: reasons.join(", ") } : {}),
    legs: [],
  });
}
