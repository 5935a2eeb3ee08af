// Reserves the price of a release before a sheet moves. Its end is in `daemon/state/decide/settle.ts`.
import { reserve } from "../../domain/account.ts";
import type { Engine } from "../../domain/conversion.ts";
import { defined } from "../../domain/defined.ts";
import type { Ticket } from "../../domain/document.ts";
import {
  type BoxId,
  type JobId,
  journalledReservation,
  type OrderId,
  type PrinterName,
  reservationId,
  userAccount,
} from "../../domain/ids.ts";
import { lacking } from "../../domain/job-field.ts";
import { isHeld, isLeaving, type Job } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { Money } from "../../domain/money.ts";
import type { Quote } from "../../domain/price.ts";
import type { Attribution } from "../../domain/quota-usage.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { Hold, QuotaHold, Reservation, ReservationAnswer } from "../../domain/reservation.ts";
import { effectOf } from "../../domain/rule-effect.ts";
import { type Saving, savingOf } from "../../domain/saving.ts";
import { needsActivity } from "../activities.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { epochOf } from "./allowances.ts";
import { appendRefusal } from "./attempts.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { endingOf } from "./ending.ts";
import { accountNow } from "./grants.ts";
import { refusesUnlocked } from "./originals.ts";
import { mayRelease, priceElsewhere, type PricedJob, priceRelease } from "./pricing.ts";
import { attribute } from "./quota-counts.ts";
import { holdQuotas } from "./quotas.ts";
import type { EarlierRows } from "./repeat.ts";

export interface ReleaseCommands {
  /** A release that was refused, for the history of whose job it is. */
  "record-refusal": { input: { job: JobId; printer: PrinterName; refusal: Refusal }; answer: { done: true } };
  /**
   * Prices again and refuses `price-changed`; all accounts in one transaction or none. `shown` undefined: no price was shown; `ticket`
   * undefined: the job's own; `attempt`: refused where it is not the next, so that a late one has no effect; `engines`: converters of the
   * settler, absent: none; `instead`: dearer printer that the person was about to use.
   */
  reserve: {
    input: {
      job: JobId;
      printer: PrinterName;
      ticket?: Ticket;
      shown?: Money;
      /** Effect of the rules that was shown with the price (`effectOf`). Absent: only the price is compared. */
      effect?: string;
      settler: BoxId;
      attempt?: number;
      engines?: readonly Engine[];
      instead?: PrinterName;
    };
    answer: ReservationAnswer;
  };
}

export const releaseCommands: CommandTable<ReleaseCommands> = {
  "record-refusal": {
    decide: recordRefusal,
    level: 2,
    observer: "nothing",
    permission: "none",
    offline: "journal",
    repeat: "idempotent",
  },
  reserve: {
    decide: reserveJob,
    level: 1,
    observer: "nothing",
    permission: "jobs.release",
    offline: "journal-amounts",
    repeat: "by-id",
  },
};

type Command<N extends keyof ReleaseCommands> = CommandOf<ReleaseCommands, N>;

/** Limit of attempts: each leaves a key that goes when the job does, in one transaction of 512 at most. Real users need far fewer. */
const mostAttempts = 200;

