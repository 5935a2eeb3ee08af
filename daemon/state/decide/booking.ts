// Books one fact of a box's journal: unchanged where it still fits, otherwise in suspense. It already happened, so it is never refused.
import { left, post } from "../../domain/account.ts";
import { assert } from "../../domain/bug.ts";
import { defined } from "../../domain/defined.ts";
import {
  type BoxId,
  type CommandId,
  type JobId,
  reservationId,
  type ReservationId,
  revenue,
  userAccount,
} from "../../domain/ids.ts";
import { money } from "../../domain/money.ts";
import { contraAccountOf } from "../../domain/movement.ts";
import { isRefusal } from "../../domain/refusal.ts";
import type { Hold } from "../../domain/reservation.ts";
import { mostTakenCutOff } from "../../domain/takings.ts";
import type { TillLine } from "../../domain/till.ts";
import type { JournalEntry, JournaledCommand, JournalFact } from "../journal.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { keepThere, use } from "./allowances.ts";
import type { CommandHeader, PlainAct } from "./command-table.ts";
import type { PayingTill } from "./credit.ts";
import { endJob, hasEnded } from "./ending.ts";
import { acceptJob, changeJob, claimJob, describeDocument } from "./jobs.ts";
import { contraLeg, customerLeg, whose } from "./legs.ts";
import { confirmMessage, tellRefusal } from "./notifications.ts";
import { observes, takeIn } from "./observers.ts";
import { recordRefusal } from "./release.ts";
import { fingerprintOf, type EarlierRows } from "./repeat.ts";
import { bookSettlement, giveBack } from "./settle.ts";
import { spendSecondFactor } from "./sign-in-providers.ts";
import { countWrongTry, endSession, forgiveTries, openSession, seeSession } from "./sign-in.ts";
import { suspend } from "./suspense.ts";
import { bookAtTill, type DrawerCommand } from "./till-counts.ts";
import { handOutReceipt, keepReceipt, recordLate } from "./tills.ts";
import { taxPayment } from "./vat.ts";

interface BookingContext {
  readonly entry: JournalEntry;
  /** Current epoch of the box: allowances of an earlier one belong to the account again. */
  readonly epoch: number;
  readonly stamp: Stamp;
  /** Time of booking. */
  readonly now: number;
  readonly past: EarlierRows;
}

/** The `drain` command that brought the journal of `box`. */
type Drain = CommandHeader & { readonly box: BoxId };

type Book<K extends JournalFact["kind"]> = (
  drain: Drain,
  view: View,
  fact: Extract<JournalFact, { kind: K }>,
  told: BookingContext,
) => void;

/** Throws for what no box of ours writes: an alarm tells of it, and nothing is booked. */
export function bookFact(drain: Drain, view: View, told: BookingContext): void {
  const { fact } = told.entry;
  assert(
    amountsIn(fact).every((amount) => Number.isSafeInteger(amount) && amount >= 0),
    "an amount below nothing, which would make money",
  );
  books[fact.kind](drain, view, fact as never, told);
}

function amountsIn(fact: JournalFact): readonly number[] {
  if (fact.kind === "paid-in") return [fact.command.amount];
  if (fact.kind === "returned") return [fact.amount];
  if (fact.kind === "settled")
    return [...fact.settlement.charges, ...(fact.settlement.used ?? [])].map(({ amount }) => amount);
  if (fact.kind !== "reserved") return [];
  const { holds, quotas = [] } = fact.reservation;
  return [
    ...holds.flatMap(({ amount, owed = 0 }) => [owed, amount - owed]),
    ...quotas.map(({ amount }) => amount),
  ];
}

/** One of a later version is left until this box knows it, too. */
export const isKnownFact = ({ kind, ...fact }: JournalFact): boolean =>
  kind in books && (kind !== "act" || (fact as { command: JournaledCommand<PlainAct> }).command.name in acts);

const books: { readonly [K in JournalFact["kind"]]: Book<K> } = {
  act: (_drain, view, { command }, { stamp, past }) => void act(command, view, stamp, past),
  "paid-in": bookPayment,
  reserved: bookReservation,
  settled: bookSettled,
  voided: bookVoided,
  returned: (drain, view, { account, amount }, { entry: { epoch } }) =>
    use(view, { box: drain.box, account, epoch, amount, as: "returned" }),
};

/** Repeats an act of the journal. One that is no longer possible is dropped: no money depends on it. */
function act(command: JournaledCommand<PlainAct>, view: View, stamp: Stamp, past: EarlierRows): void {
  const decide = acts[command.name] as (
    command: JournaledCommand<PlainAct>,
    view: View,
    stamp: Stamp,
    past: EarlierRows,
  ) => unknown;
  view.part(
    stamp.at,
    (part, when) => decide(command, part, when, past),
    (answer) => !isRefusal(answer),
  );
}

