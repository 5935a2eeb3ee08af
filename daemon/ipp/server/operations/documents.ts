// The operations on a job's single document (PWG 5100.5). For other people's jobs, only the document's number
// and state are shown.
import { impressionsInCopy } from "#domain/jobs/document.ts";
import type { JobState } from "#domain/jobs/job-phase.ts";
import {
  enumeration,
  group,
  groupOf,
  integer,
  keyword,
  mime,
  nameValue,
  numberOf,
  textOf,
  uri,
} from "#ipp-protocol/build.ts";
import { documentStates, statuses } from "#ipp-protocol/codes.ts";
import { type Group, tags } from "#ipp-protocol/message.ts";
import { actorOfCall, callerOf, mayAccessJob } from "../call-identity.ts";
import { titleForCaller } from "../caller-job-access.ts";
import { baseUriOf } from "../job-attributes.ts";
import type { JobView } from "../print-service-interface.ts";
import { type Call, type IppContext, stripControlCharacters } from "../request-validation.ts";
import { type AttributeDeclaration, selectAttributes } from "../requested-attributes.ts";
import {
  type IppResponse,
  notSettableResponse,
  okResponse,
  statusResponse,
  truncateUtf8,
} from "../responses.ts";
import { jobPath, queuePath } from "../target.ts";
import { cancelJob } from "./cancel-hold-release.ts";
import {
  type AddressedJob,
  buildJobResponse,
  findAddressedJob,
  findJobToChange,
  isAddressedJob,
} from "./target-job.ts";

interface DocumentSubject {
  /** As this caller may read it. */
  readonly title: string;
  readonly job: JobView["job"];
  readonly document: NonNullable<JobView["job"]["document"]>;
  readonly state: JobState;
  readonly base: string;
}

const declareAttribute = (
  name: string,
  compute: AttributeDeclaration<DocumentSubject, "document-description">["build"],
) => ({ name, kind: "document-description", build: compute }) as const;

/** A job has exactly one document, so its number is always 1. */
const documentNumber = 1;

const documentStateOf: Readonly<Record<JobState, number>> = {
  ...documentStates,
  "pending-held": documentStates.pending,
  "processing-stopped": documentStates.processing,
};

const publicAttributes: readonly AttributeDeclaration<DocumentSubject, "document-description">[] = [
  declareAttribute("document-number", () => integer("document-number", documentNumber)),
  declareAttribute("document-state", ({ state }) => enumeration("document-state", documentStateOf[state])),
];

const privateAttributes: readonly AttributeDeclaration<DocumentSubject, "document-description">[] = [
  declareAttribute("document-state-reasons", () => keyword("document-state-reasons", "none")),
  declareAttribute("document-job-id", ({ job }) => integer("document-job-id", job.number)),
  declareAttribute("document-job-uri", ({ job, base }) =>
    uri("document-job-uri", base + jobPath(job.number)),
  ),
  declareAttribute("document-printer-uri", ({ job, base }) =>
    uri("document-printer-uri", base + queuePath(job.queue)),
  ),
  declareAttribute("document-name", ({ title }) => nameValue("document-name", truncateUtf8(title, 255))),
  declareAttribute("document-format", ({ document }) => mime("document-format", document.format)),
  declareAttribute("k-octets", ({ document }) => integer("k-octets", Math.ceil(document.bytes / 1024))),
  declareAttribute(
    "impressions",
    ({ job, document: { facts } }) => facts && integer("impressions", impressionsInCopy(facts, job.ticket)),
  ),
  declareAttribute("last-document", () => ({
    name: "last-document",
    values: [{ tag: tags.boolean, value: true }],
  })),
];

function buildDocumentGroup(
  call: Call,
  context: IppContext,
  { view: { job }, state }: AddressedJob,
  defaultNames: readonly string[],
): Group | undefined {
  if (job.document === undefined) return undefined;
  const title = titleForCaller(callerOf(call), job);
  const subject = { job, title, document: job.document, state: state.state, base: baseUriOf(call) };
  return group(
    tags.document,
    selectAttributes(
      call.operation,
      defaultNames,
      mayAccessJob(call, job, context.service)
        ? [...publicAttributes, ...privateAttributes]
        : publicAttributes,
      subject,
    ),
  );
}

/** Cancel-Document: cancels the whole job, because it has no other document (PWG 5100.5 §5.1.2). */
export function cancelDocument(call: Call, context: IppContext): IppResponse | Promise<IppResponse> {
  return numberOf(call.operation, "document-number") === documentNumber
    ? cancelJob(call, context)
    : statusResponse(statuses.notFound, "The job has no such document.");
}

/**
 * Set-Document-Attributes: sets the document's name, which is also the job's title. Nothing else can be
 * changed.
 */
export async function setDocumentAttributes(call: Call, context: IppContext): Promise<IppResponse> {
  const found = findJobToChange(call, context);
  if (!isAddressedJob(found)) return found;
  const requested = groupOf(call.message, tags.document)?.attributes ?? [];
  const readOnly = requested.filter(({ name }) => name !== "document-name");
  if (readOnly.length > 0)
    return notSettableResponse(readOnly, "Only the name of a document can be changed.");
  const title = truncateUtf8(stripControlCharacters(textOf(requested, "document-name") ?? ""), 255);
  if (title === "") return statusResponse(statuses.badRequest, "There is no document-name.");
  return buildJobResponse(
    call,
    context,
    await context.service.change(found.view.job.id, { title }, actorOfCall(call)),
  );
}

/** Get-Documents: lists the job's single document, or nothing if it has not arrived yet. */
export function getDocuments(call: Call, context: IppContext): IppResponse {
  const found = findAddressedJob(call, context);
  if (!isAddressedJob(found)) return found;
  if ((numberOf(call.operation, "limit") ?? documentNumber) < 1)
    return statusResponse(statuses.badRequest, "The limit is not at least 1.");
  const document = buildDocumentGroup(call, context, found, ["document-number"]);
  return document === undefined ? okResponse() : okResponse(document);
}

/** Get-Document-Attributes: describes the document with `document-number`, which can only be 1. */
export function getDocumentAttributes(call: Call, context: IppContext): IppResponse {
  const found = findAddressedJob(call, context);
  if (!isAddressedJob(found)) return found;
  const number = numberOf(call.operation, "document-number");
  if (number === undefined) return statusResponse(statuses.badRequest, "There is no document-number.");
  const document = number === documentNumber ? buildDocumentGroup(call, context, found, ["all"]) : undefined;
  return document === undefined
    ? statusResponse(statuses.notFound, "The job has no such document.")
    : okResponse(document);
}
