// Dispatches an IPP request to its operation. Unknown operations are refused before the rest of the request
// is validated.
import { networkAllows } from "#domain/access/place-networks.ts";
import { isAdministrator } from "#domain/people/user.ts";
import { numberOf } from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import type { Message } from "#ipp-protocol/message.ts";
import { trustsNamesFrom } from "#printing/jobs/job-sender.ts";
import {
  cancelJob,
  cancelJobs,
  cancelMyJobs,
  holdJob,
  releaseJob,
} from "./operations/cancel-hold-release.ts";
import {
  cancelDocument,
  getDocumentAttributes,
  getDocuments,
  setDocumentAttributes,
} from "./operations/documents.ts";
import { getJobAttributes, getJobs } from "./operations/get-jobs.ts";
import * as operator from "./operations/operators.ts";
import { withDocumentUri } from "./operations/print-uri.ts";
import {
  getDefaultPrinter,
  getPrinterAttributes,
  getPrinters,
  identifyPrinter,
} from "./operations/printer.ts";
import { reprocessJob, resubmitJob } from "./operations/reprint.ts";
import { setJobAttributes } from "./operations/set-job.ts";
import { closeJob, createJob, printJob, sendDocument, validateJob } from "./operations/submission.ts";
import {
  cancelSubscription,
  createJobSubscriptions,
  createPrinterSubscriptions,
  getNotifications,
  getSubscriptionAttributes,
  getSubscriptions,
  renewSubscription,
} from "./operations/subscriptions.ts";
import { outsideOperations } from "./outside-access.ts";
import { watchOperation } from "./refused-operations.ts";
import { type Call, type Connection, type IppContext, isCall, parseCall } from "./request-validation.ts";
import { type IppResponse, isSupportedVersion, okResponse, statusResponse, translated } from "./responses.ts";

export type Operation = (call: Call, context: IppContext) => IppResponse | Promise<IppResponse>;

const userOperations: ReadonlyMap<number, Operation> = new Map<number, Operation>([
  [operations.printJob, printJob],
  [operations.printUri, withDocumentUri(printJob)],
  [operations.validateJob, validateJob],
  [operations.createJob, createJob],
  [operations.sendDocument, sendDocument],
  [operations.sendUri, withDocumentUri(sendDocument)],
  [operations.closeJob, closeJob],
  [operations.cancelJob, cancelJob],
  [operations.cancelMyJobs, cancelMyJobs],
  [operations.setJobAttributes, setJobAttributes],
  [operations.restartJob, reprocessJob],
  [operations.reprocessJob, reprocessJob],
  [operations.resubmitJob, resubmitJob],
  [operations.cancelDocument, cancelDocument],
  [operations.setDocumentAttributes, setDocumentAttributes],
  [operations.getDocuments, getDocuments],
  [operations.getDocumentAttributes, getDocumentAttributes],
  [operations.getJobAttributes, getJobAttributes],
  [operations.getJobs, getJobs],
  [operations.getPrinterAttributes, getPrinterAttributes],
  [operations.createPrinterSubscriptions, createPrinterSubscriptions],
  [operations.createJobSubscriptions, createJobSubscriptions],
  [operations.getSubscriptions, getSubscriptions],
  [operations.getSubscriptionAttributes, getSubscriptionAttributes],
  [operations.renewSubscription, renewSubscription],
  [operations.cancelSubscription, cancelSubscription],
  [operations.getNotifications, getNotifications],
  [operations.holdJob, holdJob],
  [operations.releaseJob, releaseJob],
  [operations.identifyPrinter, identifyPrinter],
  [operations.cupsGetDefault, getDefaultPrinter],
  [operations.cupsGetPrinters, getPrinters],
  [operations.cupsGetClasses, () => okResponse()],
]);

/**
 * Operations that require an administrator signed in with name and password. A personal queue URI, whose
 * token identifies a user, is not enough, because such a URI is stored on many laptops.
 */
