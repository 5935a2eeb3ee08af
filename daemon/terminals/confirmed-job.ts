// A job that a user has confirmed at a terminal, with what they saw and answered.

import type { JobId, PrinterName, UserId } from "#domain/ids.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { JobFieldValues } from "#domain/jobs/job-field.ts";
import type { Money } from "#domain/money/money.ts";

/** One job to release, with the printer, options and price that were confirmed for it. */
export interface ConfirmedJob {
  readonly job: JobId;
  readonly title: string;
  /** Set if the document is somebody else's. */
  readonly owner?: UserId;
  readonly printer: PrinterName;
  readonly ticket: Ticket;
  /** The price that the user saw and accepted; absent for an automatic release, which shows none. */
  readonly shown?: Money;
  /** What the print rules change in the job, as the user saw it together with the price. */
  readonly effect?: string;
  readonly impressions: number;
  /** The user's answer to a question about this document. */
  readonly jobAnswer?: JobAnswer;
  /** The more expensive printer that the user was about to use before switching. */
  readonly instead?: PrinterName;
}

/** An answer about a document: agreement to a rule's question, its activity, or its custom fields. */
export interface JobAnswer {
  readonly agreed?: true;
  readonly activity?: string;
  readonly fields?: JobFieldValues;
}

/** How far a job had come when it was stopped to be finished at another printer. */
export interface StoppedJob {
  readonly printer: PrinterName;
  readonly expected: number;
  readonly impressions: number;
  readonly charged: Money;
}

/** A job, and who has confirmed it. */
export interface Confirmation {
  readonly job: JobId;
  readonly user: UserId;
}
