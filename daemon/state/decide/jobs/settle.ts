// Ends a release exactly once: charges the pages that are proven to have printed, or frees the whole
// reservation if nothing printed. Each finished attempt leaves a marker in the store (its resolution key),
// which blocks a late request for that attempt. The markers are deleted with the job.
import {
  type Account,
  availableCredit,
  capture,
  postAmount,
  withOwedAmount,
} from "../../../domain/money/account.ts";
import { hasBlankBacks } from "../../../domain/jobs/blank-backs.ts";
import { assert } from "../../../domain/bug.ts";
import { defined } from "../../../domain/defined.ts";
import { sidesOf } from "../../../domain/jobs/document.ts";
import { computeSettlement, isLockedPrint, type Settlement } from "../../../domain/jobs/final-charge.ts";
import { listTakenFromGrants } from "../../../domain/money/grant.ts";
import {
  type CommandId,
  type JobId,
  ownerOf,
  type PrinterName,
  type ReservationId,
  revenueAccount,
  suspenseAccount,
} from "../../../domain/ids.ts";
import { type RestView, toRestView } from "../../../domain/jobs/job-rest.ts";
import { type Job, waitingReasons } from "../../../domain/jobs/job.ts";
import type { JobRow, MoneyRow } from "../../../domain/money/ledger.ts";
import { type Money, money, zero } from "../../../domain/money/money.ts";
import { listPriceOf } from "../../../domain/limits/offered-pages.ts";
import { canceledByUserReason, type Evidence } from "../../../domain/jobs/page-count-evidence.ts";
import type { PrintRoomOrder } from "../../../domain/jobs/print-room-order.ts";
import { countingOf } from "../../../domain/printers/printing.ts";
import { budgetOwnerOf } from "../../../domain/limits/purse.ts";
import {
  type Attribution,
  type CountedUse,
  quotaUseOf,
  toOfferedField,
} from "../../../domain/limits/quota-usage.ts";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Hold, Reservation, Resolution } from "../../../domain/jobs/reservation.ts";
import { savingsOfPart } from "../../../domain/reports/saving.ts";
import type { User } from "../../../domain/people/user.ts";
import { totalAmount } from "../../../domain/sum.ts";
import { featureLevelOf, freePaperFrom, saltedRowsFrom } from "../../feature-levels.ts";
import { keys } from "../../keys.ts";
import type { Stamp, View } from "../../transaction-view.ts";
import { bookAllowanceUse } from "../boxes/allowances.ts";
import { noteBudgetCharge } from "../limits/budget-booking.ts";
import type { CommandHeader, CommandOf, CommandTable } from "../command-table.ts";
import { recordOverrun } from "./driver-passthrough.ts";
import { bookDueGrants } from "../money/grant-booking.ts";
import { endJob, unitsOfJob } from "./job-ending.ts";
import { holdRest } from "./job-rests.ts";
import { contraLeg, customerLeg, toRowUserFields } from "../money/legs.ts";
import { notifyUser } from "../reports/notifications.ts";
import { captureOrder } from "./print-room-holds.ts";
import { quotasOfAccounts, recordQuotaUse, releaseQuotaHold } from "../limits/quota-counts.ts";
import { appendStop } from "./refused-print-rows.ts";
import { raiseAlarm } from "../money/suspense.ts";
import { taxCharge } from "../money/vat.ts";

export interface SettlementCommands {
  /**
   * Charges the pages that `evidence` proves were printed, and frees the rest of the reservation. Ends the
   * job, or makes it a held job again if nothing was printed.
   */
  settle: { input: { reservation: ReservationId; evidence: Evidence }; answer: SettlementAnswer };
  /**
   * Cancels a reservation for which nothing was sent to the printer, and makes the job a held job again. The
   * reservation's id is recorded as void even if the reservation does not exist.
   */
  void: { input: { reservation: ReservationId; job: JobId; reason: string }; answer: { done: true } };
}

