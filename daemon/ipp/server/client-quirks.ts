// Adapts job states and IPP statuses to clients' quirks. Some clients do not send a user's next job until the
// previous one has ended. Such clients are told that a held job is `completed`, and keep getting that state
// for the job afterwards.
import { isEnded, phaseOf } from "#domain/jobs/job-phase.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import type { JobView } from "./print-service-interface.ts";

interface ClientQuirk {
  /** Matches the User-Agent. Group 1 captures the major version, group 2 the minor. */
  readonly agent: RegExp;
  /**
   * The first version of this print client that does not wait for a held job (one that awaits release at the
   * printer) to finish.
   */
  readonly patientFrom: readonly [number, number];
}

/** Known quirks by User-Agent. Any other client is sent the real job state. */
const clientQuirks: readonly ClientQuirk[] = [
  // CUPS 2.4.2 moves on when a job is pending-held. Before 2.4 the backend keeps polling, which blocks the
  // user's next job.
  { agent: /\bCUPS\/(\d{1,3})\.(\d{1,3})/, patientFrom: [2, 4] },
];

function toleratesHeldJobs(userAgent: string): boolean {
  for (const { agent, patientFrom } of clientQuirks) {
    const match = agent.exec(userAgent);
    if (match)
      return (
        Number(match[1]) > patientFrom[0] ||
        (Number(match[1]) === patientFrom[0] && Number(match[2]) >= patientFrom[1])
      );
  }
  return true;
}

export type ClientJobState = Pick<JobView, "state" | "reasons">;

/** Returns the job state to report to this client. */
export function stateForClient(
  view: JobView,
  queue: Queue | undefined,
  userAgent: string | undefined,
): ClientJobState {
  const actualState: ClientJobState = {
    state: view.state,
    reasons: view.reasons.length > 0 ? view.reasons : ["none"],
  };
  if (
    queue === undefined ||
    queue.tell === "held" ||
    (queue.tell === "auto" && toleratesHeldJobs(userAgent ?? ""))
  )
    return actualState;
  return isReportedAsCompleted(view, queue)
    ? { state: "completed", reasons: ["job-completed-successfully"] }
    : actualState;
}

/**
 * Says whether to tell a client that an unfinished job is `completed`, so that the client sends its next job.
 * This applies while the job waits for its owner to release it, but not while the client itself has put it on
 * hold. It still applies after the owner has released the job, because a job reported as `completed` must
 * stay so.
 */
function isReportedAsCompleted({ job, state }: JobView, queue: Queue): boolean {
  if (isEnded(state) || job.heldByClient || job.holdUntil || phaseOf(job) === "incoming") return false;
  return state === "pending-held" || queue.mode === "pull";
}

const uploadOperations: readonly number[] = [operations.printJob, operations.sendDocument];
const preUploadOperations: readonly number[] = [operations.createJob, operations.validateJob];
const documentErrorStatuses: readonly number[] = [
  statuses.requestEntityTooLarge,
  statuses.compressionError,
  statuses.documentFormatError,
  statuses.documentPasswordError,
  statuses.documentUnprintableError,
];

/**
 * Returns the IPP status to send to this client. Some statuses make a CUPS queue (2.4.2) retry one job
 * forever or stop for all users. A job deleted during its upload could then halt a whole school's printing.
 * So CUPS gets substitute statuses, which make it skip the job and continue.
 */
export function statusForClient(status: number, operation: number, userAgent = ""): number {
  const isUpload = uploadOperations.includes(operation);
  if (!/\bCUPS\//.test(userAgent) || !(isUpload || preUploadOperations.includes(operation))) return status;
  if (
    operation === operations.sendDocument &&
    (status === statuses.notFound || status === statuses.notPossible)
  )
    return statuses.jobCanceled;
  if (status === statuses.internalError)
    return isUpload ? statuses.documentFormatNotSupported : statuses.temporaryError;
  return documentErrorStatuses.includes(status) ? statuses.documentFormatNotSupported : status;
}
