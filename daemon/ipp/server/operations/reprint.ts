// Prints a printed job again (RFC 8011 §4.3.7, RFC 3998 §4.1, PWG 5100.11 §5.6), where the box keeps printed documents for a while. It is a
// new job, with a price of its own: the first one is in the ledger.
import { alongWith, isEnded } from "../../../domain/job.ts";
import { type Answer, say, unsupported } from "../answer.ts";
import { booleanOf } from "../../../ipp-protocol/build.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import { offerOf } from "../queue-offer.ts";
import type { Call, IppContext } from "../ipp-context.ts";
import { senderOf } from "../sender.ts";
import { readTicket } from "../ticket.ts";
import { isAddressed, owned, tellJob } from "./target-job.ts";

/** `asks`: the client may want it otherwise than it was. */
const again =
  ({ asks }: { readonly asks: boolean }) =>
  async (call: Call, context: IppContext): Promise<Answer> => {
    if (!context.service.reprints)
      return say(statuses.operationNotSupported, "Documents are destroyed here once they are printed.");
    const found = owned(call, context);
    if (!isAddressed(found)) return found;
    const { view, queue } = found;
    const { job } = view;
    if (!isEnded(view.state)) return say(statuses.notPossible, "The job has not ended yet.");
    const sender = queue && senderOf(call, queue, context.service);
    // At a shared computer the caller may be another user, who would get the document as their own.
    if (sender && sender.user !== job.sender.user)
      return say(statuses.notAuthorized, "This job is somebody else's.");
    const document = context.service.printed(job.id);
    if (queue === undefined || sender === undefined || document === undefined || job.document === undefined)
      return say(statuses.notPossible, "The document is gone: it was destroyed after it was printed.");
    const before = { ticket: job.ticket, heldByClient: false };
    const wanted = readTicket(asks ? call.template : [], offerOf(queue, context.service), before);
    const { ticket, heldByClient, unsupported: ignored } = wanted;
    if (ignored.length > 0 && booleanOf(call.operation, "ipp-attribute-fidelity") === true)
      return unsupported(statuses.attributesOrValuesNotSupported, ignored, "This queue cannot do all of it.");
    // A time that was asked for the first one is over.
    const { holdUntil: _, ...along } = alongWith(job);
    const submission = {
      queue,
      sender,
      ticket,
      heldByClient,
      title: job.title,
      ...along,
      ...alongWith(wanted),
    };
    return tellJob(
      call,
      context,
      await context.service.submit(submission, job.document.format, document),
      ignored,
    );
  };

export const resubmitJob = again({ asks: true });
/** Restart-Job and Reprocess-Job. */
export const reprocessJob = again({ asks: false });
