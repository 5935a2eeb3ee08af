// Set-Job-Attributes (RFC 3380 §4.2): changes how a waiting job is printed. All of the request, or nothing.
import { plainTicket, type Ticket } from "../../../domain/document.ts";
import { isEnded } from "../../../domain/job.ts";
import { type Answer, say, shorten, unsupported } from "../answer.ts";
import { outOfBand, textOf } from "../../../ipp-protocol/build.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import type { JobChange } from "../print-service.ts";
import { type Attribute, tags } from "../../../ipp-protocol/message.ts";
import { offerOf } from "../queue-offer.ts";
import { type Call, clean, type IppContext } from "../ipp-context.ts";
import { actorOf } from "../sender.ts";
import { heldFor, holdOf, readTicket, settable } from "../ticket.ts";
import { isAddressed, owned, tellJob } from "./target-job.ts";

/** Fields of a ticket for each attribute, to delete them. */
const fieldsOf: Readonly<Record<string, readonly (keyof Ticket)[]>> = {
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

/** Without what is deleted: it is as if the client had never asked for it, so the queue's defaults hold. */
function without(ticket: Ticket, deleted: readonly Attribute[], defaults: Ticket): Ticket {
  const fields = new Set<string>(deleted.flatMap(({ name }) => fieldsOf[name] ?? []));
  const kept = Object.entries(ticket).filter(([field]) => !fields.has(field));
  const restored = Object.entries(defaults).filter(([field]) => fields.has(field));
  return { ...plainTicket, ...Object.fromEntries([...kept, ...restored]) };
}

export async function setJobAttributes(call: Call, context: IppContext): Promise<Answer> {
  const found = owned(call, context);
  if (!isAddressed(found)) return found;
  const { view, queue, state } = found;
  if (queue === undefined) return say(statuses.notFound, "The job's queue is gone.");
  if (call.template.length === 0) return say(statuses.badRequest, "There are no job attributes.");
  const fixed = call.template.filter(({ name }) => !settable.includes(name));
  if (fixed.length > 0) {
    const named = fixed.map(({ name }) => outOfBand(name, tags.notSettable));
    return unsupported(
      statuses.attributesNotSettable,
      named,
      "Not all of these can be changed once the job is made.",
    );
  }
  if (isEnded(state.state) || view.state !== "pending-held")
    return say(statuses.notPossible, `The job is ${state.state}.`);
  const deleted = call.template.filter(isDeletion);
  const wanted = call.template.filter((each) => !isDeletion(each) && each.name !== "job-name");
  const offer = offerOf(queue, context.service);
  const before = {
    ticket: without(view.job.ticket, deleted, offer.defaults),
    ...heldFor(deleted.some(({ name }) => name === "job-hold-until") ? "no-hold" : holdOf(view.job)),
  };
  const { ticket, heldByClient, holdUntil, unsupported: impossible } = readTicket(wanted, offer, before);
  if (impossible.length > 0)
    return unsupported(
      statuses.attributesOrValuesNotSupported,
      impossible,
      "This queue cannot do all of it.",
    );
  const title = clean(textOf(call.template, "job-name") ?? "");
  const change: JobChange = {
    ticket,
    heldByClient,
    ...(holdUntil ? { holdUntil } : {}),
    ...(title === "" ? {} : { title: shorten(title, 255) }),
  };
  return tellJob(call, context, await context.service.change(view.job.id, change, actorOf(call)));
}
