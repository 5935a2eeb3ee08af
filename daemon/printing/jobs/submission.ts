// What a client submits, and the job that is made of it.
import type { Ticket } from "../../domain/document.ts";
import type { BoxId, JobId } from "../../domain/ids.ts";
import { alongWith, type Job, type JobSource, type Sender } from "../../domain/job.ts";
import type { HoldPeriod } from "../../domain/period.ts";
import type { Queue } from "../../domain/printing.ts";

/** A client's request to print, before any bytes. */
export interface Submission {
  readonly queue: Queue;
  readonly sender: Sender;
  readonly title: string;
  readonly ticket: Ticket;
  readonly heldByClient: boolean;
  readonly activity?: string;
  /** Hashed already. */
  readonly pin?: string;
  readonly coverSheet?: true;
  /** The job that the client's first document became. */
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

/** A job as it enters the spool. `incoming`: its document comes in a request of its own (RFC 8011 §5.3.8). */
export const jobOf = (
  { queue, sender, title, ticket, heldByClient, ...more }: Submission,
  made: NewJob,
  incoming: boolean,
): Job => ({
  id: made.id,
  number: made.number,
  queue: queue.name,
  title,
  sender,
  state: "pending-held",
  reasons: incoming ? ["job-incoming"] : [],
  ticket,
  spoolBox: made.box,
  attempt: 0,
  resolved: [],
  createdAt: made.at,
  heldByClient,
  ...alongWith(more),
  ...(more.partOf ? { partOf: more.partOf } : {}),
});
