// Types for a client's submission, and the job that is created from it.
import { defined } from "#domain/defined.ts";
import type { BoxId, JobId } from "#domain/ids.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { HoldPeriod } from "#domain/jobs/hold-until.ts";
import { type Job, type JobSource, pickCarriedFields, type Sender } from "#domain/jobs/job.ts";
import type { Queue } from "#domain/printers/printing.ts";

/** A client's request to print, without the document. */
export interface Submission {
  readonly queue: Queue;
  readonly sender: Sender;
  readonly title: string;
  readonly ticket: Ticket;
  readonly heldByClient: boolean;
  readonly activity?: string;
  /** The job's PIN, already hashed. */
  readonly pin?: string;
  readonly coverSheet?: true;
  /** The printed job that this one repeats. */
  readonly repeats?: Pick<Job, "coverMarking">;
  /** The job whose printed file is submitted. If that is a converted PDF, it is not inspected again. */
  readonly copyOf?: Pick<Job, "id" | "document">;
  /** For the second or a later document of a client's job: the job created from the first document. */
  readonly partOf?: JobId;
  readonly holdUntil?: HoldPeriod;
  readonly source?: JobSource;
  readonly userAgent?: string;
}

interface NewJob {
  readonly id: JobId;
  readonly number: number;
  readonly box: BoxId;
  /** ms since 1970. */
  readonly at: number;
}

/**
 * Builds a job's initial record. `incoming` means that its document follows in a separate request (RFC 8011
 * §5.3.8).
 */
export const buildJob = (
  { queue, sender, title, ticket, heldByClient, ...rest }: Submission,
  identity: NewJob,
  incoming: boolean,
): Job => ({
  id: identity.id,
  number: identity.number,
  queue: queue.name,
  title,
  sender,
  state: "pending-held",
  reasons: incoming ? ["job-incoming"] : [],
  ticket,
  spoolBox: identity.box,
  attempt: 0,
  resolved: [],
  createdAt: identity.at,
  heldByClient,
  ...pickCarriedFields(rest),
  ...(rest.repeats ? { isReprint: true, ...defined({ coverMarking: rest.repeats.coverMarking }) } : {}),
  ...(rest.partOf ? { partOf: rest.partOf } : {}),
});
