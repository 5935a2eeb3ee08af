// Administrators' operations on a queue and its jobs (RFC 8011 §4.2.7–9, RFC 3380, RFC 3998). Pausing or
// closing a queue applies at every box and survives restarts.
import { actorOfUser } from "#domain/access/actor.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { isRefusal } from "#domain/refusal.ts";
import { group, numberOf, outOfBand, textOf } from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import type { JobView, QueueChange } from "../print-service-interface.ts";
import { type Call, type IppContext, stripControlCharacters } from "../request-validation.ts";
import {
  type IppResponse,
  noQueueResponse,
  notSettableResponse,
  okResponse,
  refusalResponse,
  statusResponse,
  truncateUtf8,
} from "../responses.ts";
import { queueFieldByAttribute, settablePrinterAttributes } from "../settable-attributes.ts";
import { cancelJobs } from "./cancel-hold-release.ts";
import { buildJobResponse, findAddressedJob, isAddressedJob } from "./target-job.ts";

type Handler = (call: Call, context: IppContext) => IppResponse | Promise<IppResponse>;
type QueueHandler = (queue: Queue, call: Call, context: IppContext) => IppResponse | Promise<IppResponse>;

const operatorOf = ({ proven }: Call): Actor =>
  proven ? actorOfUser("operator", proven) : { kind: "operator", name: "" };

const withQueue =
  (handler: QueueHandler): Handler =>
  (call, context) =>
    call.queue === undefined ? noQueueResponse : handler(call.queue, call, context);

const createQueueChangeHandler = (change: (now: number) => QueueChange): Handler =>
  withQueue(async (queue, call, context) => {
    const changed = await context.service.operators.change(
      queue,
      change(context.clock.now()),
      operatorOf(call),
    );
    return isRefusal(changed) ? refusalResponse(changed, context.currency) : okResponse();
  });

/** Pause-Printer: pauses the queue. A job already sent to a printer is not stopped. */
export const pausePrinter = createQueueChangeHandler(() => ({ pausedSince: 0 }));
export const resumePrinter = createQueueChangeHandler(() => ({ pausedSince: false }));
export const holdNewJobs = createQueueChangeHandler((now) => ({ pausedSince: now }));
export const enablePrinter = createQueueChangeHandler(() => ({ closed: false }));
export const disablePrinter = createQueueChangeHandler(() => ({ closed: true }));
export const shutdownPrinter = createQueueChangeHandler(() => ({ closed: true, pausedSince: 0 }));
export const startupPrinter = createQueueChangeHandler(() => ({ closed: false, pausedSince: false }));

/**
 * Restart-Printer: fetches the capabilities of the queue's printers again, then opens and resumes the queue.
 */
export const restartPrinter: Handler = async (call, context) => {
  if (call.queue) context.service.operators.refreshCapabilities(call.queue);
  return startupPrinter(call, context);
};

/**
 * Purge-Jobs: cancels all jobs of a queue, and removes its ended jobs from IPP job listings. The jobs remain
 * in the ledger.
 */
export const purgeJobs: Handler = async (call, context) => {
  const answer = await cancelJobs(call, context);
  if (call.queue) context.service.operators.forget(call.queue);
  return answer;
};

const maxValueBytes = 127;

export const setPrinterAttributes = withQueue(async (queue, call, context) => {
  const requested = call.message.groups.find(({ tag }) => tag === tags.printer)?.attributes ?? [];
  const readOnly = requested.filter(({ name }) => !settablePrinterAttributes.includes(name));
  if (readOnly.length > 0) return notSettableResponse(readOnly, "The rest of a queue is set in the console.");
  if (requested.length === 0) return statusResponse(statuses.badRequest, "There are no printer attributes.");
  const change = Object.fromEntries(
    requested.map(({ name }) => [
      queueFieldByAttribute[name],
      truncateUtf8(stripControlCharacters(textOf(requested, name) ?? ""), maxValueBytes),
    ]),
  );
  return createQueueChangeHandler(() => change)({ ...call, queue }, context);
});

/**
 * Get-Printer-Supported-Values: every settable attribute takes free text, which is reported as `admin-define`
 * (RFC 3380 §4.3).
 */
export const getPrinterSupportedValues = withQueue(() =>
  okResponse(
    group(
      tags.printer,
      settablePrinterAttributes.map((name) => outOfBand(name, tags.adminDefine)),
    ),
  ),
);

const findCurrentJob = (queue: Queue, { service }: IppContext): JobView | undefined =>
  service.list({ ended: false }).find(({ job, state }) => job.queue === queue.name && state === "processing");

const idleResponse = statusResponse(statuses.notPossible, "No job of this queue is being printed.");

export const cancelCurrentJob = withQueue(async (queue, call, context) => {
  const current = findCurrentJob(queue, context);
  if (!current) return idleResponse;
  const result = await context.service.cancel(current.job.id, operatorOf(call));
  return isRefusal(result) ? refusalResponse(result, context.currency) : okResponse();
});

export const suspendCurrentJob = withQueue(async (queue, call, context) => {
  const current = findCurrentJob(queue, context);
  return current
    ? buildJobResponse(
        call,
        context,
        await context.service.operators.suspend(current.job.id, operatorOf(call)),
      )
    : idleResponse;
});

export const resumeJob: Handler = async (call, context) => {
  const found = findAddressedJob(call, context);
  if (!isAddressedJob(found)) return found;
  if (!found.view.job.heldByClient) return statusResponse(statuses.notPossible, "The job is not suspended.");
  return buildJobResponse(
    call,
    context,
    await context.service.operators.resume(found.view.job.id, operatorOf(call)),
  );
};

/** Promote-Job, or Schedule-Job-After with its `predecessor-job-id`. */
export const promoteJob: Handler = (call, context) => {
  const found = findAddressedJob(call, context);
  if (!isAddressedJob(found)) return found;
  const number = numberOf(call.operation, "predecessor-job-id");
  const predecessor = number === undefined ? undefined : context.service.find(number);
  if (number !== undefined && predecessor === undefined)
    return statusResponse(statuses.notFound, "There is no such job to come after.");
  return context.service.operators.next(found.view.job.id, predecessor?.job.id)
    ? okResponse()
    : statusResponse(
        statuses.notPossible,
        "The job does not wait for a busy printer, or not for the same one.",
      );
};
