// A job that a user has confirmed at a terminal, with what they saw and answered.

import type { PrinterName } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Money } from "#domain/money/money.ts";
import type { ReleaseRequest } from "#printing/jobs/release.ts";

/** One job to release, with the printer, options and price that were confirmed for it. */
export interface ConfirmedJob
  extends Pick<ReleaseRequest, "job" | "printer" | "ticket" | "effect" | "instead"> {
  readonly title: string;
  /** The price that the user saw and accepted; absent for an automatic release, which shows none. */
  readonly shown?: Money;
  readonly impressions: number;
  /** The user's answer to a question about this document. */
  readonly jobAnswer?: JobAnswer;
}

/** An answer about a document: agreement to a rule's question, its activity, or its custom fields. */
export type JobAnswer = Pick<Job, "agreed" | "activity" | "fields">;

/** How far a job had come when it was stopped to be finished at another printer. */
export interface StoppedJob {
  readonly printer: PrinterName;
  readonly expected: number;
  readonly impressions: number;
  readonly charged: Money;
}
