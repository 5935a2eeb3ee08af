// Adapts the state of a waiting job to its client: some block a user's next job until the last one has ended. A client that heard
// `completed` keeps hearing it.
import { isEnded, type JobState } from "../../domain/job.ts";
import type { Queue } from "../../domain/printing.ts";
import { operations, statuses } from "../../ipp-protocol/codes.ts";
import type { JobView } from "./print-service.ts";

interface Habit {
  /** First group: major version, second: minor. */
  readonly agent: RegExp;
  /** Versions from this on leave a held job alone. */
  readonly patientFrom: readonly [number, number];
}

/** Quirks of clients by User-Agent. A client not listed here is told the truth. */
const habits: readonly Habit[] = [
  // CUPS 2.4.2 leaves a job at pending-held and goes on; before 2.4 the backend polls on, and the person's next job waits behind it.
  { agent: /\bCUPS\/(\d{1,3})\.(\d{1,3})/, patientFrom: [2, 4] },
];

function isPatient(userAgent: string): boolean {
  for (const { agent, patientFrom } of habits) {
    const match = agent.exec(userAgent);
    if (match)
      return (
        Number(match[1]) > patientFrom[0] ||
        (Number(match[1]) === patientFrom[0] && Number(match[2]) >= patientFrom[1])
      );
  }
  return true;
}

export interface ClientJobState {
  readonly state: JobState;
  readonly reasons: readonly string[];
}

/** The state as this client hears it. */
export function stateForClient(
  view: JobView,
  queue: Queue | undefined,
  userAgent: string | undefined,
): ClientJobState {
  const asItIs: ClientJobState = {
    state: view.state,
    reasons: view.reasons.length > 0 ? view.reasons : ["none"],
  };
  if (queue === undefined || queue.tell === "held" || (queue.tell === "auto" && isPatient(userAgent ?? "")))
    return asItIs;
  return wasToldCompleted(view, queue)
    ? { state: "completed", reasons: ["job-completed-successfully"] }
    : asItIs;
}

/** The job waits for its owner, not for its client; or it waited before, and the former answer is not taken back. */
function wasToldCompleted({ job, state, reasons }: JobView, queue: Queue): boolean {
  if (isEnded(state) || job.heldByClient || job.holdUntil || reasons.includes("job-incoming")) return false;
  return state === "pending-held" || queue.mode === "pull";
}

const bringing: readonly number[] = [operations.printJob, operations.sendDocument];
const announcing: readonly number[] = [operations.createJob, operations.validateJob];
const ofDocuments: readonly number[] = [
  statuses.requestEntityTooLarge,
  statuses.compressionError,
  statuses.documentFormatError,
  statuses.documentPasswordError,
  statuses.documentUnprintableError,
];

/**
 * The status as this client hears it. At some, a queue of CUPS (2.4.2) retries one job for ever, or stops for all users: a job deleted
 * while its document was on the way would end a whole school's printing. It gets others, at which it sets that job aside and goes on.
 */
export function toldStatus(status: number, operation: number, userAgent = ""): number {
  const isBringing = bringing.includes(operation);
  if (!/\bCUPS\//.test(userAgent) || !(isBringing || announcing.includes(operation))) return status;
  if (
    operation === operations.sendDocument &&
    (status === statuses.notFound || status === statuses.notPossible)
  )
    return statuses.jobCanceled;
  if (status === statuses.internalError)
    return isBringing ? statuses.documentFormatNotSupported : statuses.temporaryError;
  return ofDocuments.includes(status) ? statuses.documentFormatNotSupported : status;
}
