// Says who makes an IPP request: as the sender of a new job, as a caller, and in the log.
import { actorOfUser } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { Job, Sender } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { identifySender } from "#printing/jobs/job-sender.ts";
import {
  type Caller,
  type CallerLookup,
  mayCallerAccessJob,
  mayCallerChangeJob,
} from "./caller-job-access.ts";
import type { PrintService } from "./print-service-interface.ts";
import type { Call, IppContext } from "./request-validation.ts";

/** The sender of the job that a request submits. `payer` is the user whom the client asks to charge. */
export function senderOfCall(
  call: Call,
  queue: Queue,
  service: Pick<PrintService, "query" | "computers">,
  payer?: string,
): Sender {
  const origin = { named: call.named, address: call.connection.address };
  if (!call.proven)
    return identifySender({ ...origin, way: "client", queue, payer, computers: service.computers }, service);
  const way = call.tokenHash === undefined ? "password" : "personal-address";
  const sender = identifySender({ ...origin, way, user: call.proven }, service);
  return { ...sender, ...defined({ tokenHash: call.tokenHash }) };
}

/** The caller of a request: its address, the name it gave, and the authenticated user if any. */
export const callerOf = ({ connection, named, proven, tokenHash }: Call): Caller => ({
  address: connection.address,
  named,
  ...(proven === undefined ? {} : { user: proven.id }),
  ...defined({ tokenHash }),
});

const submittingOperations: readonly number[] = [
  operations.sendDocument,
  operations.sendUri,
  operations.closeJob,
  operations.cancelJob,
];

/** Says whether the caller of a request may follow a job. */
export const mayAccessJob = (call: Call, job: Job, service: CallerLookup): boolean =>
  mayCallerAccessJob(
    { ...callerOf(call), isSubmitting: submittingOperations.includes(call.message.code) },
    job,
    service,
  );

/** Says whether such a caller may also cancel or change it. */
export const mayChangeJob = (call: Call, job: Job, { service, clock }: IppContext): boolean =>
  mayCallerChangeJob(callerOf(call), job, service, clock.now());

/**
 * Says whether a job counts for `my-jobs`: the caller may access it, and it was sent under the caller's name.
 */
export const isCallersJob = (call: Call, job: Job, service: CallerLookup): boolean =>
  mayAccessJob(call, job, service) &&
  (call.proven === undefined ? job.sender.named === call.named : job.sender.user === call.proven.id);

/** The actor to record in the log. An unauthenticated user name is followed by the client's IP address. */
export const actorOfCall = ({ proven, named, connection }: Call): Actor =>
  proven
    ? actorOfUser("user", proven)
    : { kind: "user", name: `${named || "anonymous"} at ${connection.address}` };
