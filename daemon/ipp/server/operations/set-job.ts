// Set-Job-Attributes (RFC 3380 §4.2): changes how a waiting job is printed. The request is applied completely
// or not at all.
import { plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { isEnded } from "#domain/jobs/job-phase.ts";
import { textOf } from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { actorOfCall } from "../call-identity.ts";
import { holdKeywordOf, readTicket, settableJobAttributes, toHoldFields } from "../job-template-reader.ts";
import type { JobChange } from "../print-service-interface.ts";
import { getQueueOffer } from "../queue-capabilities.ts";
import { type Call, type IppContext, stripControlCharacters } from "../request-validation.ts";
import {
  type IppResponse,
  notSettableResponse,
  statusResponse,
  translated,
  truncateUtf8,
  unsupportedResponse,
} from "../responses.ts";
import { buildJobResponse, findJobToChange, isAddressedJob } from "./target-job.ts";

/** For each IPP job attribute, the print settings to reset when a client deletes that attribute. */
const ticketFieldsByAttribute: Readonly<Record<string, readonly (keyof Ticket)[]>> = {
  copies: ["copies"],
  sides: ["sides"],
  "print-color-mode": ["color"],
  "number-up": ["numberUp"],
  "page-ranges": ["pageRanges"],
  media: ["media"],
  "media-col": ["media", "tray", "paperType"],
  "print-quality": ["quality"],
  finishings: ["finishing", "finishes"],
  "finishings-col": ["finishing", "finishes"],
  "multiple-document-handling": ["uncollated"],
  "orientation-requested": ["orientation"],
  "output-bin": ["outputBin"],
  "print-scaling": ["scaling"],
};

const isDeletion = ({ values }: Attribute): boolean => values[0]?.tag === tags.deleteAttribute;

/**
 * Returns the job's print settings, with those whose IPP attributes the client deleted reset to the queue's
 * defaults.
 */
function resetDeletedFields(ticket: Ticket, deleted: readonly Attribute[], defaults: Ticket): Ticket {
  const fields = new Set<string>(deleted.flatMap(({ name }) => ticketFieldsByAttribute[name] ?? []));
  const remaining = Object.entries(ticket).filter(([field]) => !fields.has(field));
  const restored = Object.entries(defaults).filter(([field]) => fields.has(field));
  return { ...plainTicket, ...Object.fromEntries([...remaining, ...restored]) };
}

export async function setJobAttributes(call: Call, context: IppContext): Promise<IppResponse> {
  const found = findJobToChange(call, context);
  if (!isAddressedJob(found)) return found;
  const { view, queue, state } = found;
  if (queue === undefined) return statusResponse(statuses.notFound, translated("ipp.queue.unknown"));
  if (call.template.length === 0) return statusResponse(statuses.badRequest, "There are no job attributes.");
  const readOnly = call.template.filter(({ name }) => !settableJobAttributes.includes(name));
  if (readOnly.length > 0) return notSettableResponse(readOnly, translated("ipp.options.fixed"));
  if (isEnded(state.state) || view.state !== "pending-held")
    return statusResponse(statuses.notPossible, translated("ipp.job.wrong-state", { state: state.state }));
  const deleted = call.template.filter(isDeletion);
  const requested = call.template.filter((each) => !isDeletion(each) && each.name !== "job-name");
  const offer = getQueueOffer(queue, context.service);
  const before = {
    ticket: resetDeletedFields(view.job.ticket, deleted, offer.defaults),
    ...toHoldFields(
      deleted.some(({ name }) => name === "job-hold-until") ? "no-hold" : holdKeywordOf(view.job),
    ),
  };
  const { ticket, heldByClient, holdUntil, unsupported: impossible } = readTicket(requested, offer, before);
  if (impossible.length > 0)
    return unsupportedResponse(
      statuses.attributesOrValuesNotSupported,
      impossible,
      translated("ipp.options.refused"),
    );
  const title = stripControlCharacters(textOf(call.template, "job-name") ?? "");
  const change: JobChange = {
    ticket,
    heldByClient,
    ...(holdUntil ? { holdUntil } : {}),
    ...(title === "" ? {} : { title: truncateUtf8(title, 255) }),
  };
  return buildJobResponse(
    call,
    context,
    await context.service.change(view.job.id, change, actorOfCall(call)),
  );
}
