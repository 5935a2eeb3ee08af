// Finds the operation for a request. Unknown ones are refused before anything else of the request is looked at.
import { isAdministrator } from "../../domain/user.ts";
import { type Answer, isVersion, ok, say } from "./answer.ts";
import { operations, statuses } from "../../ipp-protocol/codes.ts";
import type { Message } from "../../ipp-protocol/message.ts";
import { reprocessJob, resubmitJob } from "./operations/reprint.ts";
import { cancelJob, cancelJobs, cancelMyJobs, holdJob, releaseJob } from "./operations/changes.ts";
import {
  cancelDocument,
  getDocumentAttributes,
  getDocuments,
  setDocumentAttributes,
} from "./operations/documents.ts";
import { needsProof } from "./operations/target-job.ts";
import { getJobAttributes, getJobs } from "./operations/jobs.ts";
import * as operator from "./operations/operators.ts";
import {
  getDefaultPrinter,
  getPrinterAttributes,
  getPrinters,
  identifyPrinter,
} from "./operations/printer.ts";
import { byReference } from "./operations/reference.ts";
import { setJobAttributes } from "./operations/set-job.ts";
import {
  cancelSubscription,
  createJobSubscriptions,
  createPrinterSubscriptions,
  getNotifications,
  getSubscriptionAttributes,
  getSubscriptions,
  renewSubscription,
} from "./operations/subscriptions.ts";
import { closeJob, createJob, printJob, sendDocument, validateJob } from "./operations/submission.ts";
import { type Call, type Connection, type IppContext, isCall, readCall } from "./ipp-context.ts";
import { trustsNamesFrom } from "./caller.ts";

export type Operation = (call: Call, context: IppContext) => Answer | Promise<Answer>;

const table: ReadonlyMap<number, Operation> = new Map<number, Operation>([
  [operations.printJob, printJob],
  [operations.printUri, byReference(printJob)],
  [operations.validateJob, validateJob],
  [operations.createJob, createJob],
  [operations.sendDocument, sendDocument],
  [operations.sendUri, byReference(sendDocument)],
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
  [operations.cupsGetClasses, () => ok()],
]);

/** Operations for administrators, proven by name and password. A personal queue URI is not enough: it is stored on many laptops. */
const operators: ReadonlyMap<number, Operation> = new Map<number, Operation>([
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

/** The challenge is HTTP's: the client must come again with a name and password. */
export const challenge = "challenge";

/** Operations that make a job, or ask whether one could be made: they share one policy about senders. */
const submissions: ReadonlySet<number> = new Set([
  operations.printJob,
  operations.printUri,
  operations.validateJob,
  operations.createJob,
]);
/** Operations that continue a job, under the proof it was made with. */
const additions: ReadonlySet<number> = new Set([
  operations.sendDocument,
  operations.sendUri,
  operations.closeJob,
]);

const mayOperate = ({ connection: { signedIn } }: Call): boolean =>
  signedIn !== undefined && isAdministrator(signedIn);

/** Checks a request and runs its operation. Throws what the service or the document throws. */
export async function operate(
  message: Message,
  connection: Connection,
  document: AsyncIterable<Uint8Array>,
  context: IppContext,
): Promise<Answer | typeof challenge> {
  const operation = table.get(message.code) ?? operators.get(message.code);
  if (operation === undefined && isVersion(message.version))
    return say(statuses.operationNotSupported, "This operation is not there.");
  const call = readCall(message, connection, document, context);
  if (!isCall(call)) return call;
  if (operation === undefined) return say(statuses.operationNotSupported, "This operation is not there.");
  if (mustSignIn(call, context)) return challenge;
  if (operators.has(message.code) && !mayOperate(call)) {
    return connection.secure
      ? say(statuses.notAuthorized, "This is for administrators.")
      : say(statuses.notAuthenticated, "This is for administrators, who sign in over ipps.");
  }
  return operation(call, context);
}

/** Clients send a password only when asked. Where only proof gives a job an owner, and the line is encrypted, they are asked. */
function mustSignIn(
  { message, connection, proven, queue, jobNumber }: Call,
  { service }: IppContext,
): boolean {
  if (connection.secure && operators.has(message.code)) return connection.signedIn === undefined;
  if (!connection.secure || proven !== undefined) return false;
  if (submissions.has(message.code))
    return queue?.leastStrength === "proven" && !trustsNamesFrom(queue, connection.address);
  const job =
    additions.has(message.code) && jobNumber !== undefined ? service.find(jobNumber)?.job : undefined;
  return job !== undefined && needsProof(job);
}
