// Reserves the price of a release before printing starts. Settlement is in `daemon/state/decide/jobs/settle.ts`.

import { isUser } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import {
  type BoxId,
  type JobId,
  journalledReservationId,
  type OrderId,
  type PrinterName,
  type ReservationId,
  reservationId,
} from "#domain/ids.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import type { Reservation, ReservationAnswer } from "#domain/jobs/charges/reservation.ts";
import type { ConversionEngine } from "#domain/jobs/conversion-plan.ts";
import { refuseIfOwnerOnly } from "#domain/jobs/delegation.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { type Job, refuseUnlessReleasable, toPrintingJob } from "#domain/jobs/job.ts";
import { phaseOf } from "#domain/jobs/job-phase.ts";
import type { ReleaseRefusal } from "#domain/jobs/release-refusals.ts";
import { listPriceOf } from "#domain/limits/offered-pages.ts";
import type { Attribution } from "#domain/limits/quota-usage.ts";
import { encodeRuleEffect, purseOfEffect, sizeChangesOfEffect } from "#domain/limits/rule-effect.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { type Saving, savingOf } from "#domain/reports/saving.ts";
import { waitsForActivity } from "#state/money/offered-activities.ts";
import { chargesNothing, findChosenPurse } from "#state/money/purse-choice.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { epochOf } from "../boxes/allowances.ts";
import { type CommandOf, type CommandTable, type Done, done } from "../command-table.ts";
import type { AfterRecall } from "../limits/offered-pages.ts";
import { checkLockedPrintKept } from "./driver-passthrough.ts";
import { findJobEndRow } from "./job-ending.ts";
import { toResumableField } from "./job-rests.ts";
import {
  checkStillAllowed,
  mayRelease,
  type PricedJob,
  priceAtOtherPrinter,
} from "./payer-and-print-checks.ts";
import { appendRefusal } from "./refused-print-rows.ts";
import { decideRelease, listOpenQuestions } from "./release-decision.ts";
import { checkSizeAgreed } from "./size-agreement.ts";
import { findSuggestion } from "./suggestions.ts";

export interface ReleaseCommands {
  /** Records a refused release in the job owner's history. */
  "record-refusal": { input: { job: JobId; printer: PrinterName; refusal: Refusal }; answer: Done };
  /**
   * Reserves the price of a release on all accounts atomically. Refuses with `price-changed` if the price
   * differs from `shown`. `ticket` defaults to the job's ticket. `attempt` must be the job's next attempt
   * number, so that a late request has no effect. `engines` lists the document converters of the box that
   * will print. `instead` is the more expensive printer that the user switched away from.
   */
  reserve: {
    input: {
      job: JobId;
      printer: PrinterName;
      ticket?: Ticket;
      shown?: Money;
      /**
       * The effect of the print rules that the user was shown along with the price, encoded by
       * `encodeRuleEffect`. If absent, only the price is checked for changes.
       */
      effect?: string;
      /** Set if an operator releases the job without having seen how it prints at this printer. */
      unseen?: true;
      /** Set for the test print of the first run, which is for no activity. */
      isTest?: true;
      settler: BoxId;
      attempt?: number;
      engines?: readonly ConversionEngine[];
      instead?: PrinterName;
      /** Set if nothing will be sent before `begin-print`. */
      ahead?: true;
    } & AfterRecall;
    answer: ReservationAnswer;
  };
  /** Lets a job that was reserved `ahead` be sent, unless it may no longer print there. */
  "begin-print": { input: { reservation: ReservationId }; answer: Done };
}

export const releaseCommands: CommandTable<ReleaseCommands> = {
  "record-refusal": {
    decide: recordRefusal,
    observer: "nothing",
    permission: "none",
    offline: "journal",
    repeat: "idempotent",
  },
  reserve: {
    decide: reserveJob,
    observer: "nothing",
    permission: "jobs.release",
    offline: "journal-amounts",
    repeat: "by-id",
  },
  "begin-print": {
    decide: beginPrint,
    observer: "nothing",
    permission: "none",
    offline: "journal",
    repeat: "idempotent",
  },
};

type Command<N extends keyof ReleaseCommands> = CommandOf<ReleaseCommands, N>;

/**
 * Each attempt leaves a key in the store. All these keys are deleted with the job in one transaction, which
 * allows at most 512 operations.
 */
const maxAttempts = 200;