export interface SettlementAnswer {
  readonly charged: Money;
  readonly refunded: Money;
  readonly impressions: number;
  /** Set if a quota offered some of the printed sides. */
  readonly offered?: true;
  readonly verified: boolean;
  readonly review?: string;
  /** True if nothing was printed, so the job is held again. */
  readonly heldAgain: boolean;
  /** State-reason keywords for why nothing was printed. */
  readonly reasons?: readonly string[];
  /** Present if the rest of the job waits to be finished. */
  readonly rest?: RestView;
}

export const settlementCommands: CommandTable<SettlementCommands> = {
  settle: {
    decide: settleReservation,
    level: 1,
    observer: "nothing",
    permission: "none",
    offline: "journal-amounts",
    repeat: "idempotent",
  },
  void: {
    decide: voidReservation,
    level: 1,
    observer: "nothing",
    permission: "none",
    offline: "journal-amounts",
    repeat: "idempotent",
  },
};

type Command<N extends keyof SettlementCommands> = CommandOf<SettlementCommands, N>;

/** Returns the id under which the ledger stores the charge for a reserved print. */
export const settlementActionId = (reservation: ReservationId): CommandId =>
  `settle.${reservation}` as CommandId;

/**
 * Evaluates the evidence of what a release printed, and books the result. Only the box that made the
 * reservation (the settler) may request this, and only once.
 */
function settleReservation(command: Command<"settle">, view: View, stamp: Stamp): SettlementAnswer | Refusal {
  const reservation = view.get(keys.reservation(command.reservation));
  if (!reservation) return refuse("job-not-found");
  if (view.get(keys.resolve(reservation.id)) !== undefined || !maySettle(reservation, stamp))
    return refuse("job-not-possible");
  const settlement = computeSettlement(
    reservation,
    command.evidence,
    countingOf(view.get(keys.printer(reservation.printer))),
  );
  return bookSettlement(command, view, { reservation, settlement });
}

/**
 * Only the box that made a reservation (the settler) is allowed to end it. Some reservations are paid from an
 * allowance, which is credit set aside for a box to spend offline. Those must be ended through that box's
 * offline journal, or they would be counted twice.
 */
const maySettle = ({ holds, quotas = [], settler }: Reservation, { journal, box }: Stamp): boolean =>
  settler === box &&
  (journal !== undefined || [...holds, ...quotas].every(({ allowance }) => allowance === undefined));

interface EndedReservation {
  readonly reservation: Reservation;
  readonly settlement: Settlement;
}

/**
 * Returns the reservation's job, or undefined if the job has ended or now belongs to another release attempt.
 * A release that was made offline is charged even in those cases.
 */
const jobOf = (view: View, reservation: Reservation): Job | undefined => {
  const job = view.get(keys.job(reservation.job));
  return job?.reservation === reservation.id ? job : undefined;
};

/**
 * Returns the ledger row fields for paper that was printed but not charged. They are used when the ledger is
 * compared with the printer's lifetime counter.
 */
