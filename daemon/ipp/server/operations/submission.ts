// The operations Validate-Job, Print-Job, Create-Job, Send-Document and Close-Job. They only accept the job;
// permissions and money are checked when it is released.

import { defined } from "#domain/defined.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { type Job, pickCarriedFields } from "#domain/jobs/job.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { booleanOf, group, numberOf, textOf } from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { senderOfCall } from "../call-identity.ts";
import { readJobPassword } from "../job-password.ts";
import { readTicket } from "../job-template-reader.ts";
import type { IppSubmission } from "../print-service-interface.ts";
import { getQueueOffer, type QueueOffer } from "../queue-capabilities.ts";
import { type Call, hasTag, type IppContext, stripControlCharacters } from "../request-validation.ts";
import {
  type IppResponse,
  noQueueResponse,
  okResponse,
  refusalResponse,
  statusResponse,
  translated,
  truncateUtf8,
  unsupportedResponse,
} from "../responses.ts";
import {
  formatRefusalResponse,
  type IncomingDocument,
  isIppResponse,
  openIncomingDocument,
  readDeclaredFormat,
} from "./format.ts";
import { createSubscriptions } from "./subscriptions.ts";
import { buildJobResponse, findOwnedJob, isAddressedJob } from "./target-job.ts";

/** Validate-Job: checks queue, ticket and format as Print-Job would, and creates nothing. */
export function validateJob(call: Call, context: IppContext): IppResponse {
  const request = readSubmission(call, context);
  if (isIppResponse(request)) return request;
  const declared = readDeclaredFormat(call, request.offer);
  if (isIppResponse(declared)) return declared;
  if (isRefusal(declared)) return formatRefusalResponse(call, context, declared);
  const { queue } = request.submission;
  if (queue.closed) return refusalResponse(refuse("queue-closed", { name: queue.name }), context.currency);
  if (request.ignored.length === 0) return okResponse();
  return { status: statuses.okIgnoredOrSubstituted, groups: [group(tags.unsupported, request.ignored)] };
}

/** Print-Job: takes a job with its document in one request. */
export async function printJob(call: Call, context: IppContext): Promise<IppResponse> {
  const request = readSubmission(call, context);
  if (isIppResponse(request)) return request;
  const { submission } = request;
  const document = await openDocument(call, context, request.offer, submission);
  if (isIppResponse(document)) return document;
  try {
    if (document.isEmpty) return refuseEmptyDocument(context, submission);
    const outcome = await context.service.submit(submission, document.format, document.document);
    return withSubscriptions(
      call,
      context,
      outcome,
      buildJobResponse(call, context, outcome, request.ignored),
    );
  } finally {
    document.close();
  }
}

/** Opens the request's document, or returns the response that refuses its format. */
async function openDocument(
  call: Call,
  context: IppContext,
  offer: QueueOffer,
  jobInfo: Pick<Job, "sender" | "title">,
): Promise<IncomingDocument | IppResponse> {
  const declared = readDeclaredFormat(call, offer);
  if (isIppResponse(declared)) return declared;
  const document = isRefusal(declared)
    ? declared
    : await openIncomingDocument(call, context, declared, offer);
  if (!isRefusal(document)) return document;
  context.service.notifyRefusal(jobInfo, document);
  return formatRefusalResponse(call, context, document);
}

function refuseEmptyDocument(context: IppContext, jobInfo: Pick<Job, "sender" | "title">): IppResponse {
  const refusal = refuse("document-empty");
  context.service.notifyRefusal(jobInfo, refusal);
  return refusalResponse(refusal, context.currency);
}

/** Create-Job: opens a job whose document follows by Send-Document. */
export async function createJob(call: Call, context: IppContext): Promise<IppResponse> {
  const request = readSubmission(call, context);
  if (isIppResponse(request)) return request;
  const outcome = await context.service.open(request.submission);
  return withSubscriptions(call, context, outcome, buildJobResponse(call, context, outcome, request.ignored));
}

/**
 * Creates the subscriptions included in a job request, and adds their groups to the response (RFC 3995
 * §11.1.3).
 */
function withSubscriptions(
  call: Call,
  context: IppContext,
  outcome: Job | Refusal,
  answer: IppResponse,
): IppResponse {
  if (call.queue === undefined || isRefusal(outcome)) return answer;
  const subscriptionGroups = createSubscriptions(call, context, call.queue, outcome.number);
  return subscriptionGroups.length === 0
    ? answer
    : { ...answer, groups: [...(answer.groups ?? []), ...subscriptionGroups] };
}

