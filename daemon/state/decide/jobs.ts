// Jobs while they wait: accepted, inspected, changed, claimed, assigned, canceled.
import { mayUndo } from "../../domain/actor.ts";
import { loggedNumber } from "../../domain/box.ts";
import { defined } from "../../domain/defined.ts";
import { mostCopies, type Ticket } from "../../domain/document.ts";
import type { JobId, QueueName, UserId } from "../../domain/ids.ts";
import { type JobFieldValues, refusesValues, withValues } from "../../domain/job-field.ts";
import {
  atLeast,
  isHeld,
  isLeaving,
  isUnowned,
  type Job,
  type JobDocument,
  type Sender,
  waitingReasons,
} from "../../domain/job.ts";
import { describeArrival } from "../../domain/original.ts";
import type { HoldPeriod } from "../../domain/period.ts";
import { displayName } from "../../domain/printing.ts";
import { type Refusal, type RefusalCode, refuse } from "../../domain/refusal.ts";
import { hasChoice } from "../../domain/unit.ts";
import { isPresent } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandHeader, CommandOf, CommandTable } from "./command-table.ts";
import { endJob, hasEnded } from "./ending.ts";
import { forgetWait, tell } from "./notifications.ts";
import { checkOptionConflicts, checkOptionsLevel } from "./print-options.ts";
import type { EarlierRows } from "./repeat.ts";

export interface JobCommands {
  /** The job's record follows its acceptance; the same job twice is one job. */
  "accept-job": { input: { job: Job }; answer: Job };
  "describe-document": { input: { job: JobId; document: JobDocument }; answer: Job };
  /** Client's hold, ticket changes while held. */
  /** `holdUntil` is as told wherever `heldByClient` is. */
  "change-job": {
    input: {
      job: JobId;
      ticket?: Ticket;
      heldByClient?: boolean;
      holdUntil?: HoldPeriod;
      title?: string;
      /** One of the owner's activities. */
      activity?: string;
      /** Extra fields. An empty text takes one away; others stay. */
      fields?: JobFieldValues;
      /** The owner says yes to what a rule asks. */
      agreed?: true;
      confidential?: boolean;
    };
    answer: Job;
  };
  "claim-job": { input: { job: JobId; sender: Sender }; answer: Job };
  /** Gives a job to another user, who pays for it. */
  "assign-job": { input: { job: JobId; user: UserId; reason: string }; answer: Job };
  /** To another queue, whose printers and rules hold from now on. */
  "move-job": { input: { job: JobId; queue: QueueName }; answer: Job };
  "cancel-job": { input: { job: JobId; reason: string }; answer: { done: true } };
  /** Warns the owner of a job that will expire. `until`: when it does unless it is released, ms since 1970. */
  "warn-expiry": { input: { job: JobId; until: number }; answer: { done: true } };
  /** Keeps every box from releasing a job whose deletion can be undone for `ms`; 0: it was undone. */
  "delete-later": { input: { job: JobId; ms: number }; answer: Job };
  /** The box that says so has its document durably, too. */
  "keep-copy": { input: { job: JobId }; answer: { done: true } };
}

