// Ends a release: charges on evidence, or gives everything back when nothing came out. Once, whichever box reports it. A job that is held
// again keeps the resolve keys of its attempts, and takes them along when it ends: its absence then says that no attempt can commit.
import { type Account, capture, left, owing, post } from "../../domain/account.ts";
import { hasBlankBacks } from "../../domain/blank-backs.ts";
import { assert } from "../../domain/bug.ts";
import { defined } from "../../domain/defined.ts";
import { sidesOf } from "../../domain/document.ts";
import { type Evidence, stoppedByPerson } from "../../domain/evidence.ts";
import { takenFromGrants } from "../../domain/grant.ts";
import {
  type CommandId,
  type JobId,
  ownerOf,
  type PrinterName,
  type ReservationId,
  revenue,
  suspense,
} from "../../domain/ids.ts";
import { type Job, waitingReasons } from "../../domain/job.ts";
import type { JobRow, MoneyRow } from "../../domain/ledger.ts";
import { type Money, money, zero } from "../../domain/money.ts";
import type { PrintRoomOrder } from "../../domain/order.ts";
import { countingOf } from "../../domain/printing.ts";
import { type Attribution, type CountedUse, quotaUseOf } from "../../domain/quota-usage.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Hold, Reservation, Resolution } from "../../domain/reservation.ts";
import { savingsOfPart } from "../../domain/saving.ts";
import { type Settlement, settlementOf, isLockedPrint } from "../../domain/settlement.ts";
import type { User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import { freePaperFrom, levelOf, saltedFrom } from "../levels.ts";
import type { Stamp, View } from "../view.ts";
import { use } from "./allowances.ts";
import { appendStop } from "./attempts.ts";
import type { CommandHeader, CommandOf, CommandTable } from "./command-table.ts";
import { endJob, unitsOfJob } from "./ending.ts";
import { accountNow } from "./grants.ts";
import { contraLeg, customerLeg, whose } from "./legs.ts";
import { tell } from "./notifications.ts";
import { recordOverrun } from "./originals.ts";
import { captureOrder } from "./print-room-holds.ts";
import { liftQuotaHold, quotasOfAccounts, recordUse } from "./quota-counts.ts";
import { raiseAlarm } from "./suspense.ts";
import { taxCharge } from "./vat.ts";

export interface SettlementCommands {
  /** Captures what the evidence says, voids the rest, ends the job, or holds it again when nothing came out. */
  settle: { input: { reservation: ReservationId; evidence: Evidence }; answer: SettlementAnswer };
  /** Undoes a reservation of which nothing was sent; the job is held again. Writes the resolve key even if there is none. */
  void: { input: { reservation: ReservationId; job: JobId; reason: string }; answer: { done: true } };
}

export interface SettlementAnswer {
  readonly charged: Money;
  readonly refunded: Money;
  readonly impressions: number;
  readonly verified: boolean;
  readonly review?: string;
  /** The job is held again: nothing came out. */
  readonly heldAgain: boolean;
  /** Reasons why nothing came out, as keywords. */
  readonly reasons?: readonly string[];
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

/** Id of the act that ends a reservation, by which the ledger knows its charge. */
export const settlingOf = (reservation: ReservationId): CommandId => `settle.${reservation}` as CommandId;

/** Judges the evidence of a release and books the result. Only its settler may ask, and only once. */
function settleReservation(command: Command<"settle">, view: View, stamp: Stamp): SettlementAnswer | Refusal {
  const reservation = view.get(keys.reservation(command.reservation));
  if (!reservation) return refuse("job-not-found");
  if (view.get(keys.resolve(reservation.id)) !== undefined || !isItsBusiness(reservation, stamp))
    return refuse("job-not-possible");
  const settlement = settlementOf(
    reservation,
    command.evidence,
    countingOf(view.get(keys.printer(reservation.printer))),
  );
  return bookSettlement(command, view, { reservation, settlement });
}

/**
 * Only its settler knows what came out. And what is held in an allowance is told by that box's journal alone: another would count it twice.
 */
const isItsBusiness = ({ holds, quotas = [], settler }: Reservation, { journal, box }: Stamp): boolean =>
  settler === box &&
  (journal !== undefined || [...holds, ...quotas].every(({ allowance }) => allowance === undefined));

interface EndedReservation {
  readonly reservation: Reservation;
  readonly settlement: Settlement;
}

/**
 * Job of a reservation, unless another attempt has it: a release at a box that was cut off may outlive its job, and is charged all the
 * same.
 */
const jobOf = (view: View, reservation: Reservation): Job | undefined => {
  const job = view.get(keys.job(reservation.job));
  return job?.reservation === reservation.id ? job : undefined;
};

/** Paper beside a job's pages, for the comparison with its printer's life counter. */
function freePaperOf(
  view: View,
  job: Job,
  { reservation, settlement }: EndedReservation,
): Pick<JobRow, "blankBacks" | "uncounted" | "lockedPrint" | "coverSheetAt"> {
  if (levelOf(view.get(keys.meta)) < freePaperFrom) return {};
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

/** Charges a settlement, counts it in quotas and deletes the reservation. The job ends, or is held again if nothing came out. */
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
  const held = reservation.holds.reduce((sum, { amount }) => sum + amount, 0);
  const refunded = money(Math.max(0, held - charged));
  view.delete(keys.reservation(reservation.id));
  // A person who stopped the job was told that it is canceled: should the box die before that is committed, it waits for a person.
  const again = !evidence.sent && !evidence.reasons?.includes(stoppedByPerson);
  if (job && none) {
    appendStop(view, job, reservation, settlement);
    holdAgain(view, job, reservation, { how: "settled", again });
  } else if (job) {
    endJob(view, {
      job,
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
        ...freePaperOf(view, job, { reservation, settlement }),
        charged,
        ...(reservation.holds.length === 0 && job.order === undefined ? { price: priceOf(settlement) } : {}),
        ...(refunded > 0 ? { refunded } : {}),
        ...withoutStopper(view, evidence),
        verified,
        reservation: reservation.id,
        ...defined({ review, counted }),
      },
    });
  }
  return {
    charged,
    refunded,
    impressions,
    verified,
    heldAgain: none,
    ...(none && evidence.reasons?.length ? { reasons: evidence.reasons } : {}),
    ...(review ? { review } : {}),
  };
}

interface ChargeResult {
  readonly charged: Money;
  readonly counted?: CountedUse | undefined;
}

/** Charges the quote of an order that came out whole. Of another, the operator who prints the rest says when it is done. */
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

/** A print that outlived its job at a cut-off box leaves no row of a job: its charge says what the quotas counted. */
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

/** Evidence for the ledger, whose chain covers it for ever: the name of who stopped the job is kept beside it, and can be deleted. */
function withoutStopper(view: View, evidence: Evidence): Pick<JobRow, "evidence" | "stopper"> {
  const { stoppedBy } = evidence;
  if (!stoppedBy || levelOf(view.get(keys.meta)) < saltedFrom) return { evidence };
  return { evidence: { ...evidence, stoppedBy: { ...stoppedBy, name: "" } }, stopper: stoppedBy.name };
}

/** Lifts every hold and takes the captured price of it, a row for each account charged. */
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
    const user = view.get(keys.user(ownerOf(hold.account)));
    const before = view.get(keys.account(hold.account));
    assert(before && user, `reservation ${reservation.id} stands on an account that is gone`);
    const amount = settlement.charges.find(({ account }) => account === hold.account)?.amount ?? zero;
    const { after, posted } = lift(view, hold, reservation, amount);
    view.put(keys.account(after.id), after);
    tellLow(view, user, { before, after, of: reservation.id });
    if (amount === 0) {
      accountNow(view, user, after);
      continue;
    }
    charged = money(charged + amount);
    const missing = money(amount - posted);
    const grants = takenFromGrants(before, after);
    const { vat = 0 } = reservation.profile;
    view.append(settlingOf(reservation.id), {
      kind: "charge",
      by: reservation.by,
      legs: [
        ...(posted > 0 ? [customerLeg(after, money(-posted))] : []),
        ...(missing > 0 ? [contraLeg(suspense, missing)] : []),
        contraLeg(revenue, money(-amount)),
      ],
      ...whose(user, attribution),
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
    accountNow(view, user, after);
  }
  return charged;
}

/** Counts what came out in each quota of the release, in the span that it was taken from. */
function countInQuotas(view: View, { reservation, settlement }: EndedReservation): CountedUse | undefined {
  const { attribution, quotas: holds = [], settler } = reservation;
  const quotas = attribution?.quotas ?? quotasOfAccounts(view, holds, reservation.at);
  const total = money(Math.min(reservation.quote.total, priceOf(settlement)));
  const counted =
    quotas.length > 0 && !settlement.none ? { use: quotaUseOf({ ...settlement, total }), quotas } : undefined;
  if (counted) recordUse(view, counted);
  for (const hold of holds) {
    const used = settlement.used?.find(({ account }) => account === hold.account)?.amount ?? zero;
    if (hold.allowance !== undefined)
      use(view, { box: settler, account: hold.account, epoch: hold.allowance, amount: used, as: "spent" });
    liftQuotaHold(view, hold, used);
  }
  return counted;
}

const priceOf = ({ lines }: Settlement): Money => money(lines.reduce((sum, { amount }) => sum + amount, 0));

interface ReleasedHold {
  readonly after: Account;
  /** Part of the amount that the account covers. */
  readonly posted: Money;
}

function lift(view: View, hold: Hold, { settler }: Reservation, amount: Money): ReleasedHold {
  const isSetAside = hold.allowance === undefined;
  if (hold.allowance !== undefined) {
    const part = money(Math.min(amount, hold.amount - (hold.owed ?? 0)));
    use(view, { box: settler, account: hold.account, epoch: hold.allowance, amount: part, as: "spent" });
  }
  const account = view.get(keys.account(hold.account));
  assert(account, `account ${hold.account} is gone`);
  if (isSetAside && amount <= hold.amount)
    return { after: capture(account, hold.amount, amount), posted: amount };
  const freed = isSetAside ? capture(account, hold.amount, zero) : account;
  const owed = isSetAside ? 0 : (hold.owed ?? 0);
  const posted = money(
    freed.limited ? Math.max(0, Math.min(amount, left(freed) + (freed.owed ?? 0) + owed)) : amount,
  );
  const after = posted === 0 ? freed : post(freed, money(-posted));
  return { after: freed.limited && left(after) < 0 ? owing(after, (after.owed ?? 0) + owed) : after, posted };
}

/** Once, when credit falls below what counts as low. */
function tellLow(
  view: View,
  user: User,
  { before, after, of }: { before: Account; after: Account; of: ReservationId },
): void {
  const low = view.get(keys.notices)?.lowCredit;
  if (low === undefined || !user.limited || before.balance < low || after.balance >= low) return;
  tell(view, user, "credit-low", { id: `${of} low`, amount: after.balance });
}

/** The job waits again. While it lives, its resolve keys say that the attempt is over; once it is gone, its absence says so. */
function holdAgain(
  view: View,
  job: Job,
  { id, by }: Reservation,
  { how, again }: { how: Resolution; again: boolean },
): void {
  view.put(keys.resolve(id), how);
  const { reservation: _done, printer: _at, unsent: _before, ...rest } = job;
  const unsent = again && by.kind === "box" ? { unsent: true as const } : {};
  view.put(keys.job(job.id), {
    ...rest,
    ...unsent,
    state: "pending-held",
    reasons: waitingReasons(job),
    resolved: [...job.resolved, id],
  });
}

/** Undoes a reservation of which nothing was sent. Writes the resolve key even where there is no reservation, so that a late one cannot commit. */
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
  if (!isItsBusiness(reservation, stamp)) return refuse("job-not-possible");
  giveBack(view, reservation);
  return { done: true };
}

/** An open reservation of which nothing came out is over: what it held is free, and its job waits again. */
export function giveBack(view: View, reservation: Reservation): void {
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
  /** Absent: the printer was told to stop, and has not said yet what came out. */
  readonly settled?: SettlementAnswer;
  /** The job is gone: it was to be deleted, and nothing had come out. */
  readonly deleted?: true;
}