function reserveJob(command: Command<"reserve">, view: View): ReservationAnswer | Refusal {
  const job = view.get(keys.job(command.job));
  if (!job) return refuse("job-not-found");
  const attemptRefusal = checkAttempt(view, job, command);
  if (attemptRefusal) return attemptRefusal;
  const ticket = command.ticket ?? job.ticket;
  const epoch = epochOf(view, command.settler);
  const attempt = job.attempt + 1;
  const onlineId = reservationId(job.id, command.settler, epoch, attempt);
  const id =
    view.stamp.journal === undefined ? onlineId : journalledReservationId(onlineId, view.stamp.journal);
  const decided = decideRelease(
    view,
    { ...command, job, ticket },
    {
      checkRequester: (quoted) => checkRequester(view, job, command, quoted),
      checkFinalPrice: ({ quote }) =>
        checkQuoteUnchanged(view, command, quote) ??
        // A reservation with this id was already voided, so it can never be made.
        (view.get(keys.resolve(id)) === undefined ? undefined : refuse("job-not-possible")),
    },
  );
  if (isRefusal(decided)) return decided;
  const { priced, held } = decided;
  const reservation: Reservation = {
    id,
    job: job.id,
    settler: command.settler,
    epoch,
    attempt,
    printer: command.printer,
    ticket: priced.ticket,
    facts: priced.facts,
    ...defined({ original: priced.original }),
    ...toResumableField(view, job, priced, command.printer),
    profile: priced.profile,
    quote: {
      ...withPrinterChoiceSavings(view, job, command, priced),
      ...toMissedField(view, job, command, priced),
    },
    ...(job.order === undefined
      ? { attribution: attributeUnpaidJob(view, job, priced) }
      : { order: job.order }),
    ...held,
    by: command.by,
    at: view.at,
  };
  view.put(keys.reservation(id), reservation);
  // An activity that comes only with the payer would count as the owner's choice if the job had to wait again.
  const comesWithPayer =
    priced.choice?.because !== "activity" && priced.quote.purse === `activity:${priced.activity}`;
  const activity = comesWithPayer ? undefined : priced.activity;
  // The activity takes the place of a typed payer, who must still pay if the job has to wait again.
  const replacesPayer = activity !== undefined && priced.choice?.because !== "activity";
  const purse = replacesPayer && priced.payer ? findChosenPurse(view, priced.payer, job) : undefined;
  const released = { ...job, ticket, ...defined({ activity, purse }) };
  view.put(keys.job(job.id), toPrintingJob(released, reservation, command.ahead));
  return { id, holds: held.holds, quote: priced.quote };
}

/** Finds a reservation of the sending box, if its job still belongs to it. */
function findOwnPrint(view: View, id: ReservationId): { job: Job; reservation: Reservation } | undefined {
  const reservation = view.get(keys.reservation(id));
  const job = reservation && view.get(keys.job(reservation.job));
  return reservation?.settler === view.box && job?.reservation === id ? { job, reservation } : undefined;
}

function beginPrint(command: Command<"begin-print">, view: View): Done | Refusal {
  const print = findOwnPrint(view, command.reservation);
  if (!print) return refuse("job-waited-too-long");
  if (phaseOf(print.job) !== "queued") return done;
  return checkStillAllowed(view, print.job, print.reservation) ?? markBegun(command, view);
}

/** A print that a cut-off box has begun is not checked again. */
export function markBegun(command: Command<"begin-print">, view: View): Done {
  const print = findOwnPrint(view, command.reservation);
  if (print) view.put(keys.job(print.job.id), toPrintingJob(print.job, print.reservation));
  return done;
}

/** A terminal or a page asks about an optional activity before it releases. Scripts and queues cannot answer. */
function withoutOptionalQuestion(view: View, quoted: PricedJob, { isTest }: Command<"reserve">): PricedJob {
  const { question: _optional, ...unasked } = quoted;
  return !isTest && quoted.payer && waitsForActivity(view, quoted.payer) ? quoted : unasked;
}

/** Refuses if the requester may not release the job or change its ticket, or has a question to answer first. */
function checkRequester(
  view: View,
  job: Job,
  command: Command<"reserve">,
  quoted: PricedJob,
): ReleaseRefusal | undefined {
  const { by, ticket = job.ticket } = command;
  if (!mayRelease(view, job, quoted.queue, command))
    return by.kind === "box"
      ? refuse("strength-too-low")
      : (refuseIfOwnerOnly(job) ?? refuse("account-authorization-failed"));
  const inputRefusal =
    checkSizeAgreed(quoted.quote, command) ??
    listOpenQuestions(view, withoutOptionalQuestion(view, quoted, command), job)[0] ??
    (job.order === undefined ? checkLockedPrintKept(quoted.quote, quoted.facts, by) : undefined);
  if (inputRefusal) return inputRefusal;
  const isOwner = by.kind !== "user" || !quoted.payer || isUser(by, quoted.payer);
  // Whoever has the first part in hand may say where its rest begins.
  const allowed = job.ticket.resumeAt ? { ...job.ticket, resumeAt: ticket.resumeAt } : job.ticket;
  return isOwner || JSON.stringify(ticket) === JSON.stringify(allowed)
    ? undefined
    : refuse("account-authorization-failed");
}

