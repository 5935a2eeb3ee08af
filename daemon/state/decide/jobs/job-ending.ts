// Ends a job: deletes its record from the state and writes one permanent ledger row.

import { isUser } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { type CommandId, type JobId, type ReservationId, rowId } from "#domain/ids.ts";
import { type PriceLine, quoteDocument, type Suggestion } from "#domain/jobs/charges/price.ts";
import { plainTicket, type SizeClass } from "#domain/jobs/document.ts";
import type { DriverOption } from "#domain/jobs/driver-file.ts";
import { hiddenTitle } from "#domain/jobs/hidden-title.ts";
import { defaultDeletionReason, hasStrength, type Job } from "#domain/jobs/job.ts";
import { isLatePages } from "#domain/jobs/job-parts.ts";
import { countSides } from "#domain/jobs/options/output-order.ts";
import { encodeSizeChanges, type SizeChange } from "#domain/jobs/paper/size-change.ts";
import { findPrintEnd, joinCauses } from "#domain/jobs/print-end.ts";
import type { Attribution } from "#domain/limits/quota-usage.ts";
import type { Actor, JobReport, JobRow, Row } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { fitGroups } from "#domain/people/group-nesting.ts";
import type { User } from "#domain/people/user.ts";
import { isPool } from "#domain/printers/pool.ts";
import { displayName } from "#domain/printers/printing.ts";
import type { Savings } from "#domain/reports/saving.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import { isEveryBoxUpdated } from "#state/feature-levels.ts";
import { toPaidByFacts } from "#state/money/budgets.ts";
import { activityOfChoice } from "#state/money/purse-choice.ts";
import { groupsOf } from "#state/people/groups.ts";
import { findActingUser } from "#state/people/people-behind.ts";
import { findPricesOfQueue } from "#state/prices/pricing.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { notifyUser, notifyUserAlways, removeJobMessages, stopMessageId } from "../reports/notifications.ts";
import { ownerOfJob } from "../users.ts";
import { endOrderOf, noteLossOfOrder } from "./print-room-holds.ts";

export interface Ending {
  /** Price lines for what was printed, by paper size and colour. */
  readonly lines?: readonly PriceLine[];
  /** Savings on what was printed. */
  readonly savings?: Savings;
  /** Driver options that the print lost in conversion. */
  readonly lost?: readonly DriverOption[];
  readonly resized?: readonly SizeChange[];
  readonly missed?: Suggestion;
  /**
   * The department and activity to charge, as validated when the job was released. If absent, they are
   * determined now.
   */
  readonly attribution?: Attribution;
  /** The owner's groups when the pages were made. By default today's. */
  readonly groups?: readonly string[];
  readonly job: Job;
  readonly ended: JobRow["ended"];
  readonly by: Actor;
  readonly reason?: string;
  /** Do not notify the owner, because the job was printed elsewhere, perhaps long ago. */
  readonly isSilent?: boolean;
  /** Printed pages and their price; absent when nothing was printed. */
  readonly printed?: Pick<
    JobRow,
    | "printer"
    | "service"
    | "impressions"
    | "impressionsColor"
    | "colorSides"
    | "expected"
    | "sheets"
    | "blankBacks"
    | "uncounted"
    | "lockedPrint"
    | "watermarked"
    | "coverSheetAt"
    | "charged"
    | "price"
    | "vatRate"
    | "refunded"
    | "evidence"
    | "stopper"
    | "verified"
    | "review"
    | "signedIn"
    | "reservation"
    | "counted"
    | "restJob"
  >;
}

export function endJob(view: View, ending: Ending): void {
  const { job, printed } = ending;
  const owner = ownerOfJob(view, job);
  view.delete(keys.job(job.id));
  for (const reservationId of job.resolved) view.delete(keys.resolve(reservationId));
  appendJobRow(view, ending);
  if (owner) removeJobMessages(view, owner.id, job.id);
  if (job.order !== undefined && !printed) endOrderOf(view, job);
  const isLost = isLostWithSpoolBox(view, ending);
  if (isLost) noteLossOfOrder(view, job, "document");
  // The print room sends its own notifications for what it does with an order.
  if (owner && (job.order === undefined || isLost) && !ending.isSilent) notifyJobEnd(view, owner, ending);
}