/** Does an act at a till, unless it was done before its box was cut off, unheard. */
function atTill(command: DrawerCommand, view: View, _stamp: Stamp, past: EarlierRows): unknown {
  const { id } = command;
  if (id === undefined || isDone(view, id, past)) return undefined;
  const outcome = bookAtTill(command, view);
  if (!isRefusal(outcome)) remember(view, id, command, outcome);
  return outcome;
}

/** A voter may have refused a request whose answer was lost, and which its box then accepted: that refusal did nothing. */
function isDone(view: View, id: CommandId, past: EarlierRows): boolean {
  const record = view.get(keys.receipt(id));
  return (record !== undefined && !isRefusal(record.outcome)) || past(id).length > 0;
}

const acts: {
  readonly [N in PlainAct]: (
    command: JournaledCommand<N>,
    view: View,
    stamp: Stamp,
    past: EarlierRows,
  ) => unknown;
} = {
  // Its record may have been taken before, unheard, and the job have ended since.
  "accept-job": (command, view, stamp, past) =>
    hasEnded(view, command.job.id, past) ? undefined : acceptJob(command, view, stamp, past),
  "describe-document": describeDocument,
  "change-job": changeJob,
  "claim-job": claimJob,
  "cancel-job": cancel,
  "count-wrong-try": countWrongTry,
  "forgive-tries": forgiveTries,
  "open-session": openSession,
  "see-session": seeSession,
  "end-session": endSession,
  "tell-refusal": tellRefusal,
  "confirm-message": confirmMessage,
  "record-refusal": recordRefusal,
  "hand-out-receipt": handOutReceipt,
  "open-till": atTill,
  "empty-till": atTill,
  "close-till": atTill,
  "report-unclaimed": atTill,
  // A stolen observer could use up the codes of everybody.
  "spend-second-factor": (command, view, stamp) =>
    observes(view, stamp) ? undefined : spendSecondFactor(command, view),
};

function cancel(command: JournaledCommand<"cancel-job">, view: View): void {
  undoOpen(view, command.job);
  const job = view.get(keys.job(command.job));
  if (job && job.reservation === undefined)
    endJob(view, { job, ended: "canceled", by: command.by, reason: command.reason });
}

/** Ends an open reservation of a job whose document never left the box, or is gone: no other box can have it. A copy may be coming out. */
function undoOpen(view: View, id: JobId): void {
  const job = view.get(keys.job(id));
  const reservation =
    job?.reservation !== undefined && job.copy === undefined && view.get(keys.reservation(job.reservation));
  if (reservation) giveBack(view, reservation);
}

/** Voids a reservation, whether or not it was ever made: from here on it cannot be. */
function undo(view: View, id: ReservationId, jobId: JobId): void {
  if (view.get(keys.resolve(id)) !== undefined) return;
  const reservation = view.get(keys.reservation(id));
  if (reservation) return giveBack(view, reservation);
  const job = view.get(keys.job(jobId));
  if (!job) return; // and without its job nothing can be reserved
  view.put(keys.resolve(id), "voided");
  view.put(keys.job(job.id), { ...job, resolved: [...job.resolved, id] });
}

/** One that never came to be has used its attempt up all the same: the next is another. */
function bookVoided(
  { box }: Drain,
  view: View,
  { command }: Extract<JournalFact, { kind: "voided" }>,
  { entry }: BookingContext,
): void {
  undo(view, command.reservation, command.job);
  const job = view.get(keys.job(command.job));
  if (job && command.reservation === reservationId(job.id, box, entry.epoch, job.attempt + 1))
    view.put(keys.job(job.id), { ...job, attempt: job.attempt + 1 });
}

function bookReservation(
  _drain: Drain,
  view: View,
  { command, reservation, instead }: Extract<JournalFact, { kind: "reserved" }>,
  told: BookingContext,
): void {
  const { id, printer, attempt } = reservation;
  undo(view, instead, reservation.job);
  undoOpen(view, reservation.job);
  const found = view.get(keys.job(reservation.job));
  const job = found && { ...found, attempt: Math.max(found.attempt, attempt) };
  if (job) view.put(keys.job(job.id), job);
  if (told.entry.epoch < told.epoch || view.get(keys.resolve(id)) !== undefined) return;
  if (!job && hasEnded(view, reservation.job, told.past, id)) return;
  // Its payer was removed: what came out is told in suspense.
  if (reservation.holds.some(({ account }) => !view.get(keys.account(account)))) return;
  const holds = reservation.holds.map((hold) => (hold.allowance === undefined ? setAside(view, hold) : hold));
  view.put(keys.reservation(id), { ...reservation, holds });
  // Its job may be over, or be printed elsewhere from a copy: then the reservation is booked without it.
  if (job && job.reservation === undefined)
    view.put(keys.job(job.id), {
      ...job,
      reservation: id,
      printer,
      ticket: command.ticket ?? job.ticket,
      state: "processing",
      reasons: ["job-printing"],
    });
  if (command.id !== undefined) remember(view, command.id, command, { id, holds, quote: reservation.quote });
}

