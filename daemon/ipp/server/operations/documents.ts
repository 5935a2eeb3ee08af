// Get-Documents and Get-Document-Attributes (PWG 5100.5): a job's one document. Jobs of others show a number and a state.
import { impressionsInCopy } from "../../../domain/document.ts";
import type { JobState } from "../../../domain/job.ts";
import { type Answer, ok, say, shorten, unsupported } from "../answer.ts";
import {
  enumeration,
  group,
  groupOf,
  integer,
  keyword,
  mime,
  nameValue,
  numberOf,
  outOfBand,
  textOf,
  uri,
} from "../../../ipp-protocol/build.ts";
import { documentStates, statuses } from "../../../ipp-protocol/codes.ts";
import type { JobView } from "../print-service.ts";
import { baseOf } from "../job-attributes.ts";
import { type Group, tags } from "../../../ipp-protocol/message.ts";
import { type Call, clean, type IppContext } from "../ipp-context.ts";
import { selectAttributes, type AttributeDeclaration } from "../requested-attributes.ts";
import { actorOf, mayTouch } from "../sender.ts";
import { jobPath, queuePath } from "../target.ts";
import { type AddressedJob, addressed, isAddressed, owned, tellJob } from "./target-job.ts";
import { cancelJob } from "./changes.ts";

interface DocumentSubject {
  readonly job: JobView["job"];
  readonly document: NonNullable<JobView["job"]["document"]>;
  readonly state: JobState;
  readonly base: string;
}

const description = (
  name: string,
  tell: AttributeDeclaration<DocumentSubject, "document-description">["tell"],
) => ({ name, kind: "document-description", tell }) as const;

/** A job has one. */
const only = 1;

const stateOf = (state: JobState): number =>
  state === "pending-held"
    ? documentStates.pending
    : documentStates[state === "processing-stopped" ? "processing" : state];

const open: readonly AttributeDeclaration<DocumentSubject, "document-description">[] = [
  description("document-number", () => integer("document-number", only)),
  description("document-state", ({ state }) => enumeration("document-state", stateOf(state))),
];

const closed: readonly AttributeDeclaration<DocumentSubject, "document-description">[] = [
  description("document-state-reasons", () => keyword("document-state-reasons", "none")),
  description("document-job-id", ({ job }) => integer("document-job-id", job.number)),
  description("document-job-uri", ({ job, base }) => uri("document-job-uri", base + jobPath(job.number))),
  description("document-printer-uri", ({ job, base }) =>
    uri("document-printer-uri", base + queuePath(job.queue)),
  ),
  description("document-name", ({ job }) => nameValue("document-name", shorten(job.title, 255))),
  description("document-format", ({ document }) => mime("document-format", document.format)),
  description("k-octets", ({ document }) => integer("k-octets", Math.ceil(document.bytes / 1024))),
  description(
    "impressions",
    ({ job, document: { facts } }) => facts && integer("impressions", impressionsInCopy(facts, job.ticket)),
  ),
  description("last-document", () => ({
    name: "last-document",
    values: [{ tag: tags.boolean, value: true }],
  })),
];

function documentGroup(
  call: Call,
  context: IppContext,
  { view: { job }, state }: AddressedJob,
  absent: readonly string[],
): Group | undefined {
  if (job.document === undefined) return undefined;
  const subject = { job, document: job.document, state: state.state, base: baseOf(call) };
  return group(
    tags.document,
    selectAttributes(
      call.operation,
      absent,
      mayTouch(call, job, context.service) ? [...open, ...closed] : open,
      subject,
    ),
  );
}

/** Cancel-Document: cancels the whole job, since a job without its document is none (PWG 5100.5 §5.1.2). */
export function cancelDocument(call: Call, context: IppContext): Answer | Promise<Answer> {
  return numberOf(call.operation, "document-number") === only
    ? cancelJob(call, context)
    : say(statuses.notFound, "The job has no such document.");
}

/** Set-Document-Attributes: sets the name, which is the job's; the rest cannot be changed. */
export async function setDocumentAttributes(call: Call, context: IppContext): Promise<Answer> {
  const found = owned(call, context);
  if (!isAddressed(found)) return found;
  const wanted = groupOf(call.message, tags.document)?.attributes ?? [];
  const fixed = wanted.filter(({ name }) => name !== "document-name");
  if (fixed.length > 0) {
    const named = fixed.map(({ name }) => outOfBand(name, tags.notSettable));
    return unsupported(statuses.attributesNotSettable, named, "Only the name of a document can be changed.");
  }
  const title = shorten(clean(textOf(wanted, "document-name") ?? ""), 255);
  if (title === "") return say(statuses.badRequest, "There is no document-name.");
  return tellJob(call, context, await context.service.change(found.view.job.id, { title }, actorOf(call)));
}

/** Get-Documents: lists a job's one document, or none where it has not come yet. */
export function getDocuments(call: Call, context: IppContext): Answer {
  const found = addressed(call, context);
  if (!isAddressed(found)) return found;
  if ((numberOf(call.operation, "limit") ?? only) < 1)
    return say(statuses.badRequest, "The limit is not at least 1.");
  const document = documentGroup(call, context, found, ["document-number"]);
  return document === undefined ? ok() : ok(document);
}

/** Get-Document-Attributes: describes the document with `document-number`, which can only be 1. */
export function getDocumentAttributes(call: Call, context: IppContext): Answer {
  const found = addressed(call, context);
  if (!isAddressed(found)) return found;
  const number = numberOf(call.operation, "document-number");
  if (number === undefined) return say(statuses.badRequest, "There is no document-number.");
  const document = number === only ? documentGroup(call, context, found, ["all"]) : undefined;
  return document === undefined ? say(statuses.notFound, "The job has no such document.") : ok(document);
}