/** Send-Document: takes the document of an open job; a second document becomes a job of its own. */
export async function sendDocument(call: Call, context: IppContext): Promise<IppResponse> {
  const last = booleanOf(call.operation, "last-document");
  if (last === undefined) return statusResponse(statuses.badRequest, "There is no last-document.");
  const found = findOwnedJob(call, context);
  if (!isAddressedJob(found)) return found;
  if (found.queue === undefined) return statusResponse(statuses.notFound, translated("ipp.queue.unknown"));
  const offer = getQueueOffer(found.queue, context.service);
  const document = await openDocument(call, context, offer, found.view.job);
  if (isIppResponse(document)) return document;
  try {
    if (found.view.job.document !== undefined && !document.isEmpty)
      return await submitExtraDocument(call, context, found.view.job, found.queue, document, last);
    return buildJobResponse(
      call,
      context,
      await context.service.receive(found.view.job.id, document.format, document.document, last),
    );
  } finally {
    document.close();
  }
}

/**
 * Turns a further document (as `lp` sends for several files) into a separate job, priced and released on its
 * own. The response still describes the first job.
 */
async function submitExtraDocument(
  call: Call,
  context: IppContext,
  job: Job,
  queue: Queue,
  document: IncomingDocument,
  last: boolean,
): Promise<IppResponse> {
  const { sender, ticket, heldByClient } = job;
  // Only the first document gets a cover sheet.
  const { coverSheet: _sheet, ...carried } = pickCarriedFields(job);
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
  if (isRefusal(outcome)) return buildJobResponse(call, context, outcome);
  return buildJobResponse(call, context, last ? await context.service.closeJob(job.id) : job);
}

/** Close-Job: ends an open job's wait for further documents. */
export async function closeJob(call: Call, context: IppContext): Promise<IppResponse> {
  const found = findOwnedJob(call, context);
  return isAddressedJob(found)
    ? buildJobResponse(call, context, await context.service.closeJob(found.view.job.id))
    : found;
}

interface SubmissionRequest {
  readonly submission: IppSubmission;
  readonly offer: QueueOffer;
  /** Attributes that the queue cannot honour and the client did not insist on. */
  readonly ignored: readonly Attribute[];
}

function readSubmission(call: Call, context: IppContext): SubmissionRequest | IppResponse {
  const { queue, operation } = call;
  if (queue === undefined) return noQueueResponse;
  const offer = getQueueOffer(queue, context.service);
  // Some clients send the account among the operation's attributes.
  const accounts = operation.attributes.filter(
    ({ name }) => name === "job-account-id" || name === "job-billing",
  );
  const requested = readTicket([...accounts, ...call.template], offer);
  const { ticket, heldByClient, payer, unsupported: ignored } = requested;
  const requiresFidelity = booleanOf(operation, "ipp-attribute-fidelity") === true;
  // One copy is no substitute for a thousand.
  const asksTooMany = (numberOf(ignored, "copies") ?? 0) > offer.copies;
  if (asksTooMany || (ignored.length > 0 && requiresFidelity)) {
    return unsupportedResponse(
      statuses.attributesOrValuesNotSupported,
      ignored,
      translated("ipp.options.refused"),
    );
  }
  const password = readJobPassword(operation, queue);
  if (typeof password === "object") return password;
  const { userAgent } = call.connection;
  const submission: IppSubmission = {
    queue,
    sender: senderOfCall(call, queue, context.service, payer),
    title: titleOf(call, queue),
    ticket: requiresFidelity ? ticket : relaxColorRequest(ticket),
    heldByClient,
    encrypted: call.connection.secure,
    ...pickCarriedFields(requested),
    ...defined({ password, userAgent }),
  };
  return { submission, offer, ignored };
}

/**
 * Treats a request for colour as `auto`. CUPS (2.4.2), Android and Windows know only grey and colour, and ask
 * for colour when the user chose nothing. If the box took that request literally, every monochrome printer
 * would refuse those jobs.
 */
const relaxColorRequest = (ticket: Ticket): Ticket =>
  ticket.color === "color" ? { ...ticket, color: "auto" } : ticket;

/** RFC 8011 §5.1.3: a name has at most 255 bytes. */
const maxTitleBytes = 255;

function titleOf({ operation }: Call, queue: Queue): string {
  for (const name of ["job-name", "document-name"]) {
    const title = hasTag(operation, name, tags.name, tags.nameWithLanguage)
      ? stripControlCharacters(textOf(operation, name) ?? "")
      : "";
    if (title !== "") return truncateUtf8(title, maxTitleBytes);
  }
  return queue.name;
}
