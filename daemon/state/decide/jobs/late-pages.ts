// Charges the pages that a printer proves after their print was settled without a confirmed cancellation. They
// are booked as a part of the job with its own row, so that their owner can ask for a refund of just these.

import { reservationId } from "#domain/ids.ts";
import { computeSettlement, type Settlement } from "#domain/jobs/charges/final-charge.ts";
import { computeLateSettlement } from "#domain/jobs/charges/late-pages.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { type Reservation, userOfReservation } from "#domain/jobs/charges/reservation.ts";
import { rangesOf } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { latePagesIdOf, restIdOf } from "#domain/jobs/job-parts.ts";
import { rulesOf } from "#domain/jobs/job-phase.ts";
import { buildRestTicket } from "#domain/jobs/job-rest.ts";
import { countSides } from "#domain/jobs/options/output-order.ts";
import { payingAccount } from "#domain/limits/purse.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { zero } from "#domain/money/money.ts";
import { countingOf } from "#domain/printers/printing.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { correctStopMessage } from "../reports/notifications.ts";
import { endJob, findJobEndRow, hasJobEnded, toJobOfRow } from "./job-ending.ts";
import { bookSettlement } from "./settle.ts";

export interface LatePageCommands {
  /**
   * Books the printer's last report of a print that was settled as unconfirmed. `reservation` is the one that
   * was settled, which only the box that printed still has. Answers with the number of sides that it charged.
   */
  "settle-late-pages": {
    input: { reservation: Reservation; evidence: Evidence };
    answer: { impressions: number };
  };
}

export const latePageCommands: CommandTable<LatePageCommands> = {
  "settle-late-pages": {
    decide: settleLatePages,
    ...usualRules.anyBox("none"),
    repeat: "idempotent",
  },
};

type Command = CommandOf<LatePageCommands>;

function settleLatePages(command: Command, view: View): { impressions: number } | Refusal {
  const { reservation, evidence } = command;
  const row = findJobEndRow(view, reservation.job);
  if (row?.reservation !== reservation.id) return refuse("job-not-found");
  // The rest of an order's quote pays for these pages.
  if (reservation.order !== undefined) return { impressions: 0 };
  if (!reservation.id.startsWith(`${row.job}.${view.box}.`) || !isUnconfirmedPrint(view, row, reservation))
    return refuse("job-not-possible");
  if (hasJobEnded(view, latePagesIdOf(row.job))) return { impressions: 0 };
  const counting = countingOf(view.get(keys.printer(reservation.printer)));
  const whole = computeSettlement(reservation, { ...evidence, interrupted: true }, counting);
  const isCounted = Boolean(evidence.impressions || evidence.sheets);
  const impressions = isCounted ? Math.max(0, whole.impressions - row.impressions) : 0;
  if (impressions > 0) {
    const late = computeLateSettlement(reservation, whole, row.impressions);
    if (late.charges.some(({ amount }) => amount > (row.refunded ?? 0))) return refuse("job-not-possible");
    bookLatePages(command, view, row, late);
  }
  if (evidence.final !== "unknown")
    updateRest(command, view, row, isCounted ? whole : undefined, impressions);
  return { impressions };
}

/** Compares the reservation that a box has sent with what the ledger knows of it. */
function isUnconfirmedPrint(view: View, row: JobRow, reservation: Reservation): boolean {
  const { holds, quote, attribution } = reservation;
  const user = row.user && view.get(keys.user(row.user));
  if (!user || user.closed || row.evidence?.final !== "unknown" || row.restJob === undefined) return false;
  return (
    row.expected === quote.impressions &&
    row.purse === attribution?.purse &&
    (userOfReservation(reservation) ?? user.id) === user.id &&
    holds.length <= 1 &&
    holds.every(
      ({ account }) => account === payingAccount(user.id, row.purse) && view.get(keys.account(account)),
    )
  );
}

/** Nothing is set aside for these pages any more. What the purse does not cover goes to the suspense account. */
function bookLatePages(command: Command, view: View, row: JobRow, settlement: Settlement): void {
  const { reservation: settled, by } = command;
  const id = latePagesIdOf(row.job);
  const { savings: _, ...quote } = settled.quote;
  const reservation: Reservation = {
    ...settled,
    id: reservationId(id, settled.settler, settled.epoch ?? 1, settled.attempt),
    job: id,
    by,
    quote: { ...quote, impressions: settlement.impressions },
    holds: settled.holds.map(({ account }) => ({ account, amount: zero })),
    quotas: (settled.quotas ?? []).map(({ allowance: _, ...hold }) => ({ ...hold, amount: zero })),
  };
  const { ticket, attempt } = settled;
  view.put(keys.job(id), { ...toJobOfRow(id, row), ticket, attempt, reservation: reservation.id });
  if (row.user) correctStopMessage(view, row.user, row, row.impressions + settlement.impressions);
  bookSettlement(view, { reservation, settlement, paidBefore: row.impressions });
}

/** Lifts the warning from a rest that still waits, and takes out of it what the printer has counted. */
function updateRest(
  { reservation, by }: Command,
  view: View,
  row: JobRow,
  counted: Settlement | undefined,
  lateSides: number,
): void {
  const job = view.get(keys.job(restIdOf(reservation.job)));
  if (!job?.rest || !rulesOf(job).mayChange) return;
  if (
    counted?.impressions === reservation.quote.impressions &&
    job.sender.user === row.user &&
    !isEnlarged(job, reservation, row.impressions)
  ) {
    // Without its document, the job's row reports no missing pages.
    const { document: _, ...printed } = job;
    return endJob(view, { job: printed, ended: "canceled", by, isSilent: true });
  }
  const { mayComeOut: _, ...rest } = job.rest;
  const { interruption } = counted ?? {};
  const { resumeAt } = job.ticket;
  const keepsChoice = lateSides === 0 && resumeAt !== undefined && !resumeAt.suggested;
  const ticket =
    interruption && !keepsChoice ? buildRestTicket(job.ticket, reservation, interruption) : job.ticket;
  view.put(keys.job(job.id), { ...job, rest, ticket });
}

/** Whether a rest asks for more than its print left after `printed` sides. */
function isEnlarged({ ticket }: Job, reservation: Reservation, printed: number): boolean {
  const { facts } = reservation;
  const left = buildRestTicket(reservation.ticket, reservation, { printed, isProven: false });
  const ranges = rangesOf(facts, left);
  return (
    ticket.copies > left.copies ||
    countSides(facts, ticket) > countSides(facts, left) ||
    rangesOf(facts, ticket).some(([from, to]) => !ranges.some(([first, last]) => first <= from && to <= last))
  );
}