/** Prices a release, checks who asks for it, and sets the price aside. Refused if the price is not the one that was shown. */
function reserveJob(command: Command<"reserve">, view: View, stamp: Stamp): ReservationAnswer | Refusal {
  const job = view.get(keys.job(command.job));
  if (!job) return refuse("job-not-found");
  const late = refusesAttempt(view, job, command, stamp);
  if (late) return late;
  const ticket = command.ticket ?? job.ticket;
  const priced = priceRelease(view, job, command.printer, ticket, command.engines);
  if (isRefusal(priced)) return priced;
  if (!mayRelease(view, job, priced.queue, command))
    return refuse(command.by.kind === "box" ? "strength-too-low" : "account-authorization-failed");
  const unsaid =
    job.order === undefined
      ? (needsWord(priced, job) ??
        needsField(view, priced, job) ??
        refusesUnlocked(priced.quote, priced.facts, command.by))
      : undefined;
  if (unsaid) return unsaid;
  const isOwner = command.by.kind !== "user" || (priced.payer?.login ?? command.by.name) === command.by.name;
  if (!isOwner && JSON.stringify(ticket) !== JSON.stringify(job.ticket))
    return refuse("account-authorization-failed");
  const changed = refusesChange(command, priced.quote);
  if (changed) return changed;

  const epoch = epochOf(view, command.settler);
  const attempt = job.attempt + 1;
  const asked = reservationId(job.id, command.settler, epoch, attempt);
  const id = stamp.journal === undefined ? asked : journalledReservation(asked, stamp.journal);
  if (view.get(keys.resolve(id)) !== undefined) return refuse("job-not-possible"); // voided before it came: it can never commit
  // The order has set its price aside, which is all that it costs.
  const paying = job.order === undefined ? priced : withoutPayer(priced);
  const quotas = countedIn(view, paying);
  if (isRefusal(quotas)) return quotas;
  const holds = setAside(view, paying);
  if (isRefusal(holds)) return holds;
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
    profile: priced.profile,
    quote: withMove(view, job, command, priced),
    holds,
    ...(quotas.length > 0 ? { quotas } : {}),
    ...(job.order === undefined ? { attribution: attributionOf(view, job, priced, quotas) } : {}),
    by: command.by,
    at: stamp.at,
  };
  view.put(keys.reservation(id), reservation);
  view.put(
    keys.job(job.id),
    markPrinting({ ...job, ticket, ...defined({ activity: priced.activity }) }, reservation),
  );
  return { id, holds, quote: priced.quote };
}

function markPrinting(job: Job, { id, attempt, printer }: Reservation): Job {
  return { ...job, state: "processing", reasons: ["job-printing"], attempt, reservation: id, printer };
}

/** Refuses where the price, or what the rules make of the job, is not what the person saw. */
function refusesChange(
  { shown, effect: shownEffect }: Command<"reserve">,
  quote: Quote,
): Refusal | undefined {
  const { total } = quote;
  const effect = effectOf(quote);
  if (shownEffect !== undefined && shownEffect !== effect) return refuse("price-changed", { total, effect });
  return shown !== undefined && shown !== total ? refuse("price-changed", { total }) : undefined;
}

/** Reason why the job cannot be released in its state; undefined: it can. */
function refusesAttempt(
  view: View,
  job: Job,
  command: Command<"reserve">,
  stamp: Stamp,
): Refusal | undefined {
  if (job.reservation !== undefined || !isHeld(job) || job.heldByClient) return refuse("job-not-possible");
  if (isLeaving(job, stamp.at)) return refuse("job-not-found");
  if (job.order !== undefined && !isAccepted(view, job.order, command.by)) return refuse("order-state");
  if (job.attempt >= mostAttempts) return refuse("job-not-possible");
  // Late: its box has gone its own way since, or there was another attempt.
  if (command.attempt !== undefined && command.attempt !== job.attempt + 1) return refuse("job-not-possible");
  // A settler speaks for itself only; where the document is matters elsewhere (`daemon/printing/jobs/remote-documents.ts`).
  if (command.settler !== stamp.box) return refuse("job-not-here");
  return undefined;
}

/** Says whether the print room may print for an order: it alone does, once the quote is accepted. */
const isAccepted = (view: View, order: OrderId, by: Actor): boolean =>
  by.kind === "operator" && view.get(keys.order(order))?.state === "accepted";

const withoutPayer = ({ payer: _payer, ...priced }: PricedJob): PricedJob => priced;

/**
 * Quote with what the person saves by printing here, and not where a rule sent them away or a page suggested this printer; or with what they would
 * have saved at the printer that a rule suggested.
 */
