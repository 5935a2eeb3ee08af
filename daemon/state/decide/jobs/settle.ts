// Ends a release exactly once: charges the pages that are proven to have printed, or frees the whole
// reservation if nothing printed. Each finished attempt leaves a marker in the store (its resolution key),
// which blocks a late request for that attempt. The markers are deleted with the job.

import { defined } from "#domain/defined.ts";
import type { JobId, PrinterName, ReservationId } from "#domain/ids.ts";
import { findColorSides } from "#domain/jobs/charges/color-sides.ts";
import { computeSettlement, isLockedPrint, type Settlement } from "#domain/jobs/charges/final-charge.ts";
import {
  canceledByUserReason,
  type Evidence,
  isLostWithBox,
} from "#domain/jobs/charges/page-count-evidence.ts";
import { type Reservation, userOfReservation } from "#domain/jobs/charges/reservation.ts";
import { sidesOf } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { phaseOf } from "#domain/jobs/job-phase.ts";
import { type RestView, toRestView } from "#domain/jobs/job-rest.ts";
import { hasBlankBacks } from "#domain/jobs/options/blank-backs.ts";
import { findPrintEnd, joinCauses } from "#domain/jobs/print-end.ts";
import type { PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import { listPriceOf } from "#domain/limits/offered-pages.ts";
import { quotaUseOf } from "#domain/limits/quota-usage.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import { countingOf } from "#domain/printers/printing.ts";
import { listCauses } from "#domain/printers/state-reasons.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { savingsOfPart } from "#domain/reports/saving.ts";
import { totalAmount } from "#domain/sum.ts";
import { isEveryBoxUpdated } from "#state/feature-levels.ts";
import { keys } from "#state/storage/keys.ts";
import type { Stamp, View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done } from "../command-table.ts";
import { bookCharge, type PaidPages } from "../money/charge.ts";
import { freeHolds } from "../money/holds.ts";
import { recordOverrun } from "./driver-passthrough.ts";
import { endJob, unitsOfJob } from "./job-ending.ts";
import { holdRest } from "./job-rests.ts";
import { chargePrintedOrder, endOrderOf, findPrintedOrder } from "./print-room-holds.ts";
import { appendStop } from "./refused-print-rows.ts";
import { openSecondPrint } from "./second-prints.ts";
import { holdAgain } from "./unprinted-jobs.ts";
import { appendPagesOfOrder, appendUnpaidCharge } from "./unreserved-prints.ts";

export interface SettlementCommands {
  /**
   * Charges the pages that `evidence` proves were printed, and frees the rest of the reservation. Ends the
   * job, or makes it a held job again if nothing was printed. Declaring a box dead ends its reservations, so it
   * then reports the pages through its journal, by `pinned`, the reservation as it knew it.
   */
  settle: {
    input: { reservation: ReservationId; evidence: Evidence; pinned?: Reservation };
    answer: SettlementAnswer;
  };
  /** Cancels a reservation for which nothing was sent to the printer, and holds the job again. */
  void: { input: { reservation: ReservationId; job: JobId; reason: string }; answer: Done };
}

export interface SettlementAnswer {
  readonly charged: Money;
  /** What the pages cost, if the establishment pays for them. */
  readonly price?: Money;
  readonly refunded: Money;
  readonly impressions: number;
  /** Set if a quota offered some of the printed sides. */
  readonly offered?: true;
  readonly verified: boolean;
  readonly review?: string;
  /** True if nothing was printed, so the job is held again. */
  readonly heldAgain: boolean;
  /** Keywords for why the job did not come out whole, or not as asked. */
  readonly reasons?: readonly string[];
  /** Present if the rest of the job waits to be finished. */
  readonly rest?: RestView;
}

export const settlementCommands: CommandTable<SettlementCommands> = {
  settle: {
    decide: settleReservation,
    observer: "nothing",
    permission: "none",
    offline: "journal-amounts",
    repeat: "idempotent",
  },
  void: {
    decide: voidReservation,
    observer: "nothing",
    permission: "none",
    offline: "journal-amounts",
    repeat: "idempotent",
  },
};

type Command<N extends keyof SettlementCommands> = CommandOf<SettlementCommands, N>;

function settleReservation(command: Command<"settle">, view: View): SettlementAnswer | Refusal {
  const reservation = view.get(keys.reservation(command.reservation));
  if (!reservation) return refuse("job-not-found");
  if (view.get(keys.resolve(reservation.id)) !== undefined || !maySettle(reservation, view.stamp))
    return refuse("job-not-possible");
  const settlement = computeSettlement(
    reservation,
    command.evidence,
    countingOf(view.get(keys.printer(reservation.printer))),
  );
  return bookSettlement(view, { reservation, settlement });
}

/** What an allowance pays must be ended through the settler's journal, or it would be counted twice. */
const maySettle = ({ holds, quotas = [], settler }: Reservation, { journal, box }: Stamp): boolean =>
  settler === box &&
  (journal !== undefined || [...holds, ...quotas].every(({ allowance }) => allowance === undefined));

interface EndedReservation {
  readonly reservation: Reservation;
  readonly settlement: Settlement;
  /** For pages that came out late: the sides that the print's first settlement has charged. */
  readonly paidBefore?: number;
}

/**
 * Returns the reservation's job, or undefined if the job has ended or now belongs to another release attempt.
 * A release that was made offline is charged even in those cases.
 */
const jobOf = (view: View, reservation: Reservation): Job | undefined => {
  const job = view.get(keys.job(reservation.job));
  return job?.reservation === reservation.id ? job : undefined;
};

/** Paper that was printed but not charged, for comparing the ledger with the printer's lifetime counter. */
function toFreePaperFields(
  job: Job,
  { reservation, settlement }: EndedReservation,
): Pick<JobRow, "blankBacks" | "uncounted" | "lockedPrint" | "coverSheetAt"> {
  const { facts, ticket, settler } = reservation;
  const backs = hasBlankBacks(facts, ticket)
    ? "drawn"
    : settlement.sheets === settlement.impressions
      ? "lone"
      : undefined;
  return {
    ...(backs && sidesOf(facts, ticket) !== "one-sided" ? { blankBacks: backs } : {}),
    ...(facts.original?.uncounted ? { uncounted: true } : {}),
    ...(isLockedPrint(reservation) ? { lockedPrint: true } : {}),
    ...(job.coverSheet ? { coverSheetAt: settler } : {}),
  };
}

/**
 * Charges a settlement, counts it against quotas and deletes the reservation. The job ends, or is held again
 * if nothing was printed.
 */
export function bookSettlement(view: View, ended: EndedReservation): SettlementAnswer {
  const { reservation, settlement } = ended;
  const order = findPrintedOrder(view, reservation, settlement);
  const owner = { user: order?.user ?? userOfReservation(reservation), order: order?.id };
  const isSecond = !settlement.none && !jobOf(view, reservation);
  const ids = isSecond ? openSecondPrint(view, reservation, owner) : undefined;
  view.delete(keys.reservation(reservation.id));
  return bookPrint(view, { ...ended, reservation: { ...reservation, ...ids } }, order);
}

function bookPrint(
  view: View,
  { reservation, settlement, paidBefore = 0 }: EndedReservation,
  order: PrintRoomOrder | undefined,
): SettlementAnswer {
  const { evidence, impressions, impressionsColor, sheets, verified, none, review } = settlement;
  const job = jobOf(view, reservation);
  const attribution = reservation.attribution ?? order?.attribution ?? (job && unitsOfJob(view, job));
  const paid = order
    ? chargePrintedOrder(view, order, { ...reservation, standalone: !job }, settlement)
    : chargeRelease(view, { ...reservation, ...defined({ attribution }) }, settlement);
  if (order && !job && !none) appendPagesOfOrder(view, order, { ...reservation, ...paid }, settlement);
  const { charged } = paid;
  if (settlement.overrun !== undefined)
    recordOverrun(view, reservation, job?.sender.user, settlement.overrun);
  const held = totalAmount(reservation.holds);
  const refunded = money(Math.max(0, held - charged));
  // Never retry a job that a user stopped. The user was told that the job is canceled, which must hold even
  // if the box dies before committing the cancellation.
  const mayRetry = !evidence.sent && !evidence.reasons?.includes(canceledByUserReason);
  const { causes } = findPrintEnd({ ...settlement, expected: reservation.quote.impressions });
  const reasons = listRecordedReasons(settlement, causes);
  const rest = job && holdRest(view, job, reservation, settlement);
  if (job && none) {
    const { unsent } = holdAgain(view, job, reservation, { how: "settled", mayRetry, evidence });
    // All of the box's automatic retries of the job share one row.
    const isRepeat = job.unsent && unsent && reservation.by.kind === "box";
    if (phaseOf(job) !== "queued" && !isRepeat) appendStop(view, job, reservation, { ...evidence, reasons });
  } else if (job) {
    // An order that was placed while a cut-off box printed the job has lost its document.
    if (job.order !== order?.id) endOrderOf(view, job);
    const colorSides = findColorSides(reservation, settlement, paidBefore);
    endJob(view, {
      job: rest ? { ...job, resolved: [] } : job,
      ended: evidence.final === "completed" ? "completed" : "aborted",
      by: reservation.by,
      lines: settlement.lines,
      ...defined({ lost: reservation.quote.lost, resized: reservation.quote.resized, attribution }),
      ...defined({ missed: reservation.quote.missed }),
      savings: savingsOfPart(reservation.quote.savings ?? {}, impressions, reservation.quote.impressions),
      ...(reasons.length > 0 ? { reason: joinCauses(reasons) } : {}),
      printed: {
        printer: reservation.printer,
        impressions,
        impressionsColor,
        ...(colorSides && isEveryBoxUpdated(view) ? { colorSides } : {}),
        ...(impressions < reservation.quote.impressions ? { expected: reservation.quote.impressions } : {}),
        sheets,
        ...toFreePaperFields(job, { reservation, settlement }),
        ...paid,
        ...(refunded > 0 ? { refunded } : {}),
        ...withoutStopper(evidence),
        ...(reservation.quote.ruled?.watermark ? { watermarked: true } : {}),
        verified,
        // A dead box may yet report its pages, which then get a row of their own.
        ...(isLostWithBox(evidence) ? {} : { reservation: reservation.id }),
        ...defined({ review, restJob: rest?.id }),
      },
    });
  }
  return {
    charged,
    refunded,
    impressions,
    verified,
    heldAgain: none,
    ...(attribution?.purse === "establishment" && paid.price ? { price: paid.price } : {}),
    ...(settlement.offered ? { offered: true } : {}),
    ...toReasonsField(none ? reasons : causes),
    ...defined({ review, rest: rest && toRestView(rest) }),
  };
}

/** The ledger keeps all of a stop's keywords as the printer gave them, and the box's own where it gave no cause. */
function listRecordedReasons(
  { stopped, none, evidence }: Settlement,
  causes: readonly string[],
): readonly string[] {
  if (!stopped) return causes;
  const { reasons = [] } = evidence;
  return none && listCauses(reasons).length === 0 ? [...reasons, ...causes] : reasons;
}

const toReasonsField = (reasons: readonly string[]): Pick<SettlementAnswer, "reasons"> =>
  reasons.length > 0 ? { reasons } : {};

/** Charges a release. If it has no job, not even as a second print, the charge tells of its pages. */
function chargeRelease(view: View, reservation: Reservation, settlement: Settlement): PaidPages {
  const price = money(totalAmount(settlement.lines));
  const listed = Math.min(listPriceOf(reservation.quote), price + (settlement.offered?.amount ?? 0));
  const bill = settlement.none
    ? settlement
    : { ...settlement, use: quotaUseOf({ ...settlement, total: money(listed) }) };
  const standalone = !jobOf(view, reservation);
  const printed = { printer: reservation.printer, sheets: settlement.sheets };
  const booked = bookCharge(view, reservation, bill, standalone ? { fields: { standalone, printed } } : {});
  if (standalone && !settlement.none && totalAmount(settlement.charges) === 0) {
    const print = { ...reservation, ...defined({ user: userOfReservation(reservation) }) };
    appendUnpaidCharge(view, print, settlement, { standalone, ...defined({ counted: booked.counted }) });
  }
  return reservation.holds.length === 0 ? { ...booked, price } : booked;
}

/** `evidence` is covered by the ledger's hashes for ever, whereas a name in `stopper` can be erased. */
function withoutStopper(evidence: Evidence): Pick<JobRow, "evidence" | "stopper"> {
  const { stoppedBy } = evidence;
  if (!stoppedBy) return { evidence };
  return { evidence: { ...evidence, stoppedBy: { ...stoppedBy, name: "" } }, stopper: stoppedBy.name };
}

/** The id is voided even if the reservation does not exist, so that a late request cannot make it. */
function voidReservation(command: Command<"void">, view: View): Done | Refusal {
  const resolved = view.get(keys.resolve(command.reservation));
  if (resolved === "voided") return done;
  if (resolved === "settled") return refuse("job-not-possible");
  const reservation = view.get(keys.reservation(command.reservation));
  if (!reservation) {
    const job = view.get(keys.job(command.job));
    if (!job) return refuse("job-not-found");
    view.put(keys.resolve(command.reservation), "voided");
    view.put(keys.job(job.id), { ...job, resolved: [...job.resolved, command.reservation] });
    return done;
  }
  if (!maySettle(reservation, view.stamp)) return refuse("job-not-possible");
  cancelReservation(view, reservation);
  return done;
}

/** Frees a reservation that printed nothing, and holds its job again. */
export function cancelReservation(view: View, reservation: Reservation, mayRetry = true): void {
  freeHolds(view, reservation);
  view.delete(keys.reservation(reservation.id));
  const job = jobOf(view, reservation);
  if (job) holdAgain(view, job, reservation, { how: "voided", mayRetry });
}

/** The outcome of stopping a job at its printer. */
export interface StopResult {
  readonly printer: PrinterName;
  /**
   * What was printed and charged. Absent if the printer was told to stop but has not yet reported what it
   * printed.
   */
  readonly settled?: SettlementAnswer;
  /** Set if the job or its rest was deleted, because `delete` was requested. */
  readonly deleted?: true;
}