/** Refuses if the price, the purse or the rules' effect differs from what the user saw. */
function checkQuoteUnchanged(
  view: View,
  { shown, effect: shownEffect }: Command<"reserve">,
  quote: Quote,
): ReleaseRefusal | undefined {
  const { total } = quote;
  const effect = encodeRuleEffect(quote);
  // Sizes are left out of the comparison, because `checkSizeAgreed` has judged them.
  const resized = sizeChangesOfEffect(shownEffect ?? "");
  if (shownEffect !== undefined && shownEffect !== encodeRuleEffect({ ...quote, resized })) {
    const { purse = "credit" } = quote;
    const payer = purseOfEffect(shownEffect) === purse ? {} : { purse };
    return refuse("price-changed", { total, effect, ...payer });
  }
  return shown !== undefined && shown !== total && !chargesNothing(view)
    ? refuse("price-changed", { total })
    : undefined;
}

function checkAttempt(view: View, job: Job, command: Command<"reserve">): Refusal | undefined {
  if (job.heldByClient) return refuse("job-not-possible");
  const unreleasable = refuseUnlessReleasable(job, view.at);
  if (unreleasable) return unreleasable;
  if (job.order !== undefined && !isAccepted(view, job.order, command.by)) return refuse("order-state");
  if (job.attempt >= maxAttempts) return refuse("job-not-possible");
  // The request is late: another attempt was made since, perhaps offline.
  if (command.attempt !== undefined && command.attempt !== job.attempt + 1) return refuse("job-not-possible");
  // A box may reserve only for itself. The document's location is handled in
  // `daemon/printing/jobs/remote-documents.ts`.
  if (command.settler !== view.box) return refuse("job-not-here");
  return undefined;
}

const isAccepted = (view: View, order: OrderId, by: Actor): boolean =>
  by.kind === "operator" && view.get(keys.order(order))?.state === "accepted";

/**
 * Adds to the quote the savings that depend on the choice of printer. That is either the amount saved by
 * switching from a more expensive printer, or the amount that a printer suggested by a rule would have saved.
 */
function withPrinterChoiceSavings(
  view: View,
  job: Job,
  { printer, by, instead: passedUp = job.turnedAway }: Command<"reserve">,
  priced: PricedJob,
): Quote {
  const { quote, queue } = priced;
  const isUsual = job.order !== undefined || queue.printers.includes(printer);
  const instead = passedUp ?? (isUsual ? undefined : queue.printers[0]);
  const suggested = queue.mode === "pull" || wasSuggestionShown(job, by) ? quote.ruled?.suggested : undefined;
  const [dearer, offered] = [instead, suggested].map((other) =>
    other === undefined || other === printer ? undefined : priceAtOtherPrinter(view, priced, other),
  );
  const cheaper = dearer === undefined ? undefined : computeSaving(dearer, listPriceOf(quote), quote);
  const declined = offered === undefined ? undefined : computeSaving(listPriceOf(quote), offered, quote);
  return cheaper || declined
    ? { ...quote, savings: { ...quote.savings, ...defined({ cheaper, declined }) } }
    : quote;
}

/** Without a card, a suggestion is shown alone, or after the answer to another question. */
const wasSuggestionShown = ({ question }: Job, by: Actor): boolean =>
  question !== undefined && (by.kind === "user" || question.refused === "rule-suggests");

function toMissedField(
  view: View,
  job: Job,
  { by, engines }: Command<"reserve">,
  priced: PricedJob,
): Pick<Quote, "missed"> {
  const found =
    by.kind === "box" && !wasSuggestionShown(job, by) && findSuggestion(view, job, priced, engines);
  return found ? { missed: { name: found.name, saved: found.saved } } : {};
}

const computeSaving = (dear: Money, cheap: Money, { impressions }: Quote): Saving | undefined =>
  savingOf({ total: dear, sheets: 0 }, { total: cheap, sheets: 0 }, impressions);

/** A cut-off box may report the refusal after the job has ended. Its row then names the owner. */
export function recordRefusal(command: Command<"record-refusal">, view: View): Done {
  const { job: id, printer, refusal, by } = command;
  // An unknown printer name is a typing mistake and not an attempt to print, so record no refusal.
  if (!view.get(keys.printer(printer))) return done;
  const job = view.get(keys.job(id));
  if (job && refusal.refused === "rule-redirects") view.put(keys.job(id), { ...job, turnedAway: printer });
  const { user, queue } = job ? { user: job.sender.user, queue: job.queue } : (findJobEndRow(view, id) ?? {});
  if (user !== undefined && queue !== undefined)
    appendRefusal(view, by, { user, refusal, job: id, queue, printer });
  return done;
}

/** A job that nobody pays for counts for its named sender's department, and for an activity that a rule sets. */
const attributeUnpaidJob = (view: View, { sender }: Job, { activity }: PricedJob): Attribution =>
  defined({ department: sender.user && view.get(keys.user(sender.user))?.department, activity });