const isLostWithSpoolBox = (view: View, { job, ended, by, printed }: Ending): boolean =>
  ended === "canceled" &&
  !printed &&
  by.kind === "box" &&
  view.get(keys.box(job.spoolBox))?.removed !== undefined;

/** Describes pages that have no job of their own in the state: copies, or a later part of an ended job. */
export const toJobOfRow = (
  id: JobId,
  {
    number,
    spoolBox,
    queue,
    title,
    confidential,
    named,
    strength,
    user,
    fields,
    at,
  }: Pick<
    JobRow,
    | "number"
    | "spoolBox"
    | "queue"
    | "title"
    | "confidential"
    | "named"
    | "strength"
    | "user"
    | "fields"
    | "at"
  >,
): Job => ({
  id,
  number,
  spoolBox,
  queue,
  title,
  sender: { strength, named, address: "", ...defined({ user }) },
  ...defined({ fields, confidential }),
  state: "processing",
  reasons: [],
  ticket: plainTicket,
  attempt: 0,
  resolved: [],
  createdAt: at,
  heldByClient: false,
});

export function appendJobRow(view: View, ending: Ending): void {
  const { job, ended, by, reason, printed } = ending;
  const owner = ownerOfJob(view, job);
  const { department, activity, purse } = ending.attribution ?? unitsOfJob(view, job);
  const hasTitle =
    printed?.service ||
    (owner &&
      owner.visit === undefined &&
      (printed?.impressions || printed?.charged || hasMadeOrder(ending)));
  const typed = defined({
    namedActivity: activity === undefined ? job.activity : undefined,
    fields: job.fields,
  });
  view.append(jobEndActionId(job.id), {
    kind: "job",
    job: job.id,
    number: job.number,
    spoolBox: job.spoolBox,
    queue: job.queue,
    named: job.sender.named,
    strength: job.sender.strength,
    // A document's title is stored only for the owner's job history. It is therefore dropped if the job has no owner,
    // belongs to a visitor, or neither printed nor cost anything.
    title: "",
    ...(hasTitle && toLastingTitle(view, job)),
    ended,
    by,
    impressions: 0,
    impressionsColor: 0,
    sheets: 0,
    charged: money(0),
    ...(printed ? {} : toExpectedField(job)),
    ...(owner ? { user: owner.id, login: owner.login } : {}),
    ...defined({ activity, purse, reason }),
    ...typed,
    ...(Object.keys(typed).length > 0 ? { erasableFields: true } : {}),
    ...printed,
    ...defined({ offered: printed?.counted?.offered }),
    ...toLinesField(ending),
    ...toOrderedField(view, ending),
    report: { ...defined({ department }), ...buildJobReport(view, owner, ending) },
  });
}

/** The title for records that outlive the job. A box of the previous release would show staff a confidential one. */
function toLastingTitle(view: View, { title, confidential }: Job): Pick<JobRow, "title" | "confidential"> {
  if (!confidential) return { title };
  return isEveryBoxUpdated(view) ? { title, confidential } : { title: hiddenTitle };
}

/** An order that was made on another machine is completed without any counted page. */
const hasMadeOrder = ({ job, ended, printed }: Ending): boolean =>
  job.order !== undefined && (ended === "completed" || Boolean(printed?.impressions));

/** The order itself is deleted after a month. */
function toOrderedField(view: View, ending: Ending): Pick<JobRow, "ordered"> {
  const { job } = ending;
  const order = hasMadeOrder(ending) && job.order && view.get(keys.order(job.order));
  return order && isEveryBoxUpdated(view)
    ? { ordered: { copies: order.copies, ...defined({ number: order.number }) } }
    : {};
}

function toLinesField({ lines = [], printed }: Ending): Pick<JobRow, "lines"> {
  const hasUnchargedParts =
    !printed?.charged && lines.filter(({ offered }) => offered === undefined).length > 1;
  const saysMore = hasUnchargedParts || lines.some(({ millimetres }) => millimetres !== undefined);
  return saysMore ? { lines } : {};
}