function withMove(
  view: View,
  job: Job,
  { printer, instead = job.turnedAway }: Command<"reserve">,
  priced: PricedJob,
): Quote {
  const { quote, queue } = priced;
  const suggested = queue.mode === "pull" ? quote.ruled?.suggested : undefined;
  const [dearer, offered] = [instead, suggested].map((other) =>
    other === undefined || other === printer ? undefined : priceElsewhere(view, priced, other),
  );
  const cheaper = dearer === undefined ? undefined : difference(dearer, quote.total, quote);
  const declined = offered === undefined ? undefined : difference(quote.total, offered, quote);
  return cheaper || declined
    ? { ...quote, savings: { ...quote.savings, ...defined({ cheaper, declined }) } }
    : quote;
}

const difference = (dear: Money, cheap: Money, { impressions }: Quote): Saving | undefined =>
  savingOf({ total: dear, sheets: 0 }, { total: cheap, sheets: 0 }, impressions);

/** Refuses until the person has said what only they know: for which of their activities, and yes to what a rule asks. */
function needsWord({ queue, payer, activity, quote }: PricedJob, { agreed }: Job): Refusal | undefined {
  if (queue.mode === "tracked") return undefined;
  const unchosen = payer && needsActivity(payer, activity);
  if (unchosen) return unchosen;
  const asks = quote.ruled?.asks;
  if (asks === undefined || agreed) return undefined;
  return refuse("rule-asks", { total: quote.total, ...(asks === "" ? {} : { message: asks }) });
}

/** Refuses until a required field is filled in. */
function needsField(view: View, { queue }: PricedJob, { fields }: Job): Refusal | undefined {
  const missing = queue.mode === "tracked" ? undefined : lacking(view.get(keys.jobFields) ?? [], fields);
  return missing && refuse("job-field-needed", { name: missing.title, field: missing.name });
}

/** Records a refusal. The job may have ended before a box that was cut off reports it: then the row of its end names the owner. */
export function recordRefusal(
  command: Command<"record-refusal">,
  view: View,
  _stamp: Stamp,
  past: EarlierRows,
): { done: true } {
  const { job: id, printer, refusal, by } = command;
  // A mistyped name is no attempt of the owner.
  if (!view.get(keys.printer(printer))) return { done: true };
  const job = view.get(keys.job(id));
  if (job && refusal.refused === "rule-redirects") view.put(keys.job(id), { ...job, turnedAway: printer });
  const { user, queue } = job
    ? { user: job.sender.user, queue: job.queue }
    : (endingOf(view, id, past) ?? {});
  if (user !== undefined && queue !== undefined)
    appendRefusal(view, past, by, { user, refusal, job: id, queue, printer });
  return { done: true };
}

/** A job without a payer is only recorded: for the department of the person whom it names, and for no activity but that of a rule. */
function attributionOf(
  view: View,
  { sender }: Job,
  { payer, activity }: PricedJob,
  holds: readonly QuotaHold[],
): Attribution {
  if (payer) return attribute(view, payer, activity, holds);
  return defined({ department: sender.user && view.get(keys.user(sender.user))?.department, activity });
}

/** Sets the pages aside in every quota that they count in, all or none. A tracked queue counts what it can. */
function countedIn(view: View, { payer, quote, queue, activity }: PricedJob): readonly QuotaHold[] | Refusal {
  if (!payer) return [];
  return holdQuotas(view, { payer, activity, use: quote, lenient: queue.mode === "tracked" });
}

/** Sets the price aside. A tracked queue never holds a job back: one its sender cannot pay is recorded without a charge. */
function setAside(view: View, { payer, quote, queue }: PricedJob): readonly Hold[] | Refusal {
  if (!payer) return [];
  const before = view.get(keys.account(userAccount(payer.id)));
  if (!before) return refuse("account-closed");
  const account = accountNow(view, payer, before);
  const held = reserve(account, quote.total);
  if (isRefusal(held)) return queue.mode === "tracked" ? [] : held;
  view.put(keys.account(account.id), held);
  return [{ account: account.id, amount: quote.total }];
}