export const jobCommands: CommandTable<JobCommands> = {
  "accept-job": {
    decide: acceptJob,
    level: 1,
    observer: "nothing",
    permission: "none",
    offline: "journal-if-job-here",
    repeat: "idempotent",
  },
  "describe-document": {
    decide: describeDocument,
    level: 1,
    observer: "nothing",
    permission: "none",
    offline: "journal-if-job-here",
    repeat: "idempotent",
  },
  "change-job": {
    decide: changeJob,
    level: 1,
    observer: "nothing",
    permission: "jobs.change",
    offline: "journal-if-job-here",
    repeat: "by-id",
  },
  "claim-job": {
    decide: claimJob,
    level: 1,
    observer: "nothing",
    permission: "administrator",
    offline: "journal-if-job-here",
    repeat: "by-id",
  },
  "assign-job": {
    decide: assignJob,
    level: 1,
    observer: "administrator",
    permission: "jobs.change",
    offline: "never",
    repeat: "by-id",
  },
  "move-job": {
    decide: moveJob,
    level: 1,
    observer: "administrator",
    permission: "jobs.change",
    offline: "never",
    repeat: "by-id",
  },
  "cancel-job": {
    decide: cancelJob,
    level: 1,
    observer: "nothing",
    permission: "jobs.change",
    offline: "journal-if-job-here",
    repeat: "by-id",
  },
  "warn-expiry": {
    decide: warnExpiry,
    level: 2,
    observer: "nothing",
    permission: "none",
    offline: "never",
    repeat: "by-id",
  },
  "delete-later": {
    decide: deleteLater,
    level: 2,
    observer: "nothing",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "keep-copy": {
    decide: keepCopy,
    level: 1,
    observer: "nothing",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof JobCommands> = CommandOf<JobCommands, N>;

const notFound = refuse("job-not-found");
const notPossible = refuse("job-not-possible");

/** Refusal that tells why: the job is at a printer, and costs something. */
function busy(view: View, { reservation, printer: name }: Job): Refusal {
  if (reservation === undefined || name === undefined) return notPossible;
  const printer = view.get(keys.printer(name));
  return refuse("job-not-possible", { printing: printer ? displayName(printer) : name });
}

const held = (job: Job): Job => ({ ...job, state: "pending-held", reasons: waitingReasons(job) });

/**
 * The same job twice is one job. One that has ended does not come back, however soon the second telling comes: the first may have waited at a
 * box that stood still, and a short job is printed in seconds.
 */
export function acceptJob(
  command: Command<"accept-job">,
  view: View,
  _stamp: Stamp,
  past: EarlierRows,
): Job | Refusal {
  const before = view.get(keys.job(command.job.id));
  if (before) return before;
  if (hasEnded(view, command.job.id, past)) return notFound;
  view.put(keys.job(command.job.id), command.job);
  return command.job;
}

const uncountable: readonly (RefusalCode | undefined)[] = [
  "document-damaged",
  "document-empty",
  "document-format-not-supported",
  "document-too-large",
  "document-unreadable",
];

/** Records what inspection found in a job's document, and notifies the owner if it cannot be printed. */
export function describeDocument(command: Command<"describe-document">, view: View): Job | Refusal {
  const job = view.get(keys.job(command.job));
  if (!job) return notFound;
  if (job.reservation !== undefined) return notPossible;
  const { facts, problem: found, ...document } = command.document;
  // A raw or tracked queue passes on a document whose pages are not found, but none that was damaged in the spool since it was counted.
  const mayPass = facts !== undefined || (job.document?.facts === undefined && uncountable.includes(found));
  const queue = view.get(keys.queue(job.queue));
  const asked = mayPass ? describeArrival(job.ticket, { format: document.format, facts }, queue) : undefined;
  const described = held({
    ...job,
    ...(asked
      ? { ticket: asked.ticket, document: { ...document, facts: asked.facts } }
      : { document: command.document }),
  });
  view.put(keys.job(job.id), described);
  const problem = asked ? undefined : found;
  const owner = job.sender.user && view.get(keys.user(job.sender.user));
  if (problem && owner) tell(view, owner, "refused", { id: `${job.id} refused`, title: job.title, problem });
  return described;
}

/** Changes a held job: its ticket, title, hold, activity or fields. Only operators change one that belongs to an order. */
export function changeJob(command: Command<"change-job">, view: View): Job | Refusal {
  const job = view.get(keys.job(command.job));
  if (!job) return notFound;
  if (!isHeld(job)) return busy(view, job);
  if (job.order !== undefined && command.by.kind !== "operator") return refuse("order-state");
  const problem =
    command.ticket && (ticketProblem(command.ticket) ?? checkOptionsLevel(view, command.ticket));
  if (problem) return problem;
  const unfit = command.fields && refusesValues(view.get(keys.jobFields) ?? [], command.fields);
  if (unfit) return unfit;
  const { holdUntil, agreed: before, confidential: wasConfidential, ...anytime } = job;
  // A yes is for the document as it was shown.
  const isSame =
    command.ticket === undefined || JSON.stringify(command.ticket) === JSON.stringify(job.ticket);
  const agreed = command.agreed ?? (isSame ? before : undefined);
  const { confidential = wasConfidential ?? false } = command;
  const until = command.heldByClient === undefined ? holdUntil : command.holdUntil;
  const changed = held({
    ...anytime,
    ...(until ? { holdUntil: until } : {}),
    ...(confidential ? { confidential } : {}),
    ticket: command.ticket ?? job.ticket,
    heldByClient: command.heldByClient ?? job.heldByClient,
    title: command.title ?? job.title,
    ...defined({ activity: command.activity }),
    ...(command.fields ? { fields: withValues(job.fields, command.fields) } : {}),
    ...(agreed ? { agreed } : {}),
  });
  view.put(keys.job(job.id), changed);
  if (command.activity !== undefined) rememberActivity(view, job, command.activity);
  return changed;
}

/** The activity that a person chose last is offered first. */
function rememberActivity(view: View, { sender: { user: id } }: Job, activity: string): void {
  const user = id === undefined ? undefined : view.get(keys.user(id));
  if (user && user.lastActivity !== activity && hasChoice(user))
    view.put(keys.user(user.id), { ...user, lastActivity: activity });
}

/** Rejects tickets that no printer can print, before they are priced. */
export function ticketProblem(ticket: Ticket): Refusal | undefined {
  const whole = (n: number): boolean => Number.isSafeInteger(n) && n >= 1;
  if (!whole(ticket.copies) || ticket.copies > mostCopies)
    return refuse("bad-input", { field: "copies", detail: "too-many", n: mostCopies });
  if (![1, 2, 4, 6, 9, 16].includes(ticket.numberUp))
    return refuse("bad-input", { field: "number-up", detail: "options", options: "1, 2, 4, 6, 9, 16" });
  if (ticket.pageRanges?.some(([from, to]) => !whole(from) || !whole(to) || to < from))
    return refuse("bad-input", { field: "page-ranges", detail: "too-small", n: 1 });
  return checkOptionConflicts(ticket);
}

/** Claimed from the sending device by someone who proved who they are there. */
export function claimJob(command: Command<"claim-job">, view: View): Job | Refusal {
  const job = view.get(keys.job(command.job));
  if (!job) return notFound;
  if (!isHeld(job) || job.sender.user !== undefined) return notPossible;
  const { sender } = command;
  if (sender.user === undefined || !atLeast(sender.strength, "bound")) return refuse("strength-too-low");
  if (sender.address !== job.sender.address) return refuse("account-authorization-failed");
  return own(command, view, { ...job, sender: { ...sender, named: job.sender.named } }, "job claimed");
}

/**
 * Gives a waiting job to a user, also one that another user owned. It is priced and authorised again when it is released. The new owner has
 * not sent it, so it never prints by itself.
 */
function assignJob(command: Command<"assign-job">, view: View): Job | Refusal {
  const job = view.get(keys.job(command.job));
  if (!job) return notFound;
  if (!isHeld(job)) return busy(view, job);
  if (job.order !== undefined) return refuse("order-state");
  if (command.reason.trim() === "")
    return refuse("bad-input", { field: "reason", detail: "too-short", n: 1 });
  const before = job.sender.user;
  if (before === command.user) return job;
  const from = before && view.get(keys.user(before))?.login;
  if (before) forgetWait(view, before, job.id);
  // A tracked queue prints in any case, and charges only whom it is sure of.
  const isTracked = view.get(keys.queue(job.queue))?.mode === "tracked";
  const strength = isTracked || !atLeast(job.sender.strength, "bound") ? job.sender.strength : "named";
  const sender = { ...job.sender, user: command.user, strength };
  const { unsent: _byItself, ...rest } = job;
  return own(command, view, { ...rest, sender }, "job assigned", command.reason, from);
}

/** Moves a job to another queue, whose printers and prices hold from now on. A tracked queue is refused: the job would be free there. */
function moveJob(command: Command<"move-job">, view: View): Job | Refusal {
  const job = view.get(keys.job(command.job));
  if (!job) return notFound;
  const queue = view.get(keys.queue(command.queue));
  if (!queue) return refuse("no-such-thing", { kind: "queue", name: command.queue });
  if (!isHeld(job)) return busy(view, job);
  if (isUnowned(job) || queue.mode === "tracked") return notPossible;
  if (job.queue === queue.name) return job;
  const isConfidential = view.get(keys.queue(job.queue))?.confidential;
  const moved: Job = {
    ...job,
    queue: queue.name,
    ticket: isConfidential ? { ...job.ticket, confidential: true } : job.ticket,
  };
  view.put(keys.job(job.id), moved);
  audit(view, command, "job moved", `${numberOf(view, job)} to ${queue.name}`, job.queue);
  return moved;
}

/**
 * Records a second copy, only for jobs that wait for a person: a box that is cut off prints jobs of a direct queue by itself, and could not
 * know that the copy was printed elsewhere. A copy made before the queue became direct shows in the job.
 */
function keepCopy({ job: id }: Command<"keep-copy">, view: View, { box }: Stamp): { done: true } | Refusal {
  const job = view.get(keys.job(id));
  if (!job) return notFound;
  if (!isHeld(job) || job.spoolBox === box || view.get(keys.queue(job.queue))?.mode !== "pull")
    return notPossible;
  if (job.copy !== box) view.put(keys.job(id), { ...job, copy: box });
  return { done: true };
}

const numberOf = (view: View, { number, spoolBox }: Job): string =>
  loggedNumber(number, view.get(keys.box(spoolBox)));

function own(
  command: CommandHeader,
  view: View,
  job: Job,
  act: string,
  reason?: string,
  from?: string,
): Job | Refusal {
  const user = job.sender.user && view.get(keys.user(job.sender.user));
  if (!user) return refuse("no-such-thing", { kind: "user", name: job.sender.user ?? "" });
  if (!isPresent(user, view.at)) return refuse("account-closed");
  const owned = held(job);
  view.put(keys.job(job.id), owned);
  audit(view, command, act, `${numberOf(view, job)} to ${user.login}`, from && `from ${from}`, reason);
  return owned;
}

/** Marks a held job as being deleted for `ms`, so that no box releases it; 0 undoes that. */
function deleteLater({ job: id, ms, by }: Command<"delete-later">, view: View): Job | Refusal {
  const job = view.get(keys.job(id));
  if (!job) return notFound;
  if (!isHeld(job)) return busy(view, job);
  const { leaving, ...stays } = job;
  const isOthers = leaving !== undefined && isLeaving(job, view.at) && !mayUndo(leaving.by, by);
  if (isOthers) return ms === 0 ? notPossible : job;
  const after: Job = ms === 0 ? stays : { ...stays, leaving: { by, until: view.at + ms } };
  view.put(keys.job(id), after);
  return after;
}

/** Once for each job. A message stays as long as the job waits. */
function warnExpiry({ job: id, until }: Command<"warn-expiry">, view: View): { done: true } | Refusal {
  const job = view.get(keys.job(id));
  if (!job) return notFound;
  if (!isHeld(job) || job.warned) return { done: true };
  view.put(keys.job(id), { ...job, warned: true });
  const owner = job.sender.user && view.get(keys.user(job.sender.user));
  if (owner)
    tell(view, owner, "expired", { id: `${id} expiring`, job: id, title: job.title, facts: { until } });
  return { done: true };
}

/** Cancels a job that is not being printed. Operators cannot cancel one that its sender may still claim. */
function cancelJob(command: Command<"cancel-job">, view: View): { done: true } | Refusal {
  const job = view.get(keys.job(command.job));
  if (!job) return notFound;
  if (job.reservation !== undefined) return busy(view, job);
  // The sender may still claim the job; one that a tracked queue recorded cannot be claimed.
  const claimable = isUnowned(job) && view.get(keys.queue(job.queue))?.mode !== "tracked";
  if (claimable && command.by.kind === "operator") return refuse("account-info-needed");
  endJob(view, { job, ended: "canceled", by: command.by, reason: command.reason });
  return { done: true };
}
