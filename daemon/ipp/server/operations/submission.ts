// Validate-Job, Print-Job, Create-Job, Send-Document, Close-Job. Nothing is decided here about rights or money: a job is taken and waits.
import type { Ticket } from "../../../domain/document.ts";
import { defined } from "../../../domain/defined.ts";
import { alongWith, type Job } from "../../../domain/job.ts";
import type { Queue } from "../../../domain/printing.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { type Answer, ok, refused, say, shorten, unsupported } from "../answer.ts";
import { booleanOf, group, textOf } from "../../../ipp-protocol/build.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import type { IppSubmission } from "../print-service.ts";
import { type Attribute, tags } from "../../../ipp-protocol/message.ts";
import { type QueueOffer, offerOf } from "../queue-offer.ts";
import { passwordOf } from "../password.ts";
import { type Call, clean, hasTag, type IppContext } from "../ipp-context.ts";
import { senderOf } from "../sender.ts";
import { readTicket } from "../ticket.ts";
import { fillable, isAddressed, tellJob } from "./target-job.ts";
import { subscribe } from "./subscriptions.ts";
import { type IncomingDocument, arriving, declaredOf, isAnswer, notTaken } from "./format.ts";

/** Validate-Job: checks queue, ticket and format as Print-Job would, and creates nothing. */
export function validateJob(call: Call, context: IppContext): Answer {
  const asked = readSubmission(call, context);
  if (isAnswer(asked)) return asked;
  const declared = declaredOf(call, asked.offer);
  if (isAnswer(declared)) return declared;
  if (isRefusal(declared)) return notTaken(call, context, declared);
  const { queue } = asked.submission;
  if (queue.closed)
    return refused(refuse("queue-closed", { name: queue.name }), call.language, context.currency);
  if (asked.ignored.length === 0) return ok();
  return { status: statuses.okIgnoredOrSubstituted, groups: [group(tags.unsupported, asked.ignored)] };
}

/** Print-Job: takes a job with its document in one request. */
export async function printJob(call: Call, context: IppContext): Promise<Answer> {
  const asked = readSubmission(call, context);
  if (isAnswer(asked)) return asked;
  const { submission } = asked;
  const document = await documentOf(call, context, asked.offer, submission);
  if (isAnswer(document)) return document;
  try {
    if (document.isEmpty) return nothingCame(call, context, submission);
    const outcome = await context.service.submit(submission, document.format, document.document);
    return withSubscriptions(call, context, outcome, tellJob(call, context, outcome, asked.ignored));
  } finally {
    document.close();
  }
}

/** The document, or the answer that its format is not accepted. */
async function documentOf(
  call: Call,
  context: IppContext,
  offer: QueueOffer,
  whose: Pick<Job, "sender" | "title">,
): Promise<IncomingDocument | Answer> {
  const declared = declaredOf(call, offer);
  if (isAnswer(declared)) return declared;
  const document = isRefusal(declared) ? declared : await arriving(call, context, declared, offer);
  if (!isRefusal(document)) return document;
  context.service.notifyRefusal(whose, document);
  return notTaken(call, context, document);
}

function nothingCame(call: Call, context: IppContext, whose: Pick<Job, "sender" | "title">): Answer {
  const refusal = refuse("document-empty");
  context.service.notifyRefusal(whose, refusal);
  return refused(refusal, call.language, context.currency);
}

/** Create-Job: opens a job whose document follows by Send-Document. */
export async function createJob(call: Call, context: IppContext): Promise<Answer> {
  const asked = readSubmission(call, context);
  if (isAnswer(asked)) return asked;
  const outcome = await context.service.open(asked.submission);
  return withSubscriptions(call, context, outcome, tellJob(call, context, outcome, asked.ignored));
}

/** A job may bring along who wants to hear of it (RFC 3995 §11.1.3). */
function withSubscriptions(call: Call, context: IppContext, outcome: Job | Refusal, answer: Answer): Answer {
  if (call.queue === undefined || isRefusal(outcome)) return answer;
  const made = subscribe(call, context, call.queue, outcome.number);
  return made.length === 0 ? answer : { ...answer, groups: [...(answer.groups ?? []), ...made] };
}