const adminOperations: ReadonlyMap<number, Operation> = new Map<number, Operation>([
  [operations.pausePrinter, operator.pausePrinter],
  [operations.pausePrinterAfterCurrentJob, operator.pausePrinter],
  [operations.resumePrinter, operator.resumePrinter],
  [operations.holdNewJobs, operator.holdNewJobs],
  [operations.releaseHeldNewJobs, operator.resumePrinter],
  [operations.enablePrinter, operator.enablePrinter],
  [operations.disablePrinter, operator.disablePrinter],
  [operations.restartPrinter, operator.restartPrinter],
  [operations.shutdownPrinter, operator.shutdownPrinter],
  [operations.startupPrinter, operator.startupPrinter],
  [operations.setPrinterAttributes, operator.setPrinterAttributes],
  [operations.getPrinterSupportedValues, operator.getPrinterSupportedValues],
  [operations.cancelJobs, cancelJobs],
  [operations.purgeJobs, operator.purgeJobs],
  [operations.cancelCurrentJob, operator.cancelCurrentJob],
  [operations.suspendCurrentJob, operator.suspendCurrentJob],
  [operations.resumeJob, operator.resumeJob],
  [operations.promoteJob, operator.promoteJob],
  [operations.scheduleJobAfter, operator.promoteJob],
]);

/**
 * Returned instead of an IPP response when the server must send an HTTP challenge for a name and password.
 */
export const authChallenge = "challenge";

/** Operations that create or validate a job. They share one policy on authenticating the sender. */
const submitOperations: ReadonlySet<number> = new Set([
  operations.printJob,
  operations.printUri,
  operations.validateJob,
  operations.createJob,
]);
/** Operations that tell any caller a job's number and state, so that a client can follow its job to the end. */
const followOperations: ReadonlySet<number> = new Set([
  operations.getJobAttributes,
  operations.getDocuments,
  operations.getDocumentAttributes,
]);

const mayOperate = ({ connection: { signedIn, address } }: Call, { service }: IppContext): boolean =>
  signedIn !== undefined &&
  isAdministrator(signedIn) &&
  networkAllows(service.query({ name: "client-network", address }), "console");

/**
 * Validates a request and runs its operation. Errors from the service or from reading the document propagate.
 */
export async function runOperation(
  message: Message,
  connection: Connection,
  document: AsyncIterable<Uint8Array>,
  context: IppContext,
): Promise<IppResponse | typeof authChallenge> {
  const isOffered = connection.outside === undefined || outsideOperations.includes(message.code);
  const operation = isOffered
    ? (userOperations.get(message.code) ?? adminOperations.get(message.code))
    : undefined;
  if (operation === undefined && isSupportedVersion(message.version))
    return statusResponse(statuses.operationNotSupported, "This operation is not there.");
  const call = parseCall(message, connection, document, context);
  if (!isCall(call)) return call;
  if (operation === undefined)
    return statusResponse(statuses.operationNotSupported, "This operation is not there.");
  if (mustSignIn(call, context)) return authChallenge;
  return watchOperation(call, context, async () => {
    if (!adminOperations.has(message.code) || mayOperate(call, context)) return operation(call, context);
    const status = connection.secure ? statuses.notAuthorized : statuses.notAuthenticated;
    return statusResponse(status, translated("ipp.administrators"));
  });
}

/**
 * Says whether to send an HTTP challenge that asks the client for a password. Clients send a password only
 * when challenged. The box challenges only over TLS, and only for administrator operations and for jobs that
 * need an authenticated owner.
 */
function mustSignIn(
  { message, operation, connection, proven, queue, jobNumber }: Call,
  { service }: IppContext,
): boolean {
  if (connection.secure && adminOperations.has(message.code)) return connection.signedIn === undefined;
  if (!connection.secure || proven !== undefined || followOperations.has(message.code)) return false;
  if (submitOperations.has(message.code) || message.code === operations.cancelMyJobs)
    return queue?.leastStrength === "proven" && !trustsNamesFrom(queue, connection.address, service);
  const subscribedJob =
    message.code === operations.createJobSubscriptions ? numberOf(operation, "notify-job-id") : undefined;
  const number = subscribedJob ?? jobNumber;
  return number !== undefined && service.find(number)?.job.sender.strength === "proven";
}
