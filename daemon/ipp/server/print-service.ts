// The print service that IPP needs of the box. `daemon/features/jobs/listeners/print-service.ts` implements it over accounting, intake, release and sign-in.
import type { Accounting } from "../../accounting.ts";
import type { DocumentFormat, Ticket } from "../../domain/document.ts";
import type { JobId } from "../../domain/ids.ts";
import type { Job, JobState } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { HoldPeriod } from "../../domain/period.ts";
import type { Queue } from "../../domain/printing.ts";
import type { Refusal } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import type { Submission } from "../../printing/jobs/submission.ts";
import type { PrinterCondition } from "../../printing/printers/printer-monitor.ts";

/** Submission as IPP has it. */
export interface IppSubmission extends Submission {
  /** PIN that must be typed where the job is printed: its SHA-256 in hex. */
  readonly password?: string;
}

export interface PrintService {
  /** Formats the box can look into, count and price. */
  readonly reads: readonly DocumentFormat[];
  query: Accounting["query"];
  execute: Accounting["execute"];
  /** Print-Job. Durable when it resolves. Whatever `document` throws is thrown on, and nothing is left of the job. */
  submit(
    submission: IppSubmission,
    format: string,
    document: AsyncIterable<Uint8Array>,
  ): Promise<Job | Refusal>;
  /** Create-Job. The job's record is on disk when it resolves; its reasons hold `job-incoming` until it is closed. */
  open(submission: IppSubmission): Promise<Job | Refusal>;
  /** Send-Document. */
  receive(
    job: JobId,
    format: string,
    document: AsyncIterable<Uint8Array>,
    last: boolean,
  ): Promise<Job | Refusal>;
  closeJob(job: JobId): Promise<Job | Refusal>;
  /** A document that was refused before it came: its sender is told. */
  notifyRefusal(whose: Pick<Job, "sender" | "title">, refusal: Refusal): void;
  /** Live, fresh (accepted a moment ago) or ended lately. */
  find(number: number): JobView | undefined;
  list(filter: { readonly ended: boolean }): readonly JobView[];
  cancel(job: JobId, by: Actor): Promise<{ done: true } | Refusal>;
  /** While it waits. */
  change(job: JobId, change: JobChange, by: Actor): Promise<Job | Refusal>;
  identify(queue: Queue): void;
  /** Printed documents stay for a while, for their senders to print them again. */
  readonly reprints: boolean;
  printed(job: JobId): AsyncIterable<Uint8Array> | undefined;
  readonly operators: OperatorService;
  /** Calls with everything that changed at this box. The answer ends it. `tell` must not throw and must not wait. */
  follow(tell: (news: ServiceEvent) => void): () => void;
  /** The queue's printers, as they were last heard. */
  conditions(queue: Queue): readonly PrinterCondition[];
  /** Login and password, which came over TLS. */
  signIn(login: string, password: string, address: string): Promise<User | Refusal>;
  userOfToken(token: string): User | undefined;
  /** The only person who has a page of the box open at this address. */
  present(address: string): User | undefined;
}

/** Fields of a queue that an administrator changes while it is in use. */
export type QueueChange = Partial<Pick<Queue, "closed" | "pausedSince" | "location" | "notice">>;

/** Operations of administrators. */
export interface OperatorService {
  change(queue: Queue, change: QueueChange, by: Actor): Promise<Queue | Refusal>;
  /** Asks its printers anew what they can do. */
  refreshCapabilities(queue: Queue): void;
  /** Stops reporting the queue's jobs that have ended. */
  forget(queue: Queue): void;
  /** A job that waits for its printer has it next, or right after another one. False: it does not wait for one. */
  next(job: JobId, after?: JobId): boolean;
  /** Takes a job back from its printer, where nothing of it came out yet, and holds it. */
  suspend(job: JobId, by: Actor): Promise<Job | Refusal>;
  resume(job: JobId, by: Actor): Promise<Job | Refusal>;
}

/** `number`: of a job of this box, which is now as `find` says. */
export type ServiceEvent =
  | { readonly kind: "job"; readonly number: number }
  | { readonly kind: "printers" }
  | { readonly kind: "queues" };

export interface JobChange {
  readonly heldByClient?: boolean;
  /** Period until which the job is held. It comes with `heldByClient`; absent there: the job may print at any time. */
  readonly holdUntil?: HoldPeriod;
  readonly ticket?: Ticket;
  readonly title?: string;
}

export interface JobView {
  readonly job: Job;
  readonly state: JobState;
  readonly reasons: readonly string[];
  /** ms since 1970. */
  readonly endedAt?: number;
  /** Sides out so far, or in the end. */
  readonly impressions?: number;
}
