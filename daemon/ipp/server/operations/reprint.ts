// Reprints a finished job (RFC 8011 §4.3.7, RFC 3998 §4.1, PWG 5100.11 §5.6), if the box is set to keep
// printed documents for a while. The reprint is a new job with its own charge. The original job stays in the
// ledger.
import { isUnowned, pickCarriedFields, printedFileOf } from "#domain/jobs/job.ts";
import { isEnded } from "#domain/jobs/job-phase.ts";
import { booleanOf } from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import { senderOfCall } from "../call-identity.ts";
import { readTicket } from "../job-template-reader.ts";
import { getQueueOffer } from "../queue-capabilities.ts";
import type { Call, IppContext } from "../request-validation.ts";
import { type IppResponse, statusResponse, translated, unsupportedResponse } from "../responses.ts";
import { buildJobResponse, findOwnedJob, isAddressedJob } from "./target-job.ts";

/** Creates a reprint operation. If `asks` is true, the client may request different job options. */
const createReprintOperation =
  ({ asks }: { readonly asks: boolean }) =>
  async (call: Call, context: IppContext): Promise<IppResponse> => {
    if (!context.service.reprints)
      return statusResponse(statuses.operationNotSupported, translated("ipp.job.destroyed"));
    const found = findOwnedJob(call, context);
    if (!isAddressedJob(found)) return found;
    const { view, queue } = found;
    const { job } = view;
    if (!isEnded(view.state))
      return statusResponse(statuses.notPossible, translated("ipp.job.wrong-state", { state: view.state }));
    const sender = queue && senderOfCall(call, queue, context.service);
    // At a shared computer, the caller might be someone other than the user who sent the original job. Such a
    // caller must not get the document as a job of their own.
    if (isUnowned(job) || (sender && sender.user !== job.sender.user))
      return statusResponse(statuses.notAuthorized, translated("ipp.job.not-yours"));
    const document = context.service.printed(job.id, job.document?.pdf);
    if (queue === undefined || sender === undefined || document === undefined || job.document === undefined)
      return statusResponse(statuses.notPossible, translated("ipp.job.destroyed"));
    const before = { ticket: job.ticket, heldByClient: false };
    const requested = readTicket(asks ? call.template : [], getQueueOffer(queue, context.service), before);
    const { ticket, heldByClient, unsupported: ignored } = requested;
    if (ignored.length > 0 && booleanOf(call.operation, "ipp-attribute-fidelity") === true)
      return unsupportedResponse(
        statuses.attributesOrValuesNotSupported,
        ignored,
        translated("ipp.options.refused"),
      );
    // Drop the original job's hold-until time, which has passed.
    const { holdUntil: _, ...carriedOver } = pickCarriedFields(job);
    const submission = {
      queue,
      sender,
      ticket,
      heldByClient,
      title: job.title,
      copyOf: job,
      ...carriedOver,
      ...pickCarriedFields(requested),
    };
    return buildJobResponse(
      call,
      context,
      await context.service.submit(submission, printedFileOf(job.document).format, document),
      ignored,
    );
  };

export const resubmitJob = createReprintOperation({ asks: true });
/** Restart-Job and Reprocess-Job. */
export const reprocessJob = createReprintOperation({ asks: false });