/** Sets aside the amount of a print by a user who was unlimited at the box: where they no longer are, as much as they have. */
function setAside(view: View, hold: Hold): Hold {
  const account = view.get(keys.account(hold.account));
  if (!account) return { ...hold, amount: money(0) };
  const amount = account.limited ? money(Math.max(0, Math.min(hold.amount, left(account)))) : hold.amount;
  view.put(keys.account(account.id), { ...account, reserved: money(account.reserved + amount) });
  return { ...hold, amount };
}

function bookSettled(
  drain: Drain,
  view: View,
  fact: Extract<JournalFact, { kind: "settled" }>,
  { past }: BookingContext,
): void {
  const { settlement, of } = fact;
  const { reservation: id, by } = fact.command;
  const reservation = view.get(keys.reservation(id));
  if (reservation) return void bookSettlement(drain, view, { reservation, settlement });
  if (view.get(keys.resolve(id)) === "settled" || hasEnded(view, of.job, past, id)) return; // told before, unheard
  const amount = settlement.charges.reduce((sum, charge) => sum + charge.amount, 0);
  if (amount === 0) return;
  // The print came out, but the box was declared dead before it reported that.
  const row = {
    kind: "charge",
    by,
    user: of.user ?? ("" as never),
    login: of.login ?? "",
    reservation: id,
    job: of.job,
  } as const;
  suspend(drain, view, {
    act: `settle.${id}`,
    amount: money(-amount),
    against: revenue,
    row: { ...row, lines: settlement.lines },
    why: "release-over",
  });
}

/** Line of a payment at a till, with the receipt that was handed out. */
const tillLineOf = (
  view: View,
  { name, form }: PayingTill,
  { by, amount }: JournaledCommand<"top-up">,
  receipt: string | undefined,
): TillLine =>
  recordLate(view, by, name, { act: "paid", forms: { [form]: amount }, receipt: receipt ?? true });

/** Money in is always credited, once. */
function bookPayment(
  drain: Drain,
  view: View,
  { command, here, receipt }: Extract<JournalFact, { kind: "paid-in" }>,
  { entry, epoch, now, past }: BookingContext,
): void {
  const { id, by, amount, reason } = command;
  if (id === undefined || isDone(view, id, past)) return;
  const account = view.get(keys.account(userAccount(command.user)));
  const user = view.get(keys.user(command.user));
  const isTooMuch = account && takeIn(view, drain.box, { amount, now, most: mostTakenCutOff }) !== undefined;
  const till = command.till && tillLineOf(view, command.till, command, receipt);
  const against = contraAccountOf(
    till ? { movement: "till-payment", till: till.name } : { movement: "top-up" },
  );
  const names = { ...taxPayment(view, command.user, amount), ...defined({ till }) };
  if (!account || !user || isTooMuch) {
    const row = {
      kind: "top-up",
      by,
      reason,
      user: command.user,
      login: user?.login ?? "",
      ...names,
    } as const;
    suspend(drain, view, {
      act: id,
      amount,
      against,
      row,
      why: isTooMuch ? "box-takes-no-more" : "account-gone",
    });
    return remember(view, id, command, { balance: money(0) });
  }
  const after = post(account, amount);
  view.put(keys.account(account.id), after);
  const legs = [customerLeg(after, amount), contraLeg(against, amount)];
  const row = view.append(id, { kind: "top-up", by, reason, legs, ...whose(user), ...names });
  if (till && command.till)
    keepReceipt(view, command, { row, balance: after.balance, ...names, till, form: command.till.form });
  if (here && entry.epoch === epoch) keepThere(view, { box: drain.box, account: account.id, epoch, amount });
  remember(view, id, command, { balance: after.balance, ...defined({ receipt }) });
}

const remember = (view: View, id: CommandId, command: CommandHeader, outcome: unknown): void =>
  view.put(keys.receipt(id), { fingerprint: fingerprintOf(command), outcome, at: view.at });
