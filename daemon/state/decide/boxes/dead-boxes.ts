// Declares a box dead, which frees its reservations and allowances. Earlier charges that it reports
// afterwards go to the suspense account.
import type { AccountId, BoxId, ReservationId } from "#domain/ids.ts";
import { computeSettlement } from "#domain/jobs/charges/final-charge.ts";
import { lostBoxEvidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import type { Job } from "#domain/jobs/job.ts";
import { phaseOf } from "#domain/jobs/job-phase.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { noteLossOfOrder } from "../jobs/print-room-holds.ts";
import { bookSettlement, cancelReservation } from "../jobs/settle.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { notifyRefusal } from "../reports/notifications.ts";
import { releaseAllowance } from "./allowances.ts";
import { putBox } from "./upgrades.ts";

export interface DeadBoxCommands {
  /** Ends the box's `epoch`. The command is repeated with further batches until everything is freed. */
  "declare-dead": {
    input: {
      box: BoxId;
      epoch: number;
      reason: string;
      reservations: readonly ReservationId[];
      accounts: readonly AccountId[];
    };
    answer: Done;
  };
}

export const deadBoxCommands: CommandTable<DeadBoxCommands> = {
  "declare-dead": {
    decide: declareDead,
    ...usualRules.ownBox("administrator"),
    repeat: "idempotent",
  },
};

/** A transaction allows 512 writes. */
export const maxDeclareDeadEntries = 60;

function declareDead(command: CommandOf<DeadBoxCommands, "declare-dead">, view: View): Done | Refusal {
  const { box, epoch, reason } = command;
  const record = view.get(keys.epoch(box));
  if (!record) return notFound("box", box);
  if (command.reservations.length + command.accounts.length > maxDeclareDeadEntries)
    return badInput("reservations", "too-many", { n: maxDeclareDeadEntries });
  if (record.epoch < epoch)
    return refuse("changed-meanwhile", { kind: "box", name: view.get(keys.box(box))?.name ?? box });
  if (record.epoch === epoch) {
    view.put(keys.epoch(box), { ...record, epoch: epoch + 1 });
    // A halted box sends this command about itself when it resumes, and must not be marked as dead.
    if (view.box !== box) markDead(view, box);
    appendAuditRow(
      view,
      command,
      "box declared dead",
      view.get(keys.box(box))?.name ?? box,
      undefined,
      reason,
    );
  }
  for (const id of command.reservations) {
    const reservation = view.get(keys.reservation(id));
    if (reservation?.settler === box && (reservation.epoch ?? 1) <= epoch) endLostPrint(view, reservation);
  }
  for (const account of command.accounts) {
    const allowance = view.get(keys.allowance(box, account));
    if (allowance && allowance.epoch <= epoch) releaseAllowance(view, allowance);
  }
  return done;
}

/** Pages may have come out, so the print is listed for review. An order waits again, with a note. */
function endLostPrint(view: View, reservation: Reservation): void {
  const job = view.get(keys.job(reservation.job));
  if (job?.reservation !== reservation.id) return cancelReservation(view, reservation);
  noteLossOfOrder(view, job, "print");
  if (job.order !== undefined) cancelReservation(view, reservation);
  else if (phaseOf(job) === "queued") holdUnbegunJob(view, job, reservation);
  else
    bookSettlement(view, {
      reservation,
      settlement: computeSettlement(reservation, lostBoxEvidence, undefined),
    });
}

/** A box that was only cut off may have printed the job, so only a person may release it again. */
function holdUnbegunJob(
  view: View,
  { id: job, title, sender: { user } }: Job,
  reservation: Reservation,
): void {
  cancelReservation(view, reservation, false);
  const refusal = refuse("job-waited-too-long", { confirmed: 1 });
  if (user) notifyRefusal({ name: "tell-refusal", by: reservation.by, user, job, title, refusal }, view);
}

/** Marks the box's record, so that the box's certificate is not renewed once it has expired. */
function markDead(view: View, id: BoxId): void {
  const box = view.get(keys.box(id));
  if (box && !box.removed) putBox(view, { ...box, declaredDead: { at: view.at } });
}