/** Send-Document: takes the document of an open job; a second document becomes a job of its own. */
export async function sendDocument(call: Call, context: IppContext): Promise<Answer> {
  const last = booleanOf(call.operation, "last-document");
  if (last === undefined) return say(statuses.badRequest, "There is no last-document.");
  const found = fillable(call, context);
  if (!isAddressed(found)) return found;
  if (found.queue === undefined) return say(statuses.notFound, "The job's queue is gone.");
  const offer = offerOf(found.queue, context.service);
  const document = await documentOf(call, context, offer, found.view.job);
  if (isAnswer(document)) return document;
  try {
    if (found.view.job.document !== undefined && !document.isEmpty)
      return await another(call, context, found.view.job, found.queue, document, last);
    return tellJob(
      call,
      context,
      await context.service.receive(found.view.job.id, document.format, document.document, last),
    );
  } finally {
    document.close();
  }
}

/**
 * A second document, as `lp` sends with several files: it becomes a job of its own, priced and released by itself, and its client goes on hearing of the
 * first.
 */
async function another(
  call: Call,
  context: IppContext,
  job: Job,
  queue: Queue,
  document: IncomingDocument,
  last: boolean,
): Promise<Answer> {
  const { sender, ticket, heldByClient } = job;
  // One cover sheet comes before all of them.
  const { coverSheet: _sheet, ...carried } = alongWith(job);
  const submission = {
    queue,
    sender,
    ticket,
    heldByClient,
    title: titleOf(call, queue),
    partOf: job.id,
    ...carried,
  };
  const outcome = await context.service.submit(submission, document.format, document.document);
  if (isRefusal(outcome)) return tellJob(call, context, outcome);
  return tellJob(call, context, last ? await context.service.closeJob(job.id) : job);
}

/** Close-Job: ends an open job's wait for further documents. */
export async function closeJob(call: Call, context: IppContext): Promise<Answer> {
  const found = fillable(call, context);
  return isAddressed(found)
    ? tellJob(call, context, await context.service.closeJob(found.view.job.id))
    : found;
}

interface SubmissionRequest {
  readonly submission: IppSubmission;
  readonly offer: QueueOffer;
  /** Attributes that the queue cannot honour and the client did not insist on. */
  readonly ignored: readonly Attribute[];
}

function readSubmission(call: Call, context: IppContext): SubmissionRequest | Answer {
  const { queue, operation } = call;
  if (queue === undefined) return say(statuses.badRequest, "There is no printer-uri.");
  const offer = offerOf(queue, context.service);
  const wanted = readTicket(call.template, offer);
  const { ticket, heldByClient, payer, unsupported: ignored } = wanted;
  const insists = booleanOf(operation, "ipp-attribute-fidelity") === true;
  if (ignored.length > 0 && insists) {
    return unsupported(
      statuses.attributesOrValuesNotSupported,
      ignored,
      "The client wanted all of it or nothing, and this queue cannot do all of it.",
    );
  }
  const password = passwordOf(operation, queue);
  if (typeof password === "object") return password;
  const { userAgent } = call.connection;
  const submission: IppSubmission = {
    queue,
    sender: senderOf(call, queue, context.service, payer),
    title: titleOf(call, queue),
    ticket: insists ? ticket : asMeant(ticket),
    heldByClient,
    ...alongWith(wanted),
    ...defined({ password, userAgent }),
  };
  return { submission, offer, ignored };
}

/**
 * Ticket as it is meant: clients ask for colour where no user chose anything: CUPS (seen in 2.4.2), Android and Windows know only grey and
 * colour. As a condition it would refuse each of their jobs at every printer without colour.
 */
const asMeant = (ticket: Ticket): Ticket =>
  ticket.color === "color" ? { ...ticket, color: "auto" } : ticket;

/** RFC 8011 §5.1.3: a name has at most 255 bytes. */
const titleBytes = 255;

function titleOf({ operation }: Call, queue: Queue): string {
  for (const name of ["job-name", "document-name"]) {
    const title = hasTag(operation, name, tags.name, tags.nameWithLanguage)
      ? clean(textOf(operation, name) ?? "")
      : "";
    if (title !== "") return shorten(title, titleBytes);
  }
  return queue.name;
}