function toFreePaperFields(
  view: View,
  job: Job,
  { reservation, settlement }: EndedReservation,
): Pick<JobRow, "blankBacks" | "uncounted" | "lockedPrint" | "coverSheetAt"> {
  if (featureLevelOf(view.get(keys.meta)) < freePaperFrom) return {};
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
export function bookSettlement(
  command: CommandHeader,
  view: View,
  { reservation, settlement }: EndedReservation,
): SettlementAnswer {
  const { evidence, impressions, impressionsColor, sheets, verified, none, stopped, review } = settlement;
  const job = jobOf(view, reservation);
  const order = job?.order === undefined ? undefined : view.get(keys.order(job.order));
  const attribution = reservation.attribution ?? order?.attribution ?? (job && unitsOfJob(view, job));
  const { charged, counted } = order
    ? chargeOrder(view, order, { reservation, settlement })
    : chargeRelease(command, view, { reservation, settlement }, attribution);
  if (settlement.overrun !== undefined)
    recordOverrun(view, reservation, job?.sender.user, settlement.overrun);
  const held = totalAmount(reservation.holds);
  const refunded = money(Math.max(0, held - charged));
  view.delete(keys.reservation(reservation.id));
  // Never retry a job that a user stopped. The user was told that the job is canceled, which must hold even
  // if the box dies before committing the cancellation.
  const mayRetry = !evidence.sent && !evidence.reasons?.includes(canceledByUserReason);
  const rest = job && holdRest(view, job, reservation, settlement);
  if (job && none) {
    appendStop(view, job, reservation, settlement);
    holdAgain(view, job, reservation, { how: "settled", again: mayRetry });
  } else if (job) {
    endJob(view, {
      job: rest ? { ...job, resolved: [] } : job,
      ended: evidence.final === "completed" ? "completed" : "aborted",
      by: reservation.by,
      lines: settlement.lines,
      ...defined({ lost: reservation.quote.lost, attribution }),
      savings: savingsOfPart(reservation.quote.savings ?? {}, impressions, reservation.quote.impressions),
      ...(stopped && evidence.reasons?.length ? { reason: evidence.reasons.join(", ") } : {}),
      printed: {
        printer: reservation.printer,
        impressions,
        impressionsColor,
        ...(impressions < reservation.quote.impressions ? { expected: reservation.quote.impressions } : {}),
        sheets,
        ...toFreePaperFields(view, job, { reservation, settlement }),
        charged,
        ...(reservation.holds.length === 0 && job.order === undefined ? { price: priceOf(settlement) } : {}),
        ...(refunded > 0 ? { refunded } : {}),
        ...withoutStopper(view, evidence),
        ...(reservation.quote.ruled?.watermark ? { watermarked: true } : {}),
        verified,
        reservation: reservation.id,
        ...defined({ review, counted, restJob: rest?.id }),
      },
    });
  }
  return {
    charged,
    refunded,
    impressions,
    verified,
    heldAgain: none,
    ...(settlement.offered ? { offered: true } : {}),
    ...(none && evidence.reasons?.length ? { reasons: evidence.reasons } : {}),
    ...defined({ review, rest: rest && toRestView(rest) }),
  };
}

interface ChargeResult {
  readonly charged: Money;
  readonly counted?: CountedUse | undefined;
}

/**
 * Charges the quoted price of a print-room order if the order was printed completely. Otherwise an operator
 * prints the rest and marks the order as done.
 */
function chargeOrder(
  view: View,
  order: PrintRoomOrder,
  { reservation, settlement }: EndedReservation,
): ChargeResult {
  if (order.state !== "accepted" || settlement.impressions < reservation.quote.impressions)
    return { charged: zero };
  const release = { id: reservation.id, vat: reservation.profile.vat ?? 0 };
  return captureOrder(view, order, { by: reservation.by, reservation: release, printed: settlement });
}

/**
 * Charges a release. Quota usage normally goes in the ledger row that records the job's end. If the job has
 * already ended, the usage goes in the charge's ledger row instead.
 */
function chargeRelease(
  command: CommandHeader,
  view: View,
  ended: EndedReservation,
  attribution: Attribution | undefined,
): ChargeResult {
  const counted = countInQuotas(view, ended);
  const facts = jobOf(view, ended.reservation) ? {} : { standalone: true as const, ...defined({ counted }) };
  return { charged: captureHolds(command, view, ended, { attribution, facts }), counted };
}

/**
 * Moves the name of the person who stopped the job out of `evidence` and into the `stopper` field of the
 * ledger row. `evidence` is permanently covered by the ledger's hashes, whereas `stopper` can be erased
 * later.
 */
function withoutStopper(view: View, evidence: Evidence): Pick<JobRow, "evidence" | "stopper"> {
  const { stoppedBy } = evidence;
  if (!stoppedBy || featureLevelOf(view.get(keys.meta)) < saltedRowsFrom) return { evidence };
  return { evidence: { ...evidence, stoppedBy: { ...stoppedBy, name: "" } }, stopper: stoppedBy.name };
}

/**
 * Frees the amount reserved on each account and charges that account its share of the price. Writes one
 * ledger row per charged account.
 */
function captureHolds(
  command: CommandHeader,
  view: View,
  { reservation, settlement }: EndedReservation,
  {
    attribution,
    facts,
  }: {
    readonly attribution: Attribution | undefined;
    readonly facts: Pick<MoneyRow, "standalone" | "counted">;
  },
): Money {
  let charged = zero;
  for (const hold of reservation.holds) {
    const user = view.get(keys.user(reservation.user ?? ownerOf(hold.account)));
    const before = view.get(keys.account(hold.account));
    assert(before && user, `reservation ${reservation.id} stands on an account that is gone`);
    const amount = settlement.charges.find(({ account }) => account === hold.account)?.amount ?? zero;
    const { after, posted } = releaseHold(view, hold, reservation, amount);
    view.put(keys.account(after.id), after);
    const budget = budgetOwnerOf(attribution?.purse);
    if (budget) noteBudgetCharge(view, budget, before, after);
    else notifyLowCredit(view, user, { before, after, of: reservation.id });
    if (amount === 0) {
      bookDueGrants(view, user, after);
      continue;
    }
    charged = money(charged + amount);
    const missing = money(amount - posted);
    const grants = listTakenFromGrants(before, after);
    const { vat = 0 } = reservation.profile;
    view.append(settlementActionId(reservation.id), {
      kind: "charge",
      by: reservation.by,
      legs: [
        ...(posted > 0 ? [customerLeg(after, money(-posted))] : []),
        ...(missing > 0 ? [contraLeg(suspenseAccount, missing)] : []),
        contraLeg(revenueAccount, money(-amount)),
      ],
      ...toRowUserFields(user, attribution),
      ...facts,
      reservation: reservation.id,
      job: reservation.job,
      lines: settlement.lines,
      ...(grants.length > 0 ? { grants } : {}),
      ...(settlement.used && settlement.used.length > 0 ? { quotas: settlement.used } : {}),
      ...taxCharge(view, { before, after, permille: vat }),
      ...(missing > 0 ? { suspense: "not-covered" } : {}),
    });
    if (missing > 0) raiseAlarm(command, view, { amount: missing, why: "not-covered", whom: user.login });
    bookDueGrants(view, user, after);
  }
  return charged;
}

/**
 * Counts the printed pages against each quota that the release reserved from, in the quota period in which
 * the reservation was made.
 */
function countInQuotas(view: View, { reservation, settlement }: EndedReservation): CountedUse | undefined {
  const { attribution, quotas: holds = [], settler } = reservation;
  const quotas = attribution?.quotas ?? quotasOfAccounts(view, holds, reservation.at);
  const listed = priceOf(settlement) + (settlement.offered?.amount ?? 0);
  const use = quotaUseOf({ ...settlement, total: money(Math.min(listPriceOf(reservation.quote), listed)) });
  const counted =
    quotas.length > 0 && !settlement.none
      ? { use, ...toOfferedField(settlement.offered), quotas }
      : undefined;
  if (counted) recordQuotaUse(view, counted);
  for (const hold of holds) {
    const used = settlement.used?.find(({ account }) => account === hold.account)?.amount ?? zero;
    if (hold.allowance !== undefined)
      bookAllowanceUse(view, {
        box: settler,
        account: hold.account,
        epoch: hold.allowance,
        amount: used,
        as: "spent",
      });
    releaseQuotaHold(view, hold, used);
  }
  return counted;
}

const priceOf = ({ lines }: Settlement): Money => money(totalAmount(lines));

interface ReleasedHold {
  readonly after: Account;
  /** The part of the amount to charge that the account covers. */
  readonly posted: Money;
}

function releaseHold(view: View, hold: Hold, { settler }: Reservation, amount: Money): ReleasedHold {
  const isSetAside = hold.allowance === undefined;
  if (hold.allowance !== undefined) {
    const part = money(Math.min(amount, hold.amount - (hold.owed ?? 0)));
    bookAllowanceUse(view, {
      box: settler,
      account: hold.account,
      epoch: hold.allowance,
      amount: part,
      as: "spent",
    });
  }
  const account = view.get(keys.account(hold.account));
  assert(account, `account ${hold.account} is gone`);
  if (isSetAside && amount <= hold.amount)
    return { after: capture(account, hold.amount, amount), posted: amount };
  const freed = isSetAside ? capture(account, hold.amount, zero) : account;
  const owed = isSetAside ? 0 : (hold.owed ?? 0);
  const posted = money(
    freed.limited ? Math.max(0, Math.min(amount, availableCredit(freed) + (freed.owed ?? 0) + owed)) : amount,
  );
  const after = posted === 0 ? freed : postAmount(freed, money(-posted));
  return {
    after:
      freed.limited && availableCredit(after) < 0 ? withOwedAmount(after, (after.owed ?? 0) + owed) : after,
    posted,
  };
}

/** Notifies a user once when their credit falls below the low-credit threshold. */
function notifyLowCredit(
  view: View,
  user: User,
  { before, after, of: reservationId }: { before: Account; after: Account; of: ReservationId },
): void {
  const low = view.get(keys.notices)?.lowCredit;
  if (low === undefined || !user.limited || before.balance < low || after.balance >= low) return;
  notifyUser(view, user, "credit-low", { id: `${reservationId} low`, amount: after.balance });
}

/** Makes the job a held job again, and records in the store that this release attempt is finished. */
function holdAgain(
  view: View,
  job: Job,
  { id, by }: Reservation,
  { how: resolution, again: mayRetry }: { how: Resolution; again: boolean },
): void {
  view.put(keys.resolve(id), resolution);
  const { reservation: _done, printer: _at, unsent: _before, ...rest } = job;
  const unsent = mayRetry && by.kind === "box" ? { unsent: true as const } : {};
  view.put(keys.job(job.id), {
    ...rest,
    ...unsent,
    state: "pending-held",
    reasons: waitingReasons(job),
    resolved: [...job.resolved, id],
  });
}

/**
 * Cancels a reservation for which nothing was sent to the printer. Its id is recorded as void even if the
 * reservation does not exist, so that a late request cannot make it.
 */
function voidReservation(command: Command<"void">, view: View, stamp: Stamp): { done: true } | Refusal {
  const resolved = view.get(keys.resolve(command.reservation));
  if (resolved === "voided") return { done: true };
  if (resolved === "settled") return refuse("job-not-possible");
  const reservation = view.get(keys.reservation(command.reservation));
  if (!reservation) {
    const job = view.get(keys.job(command.job));
    if (!job) return refuse("job-not-found");
    view.put(keys.resolve(command.reservation), "voided");
    view.put(keys.job(job.id), { ...job, resolved: [...job.resolved, command.reservation] });
    return { done: true };
  }
  if (!maySettle(reservation, stamp)) return refuse("job-not-possible");
  cancelReservation(view, reservation);
  return { done: true };
}

/**
 * Cancels an open reservation that printed nothing: frees the reserved amounts and makes the job a held job
 * again.
 */
export function cancelReservation(view: View, reservation: Reservation): void {
  for (const hold of [...reservation.holds, ...(reservation.quotas ?? [])]) {
    const account = view.get(keys.account(hold.account));
    if (account && hold.allowance === undefined)
      view.put(keys.account(account.id), capture(account, hold.amount, zero));
  }
  view.delete(keys.reservation(reservation.id));
  const job = jobOf(view, reservation);
  if (job) holdAgain(view, job, reservation, { how: "voided", again: true });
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