/** On a tracked queue, a job whose sender is only named gets no activity. */
export function unitsOfJob(view: View, { sender, queue, activity }: Job): Attribution {
  const owner = sender.user === undefined ? undefined : view.get(keys.user(sender.user));
  if (!owner) return {};
  const mode = view.get(keys.queue(queue))?.mode ?? "tracked";
  const isCharged = mode !== "tracked" || hasStrength(sender.strength, "bound");
  return defined({
    department: owner.department,
    activity: isCharged ? activityOfChoice(view, owner, { activity }) : undefined,
  });
}

function buildJobReport(view: View, owner: User | undefined, ending: Ending): JobReport {
  const { lines = [], printed: { impressions, sheets } = { impressions: 0, sheets: 0 } } = ending;
  const { document, source } = ending.job;
  const saved =
    ending.printed || ending.ended !== "canceled"
      ? ending.savings
      : computeUnreleasedSavings(view, owner, ending.job);
  const sides: Partial<Record<SizeClass, [number, number]>> = {};
  for (const { size, color, impressions: count } of lines) {
    if (count === 0) continue; // a price line for paper or finishing has no printed sides
    const [mono, colored] = sides[size] ?? [0, 0];
    sides[size] = color ? [mono, colored + count] : [mono + count, colored];
  }
  return {
    groups: ending.groups ?? fitGroups(groupsOf(view, owner)),
    ...(owner?.visit === undefined ? {} : { visit: true }),
    ...(document ? { format: document.format } : {}),
    ...defined({ source, senderSteps: ending.job.sender.steps }),
    sides,
    twoSided: ending.printed?.service ? 0 : Math.max(0, impressions - sheets),
    ...(saved && Object.keys(saved).length > 0 ? { saved } : {}),
  };
}

/**
 * Returns the paper and money saved by never releasing a document, priced at its queue's first printer. The rest of
 * a stopped print saves nothing: its document was released, and its pages may even have come out.
 */
function computeUnreleasedSavings(
  view: View,
  owner: User | undefined,
  { queue, document, ticket, rest }: Job,
): Savings | undefined {
  const prices = findPricesOfQueue(view, queue, owner);
  if (rest || !document?.facts || !prices) return undefined;
  const { total, impressions, sheets } = quoteDocument(document.facts, ticket, prices);
  return impressions === 0 ? undefined : { "not-released": { amount: total, sides: impressions, sheets } };
}

/** Returns the lost options, changed sizes and cheaper printer that the owner did not see, as facts of a message. */
function describeUnseenChanges({ by, lost, resized, missed }: Ending): Message["facts"] {
  const facts = {
    ...(by.kind === "box" && lost ? { lost: lost.join(" ") } : {}),
    ...(by.kind !== "user" && resized ? { resized: encodeSizeChanges(resized) } : {}),
    ...(missed ? { cheaper: missed.name, saved: missed.saved } : {}),
  };
  return Object.keys(facts).length > 0 ? facts : undefined;
}

/**
 * Notifies the owner that a job was printed, expired, was lost with its box, or was deleted by an operator. Their own
 * deletions are not notified.
 */
function notifyJobEnd(view: View, owner: User, ending: Ending): void {
  const { job, ended, by, reason, printed, attribution } = ending;
  const { id } = job;
  const titled = toLastingTitle(view, job);
  const end = printed && findPrintEnd(printed);
  const why = end?.causes.length ? { causes: joinCauses(end.causes) } : undefined;
  if (printed && printed.impressions > 0) {
    const { impressions, charged: amount, refunded = money(0) } = printed;
    const printer = printed.printer && view.get(keys.printer(printed.printer));
    const at = printer ? { printer: displayName(printer) } : {};
    // If the job went to a printer pool and the box chose the printer, always notify the owner, who would
    // otherwise not know where the job was printed.
    const queue = view.get(keys.queue(job.queue));
    const wasChosen = by.kind === "box" && queue !== undefined && isPool(queue);
    // The same holds if an operator released a job again, perhaps at another printer.
    const wasSentAgain = by.kind === "operator" && job.attempt > 1 && job.order === undefined;
    const loss = describeUnseenChanges(ending);
    const paidBy = toPaidByFacts(view, attribution?.purse, printed.counted?.offered);
    const late = isLatePages(id) ? { late: 1 } : undefined;
    const releaser = toReleaserFacts(view, owner, ending);
    const isNotAsAsked = end?.outcome === "printed" && why !== undefined;
    const isNews = wasChosen || wasSentAgain || loss || late || releaser?.["releasedBy"] || isNotAsAsked;
    const notify = isNews ? notifyUserAlways : notifyUser;
    if (end?.outcome === "printed")
      notify(view, owner, "printed", {
        id: `${id} printed`,
        ...titled,
        ...at,
        impressions,
        amount,
        ...toFactsField({ ...loss, ...paidBy, ...late, ...releaser, ...why }),
      });
    else
      notify(view, owner, "refunded", {
        id: stopMessageId(id),
        ...titled,
        ...(wasChosen ? at : {}),
        impressions,
        amount,
        refunded,
        ...toFactsField({ ...paidBy, ...releaser, ...toRestFact(printed), ...why }),
      });
  } else if (printed && (printed.restJob !== undefined || printed.evidence?.stoppedBy?.kind !== "user")) {
    notifyUserAlways(view, owner, "refunded", {
      id: stopMessageId(id),
      ...titled,
      impressions: 0,
      ...toFactsField({ ...toRestFact(printed), ...why }),
    });
  } else if (ended === "canceled" && reason === "retention")
    notifyUser(view, owner, "expired", { id: `${id} expired`, ...titled });
  else if (isLostWithSpoolBox(view, ending))
    notifyUserAlways(view, owner, "expired", { id: `${id} lost`, ...titled, facts: { boxLost: 1 } });
  else if (ended === "canceled" && by.kind === "operator" && !isUser(by, owner))
    notifyUserAlways(view, owner, "expired", {
      id: `${id} deleted`,
      ...titled,
      facts: { reason: reason ?? defaultDeletionReason },
    });
}

/** Names who printed a job for its owner. The name is empty for a key or the command line. */
function toReleaserFacts(view: View, owner: User, { by, printed }: Ending): Message["facts"] {
  const isByOther = printed?.reservation && !printed.service && by.kind !== "box" && !isUser(by, owner);
  if (!isByOther) return undefined;
  const releaser = findActingUser(view, by);
  return { releasedBy: releaser ? releaser.name || releaser.login : "" };
}

const toRestFact = ({ restJob }: Pick<JobRow, "restJob">): Message["facts"] =>
  restJob === undefined ? undefined : { rest: 1 };

const toFactsField = (facts: NonNullable<Message["facts"]>): Pick<Message, "facts"> =>
  Object.keys(facts).length > 0 ? { facts } : {};

/** Number of impressions that an unprinted document would have had. */
function toExpectedField({ document, ticket }: Job): Pick<JobRow, "expected"> {
  const facts = document?.facts;
  return facts ? { expected: countSides(facts, ticket) } : {};
}

/** Finds the row of a job's end, in the ledger or the outbox. */
export function findJobEndRow(view: View, job: JobId): JobRow | undefined {
  const act = jobEndActionId(job);
  const rows: readonly (Row | undefined)[] = [view.get(keys.row(rowId(act, 0))), ...view.past(act)];
  return rows.find((row): row is JobRow => row?.kind === "job");
}

/**
 * Whether the end of a job is recorded. If `by` is given, true only if the job was ended by that reservation.
 */
export function hasJobEnded(view: View, job: JobId, by?: ReservationId): boolean {
  const row = findJobEndRow(view, job);
  return row !== undefined && (by === undefined || row.reservation === by);
}

/** Returns the operation id from which the id of the ledger row for a job's end is made. */
const jobEndActionId = (job: JobId): CommandId => `job.${job}` as CommandId;
