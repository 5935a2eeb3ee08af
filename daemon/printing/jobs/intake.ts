// Takes jobs: bytes stream to the spool, and once they are durable there is a held job. Money and printers are unknown here.
//
// A job accepted here is *fresh* until its replicated record is committed (`settled`): clients already see it, and a restart finds it in
// the spool (`recover`).
import type { DocumentFormat } from "../../domain/document.ts";
import type { BoxId, JobId } from "../../domain/ids.ts";
import {
  fillsFor,
  firstDocumentOf,
  type Job,
  type JobDocument,
  type Sender,
  waitingReasons,
} from "../../domain/job.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import { Fault } from "../../runtime/faults.ts";
import type { Log } from "../../runtime/log.ts";
import { type Random, uuidv7 } from "../../runtime/random.ts";
import type { SentDocuments } from "../documents/banner-pages.ts";
import { type DocumentStream, peek, pour } from "../documents/document-stream.ts";
import { FreshJobs } from "./fresh-jobs.ts";
import { SlotLimiter } from "./slot-limiter.ts";
import type { Spool, SpoolFile } from "../spool/spool.ts";
import { jobOf, type Submission } from "./submission.ts";

/** Limits for all and for each sender (`fillsFor`): a connection that one client holds open is missing to others. */
interface IntakeLimits {
  /** An open job whose client is silent for so long is closed, with its document, or vanishes, without one (RFC 8011 §5.4.31). */
  readonly openJobMs: number;
  /** Each holds a file and a timer; a client needs one at a time, a print server one for each of its clients. */
  readonly mostOpenJobs: number;
  readonly mostOpenJobsEach: number;
  /** Each holds up to 0.6 MB of memory. */
  readonly mostIncoming: number;
  readonly mostIncomingEach: number;
}

const defaultLimits: IntakeLimits = {
  openJobMs: 240_000,
  mostOpenJobs: 1000,
  mostOpenJobsEach: 100,
  mostIncoming: 128,
  mostIncomingEach: 32,
};

export interface IntakeParts {
  readonly spool: Pick<Spool, "nextNumber" | "create" | "createDurable" | "header" | "ids" | "destroy">;
  readonly clock: Clock;
  readonly random: Random;
  readonly box: BoxId;
  readonly log: Log;
  readonly limits?: Partial<IntakeLimits>;
  /** Called with each job once its bytes are durable, or were found so at a start. Must not throw and must not wait. */
  readonly accepted: (job: Job, why: "sent" | "found") => void;
}

/** A commit takes milliseconds; a client that cancels waits no longer than for a store that elects a new leader. */
const settleWaitMs = 5_000;

/**
 * Fate of a job: unsure: no box that knows can be asked now, and the file is left alone; live: in the state; ended: a row in the outbox or
 * the ledger says so; unknown: its acceptance never reached the state.
 */
export type LeftoverState = "live" | "ended" | "unknown" | "unsure";

export interface RecoveryResult {
  readonly accepted: number;
  readonly reopened: number;
  readonly removed: number;
}

/** A job whose document is durable, before it is accepted. */
type TakenJob = Job & { readonly document: JobDocument };

/** The one document of a request, or a function that finds several in it. It is called once the request has its place among the uploads. */
export type RequestDocuments = DocumentStream | (() => Promise<SentDocuments>);

/** Jobs of several documents that are remembered for a cancellation; the oldest are forgotten first. */
const maxRememberedJobs = 2_000;

interface OpenJob {
  job: Job;
  readonly file: SpoolFile;
  document?: JobDocument;
  /** Its further documents, which are accepted after it. */
  readonly further: TakenJob[];
  /** A Send-Document is under way. */
  receiving: boolean;
  stopTimer: () => void;
}

/** Creates the {@link Intake}. */
export const createIntake = (parts: IntakeParts): Intake => new Intake(parts);

/** Accepts jobs in one request or in several, within limits on open jobs and uploads for each client and in all. */
export class Intake {
  readonly #parts: IntakeParts;
  readonly #limits: IntakeLimits;
  readonly #fresh = new FreshJobs();
  readonly #open = new Map<JobId, OpenJob>();
  readonly #furtherDocuments = new Map<JobId, readonly JobId[]>();
  readonly #openPlaces: SlotLimiter;
  readonly #incoming: SlotLimiter;

  constructor(parts: IntakeParts) {
    this.#parts = parts;
    const limits = { ...defaultLimits, ...parts.limits };
    this.#limits = limits;
    this.#openPlaces = new SlotLimiter(limits.mostOpenJobsEach, limits.mostOpenJobs);
    this.#incoming = new SlotLimiter(limits.mostIncomingEach, limits.mostIncoming);
  }

  /** Print-Job. `announced`: the document's size, where the client said it; refused early when there is no room for it. */
  submit(
    submission: Submission,
    format: DocumentFormat,
    incoming: RequestDocuments,
    announced?: number,
  ): Promise<Job | Refusal> {
    if (submission.queue.closed) return Promise.resolve(closed(submission));
    return this.#counted(submission.sender, async () => {
      const { first, further, cover } =
        typeof incoming === "function" ? await incoming() : { first: incoming };
      const job = { ...(await this.#newJob(submission, false)), ...cover };
      const file = await this.#parts.spool.create(job, announced);
      if (isRefusal(file)) return file;
      const document = await take(file, format, first);
      if (isRefusal(document)) return document;
      // Retention removes files that belong to no job, and the further documents may take long.
      if (further) this.#fresh.set(job);
      let others: readonly TakenJob[] | Refusal | undefined;
      try {
        others = further ? await this.#takeFurther(job, format, further) : [];
      } finally {
        if (!others || isRefusal(others)) await this.#discard([job]);
      }
      if (isRefusal(others)) return others;
      const accepted = this.#acceptInTurn({ ...job, document });
      for (const other of others) this.#acceptInTurn(other);
      return accepted;
    });
  }

  /** Create-Job. */
  async open(submission: Submission): Promise<Job | Refusal> {
    if (submission.queue.closed) return closed(submission);
    const filler = fillsFor(submission.sender);
    if (this.#openPlaces.reachedLimit(filler))
      throw new Fault("overloaded", "too many open jobs", { retry: "later" });
    this.#openPlaces.take(filler);
    try {
      const job = await this.#newJob(submission, true);
      const file = await this.#parts.spool.createDurable(job);
      return isRefusal(file) ? file : this.#awaitDocument(job, file);
    } finally {
      // Counted by itself from here on, if it is open.
      this.#openPlaces.release(filler);
    }
  }

  /** Send-Document. One document a job; without bytes it only closes. Answers the job as it is now. */
  async receive(
    id: JobId,
    format: DocumentFormat,
    incoming: RequestDocuments,
    last: boolean,
  ): Promise<Job | Refusal> {
    const job = this.#open.get(id)?.job;
    if (!job) return this.#notOpen(id);
    return this.#counted(job.sender, () =>
      this.#exclusively(id, (open) => this.#receive(open, format, incoming, last)),
    );
  }

  /** Close-Job. */
  closeJob(id: JobId): Promise<Job | Refusal> {
    return this.#exclusively(id, (open) => this.#closeOrRefuse(open));
  }

  /** Cancel-Job of a job which is still open. */
  async abandon(id: JobId): Promise<Job | Refusal> {
    const open = this.#open.get(id);
    return open ? this.#vanish(open, "canceled", "job-canceled-by-user") : this.#notOpen(id);
  }

  /** A job not in the state: open, accepted but not committed, or ended lately without being accepted (`aborted`, `canceled`). */
  fresh(which: JobId | number): Job | undefined {
    return this.#fresh.get(which);
  }

  /** Jobs that were accepted for the further documents of a client's job, in their order. */
  furtherDocuments(id: JobId): readonly JobId[] {
    return this.#furtherDocuments.get(id) ?? [];
  }

  /** Fresh jobs that have not ended, oldest first. */
  freshJobs(): readonly Job[] {
    return this.#fresh.live();
  }

  /** Its replicated record is committed, and visible to `ask`. */
  markRecorded(id: JobId): void {
    this.#fresh.delete(id);
  }

  /** Waits for {@link markRecorded}, so that a client may cancel or hold the job it sent a moment ago. False: still not committed after `ms`. */
  whenRecorded(id: JobId, ms = settleWaitMs): Promise<boolean> {
    return new Promise((resolve) => {
      const stopTimer = this.#parts.clock.after(ms, () => {
        stopWaiting();
        resolve(false);
      });
      const stopWaiting = this.#fresh.onceGone(id, () => {
        stopTimer();
        resolve(true);
      });
    });
  }

  /** Decides what becomes of each spool file after a restart, before anything is taken, by what state and ledger know of its job. */
  async recover(
    fate: (id: JobId) => LeftoverState | Promise<LeftoverState>,
    which?: readonly JobId[],
  ): Promise<RecoveryResult> {
    const counts = { accepted: 0, reopened: 0, removed: 0 };
    for (const id of which ?? (await this.#parts.spool.ids())) {
      const done = await this.#recoverOne(id, await fate(id));
      if (done) counts[done]++;
    }
    this.#parts.log.info("spool recovered", counts);
    return counts;
  }

  /** No timer runs on; open jobs wait in the spool for the next start. */
  stop(): void {
    for (const open of this.#open.values()) open.stopTimer();
    this.#open.clear();
  }

  async #newJob(submission: Submission, incoming: boolean): Promise<Job> {
    const { box, clock, random, spool } = this.#parts;
    const at = clock.now();
    return jobOf(
      submission,
      { id: uuidv7(at, random) as JobId, number: await spool.nextNumber(), box, at },
      incoming,
    );
  }

  async #counted<T>(sender: Sender, act: () => Promise<T>): Promise<T> {
    const filler = fillsFor(sender);
    if (this.#incoming.reachedLimit(filler))
      throw new Fault("overloaded", "too many documents at once", { retry: "now" });
    this.#incoming.take(filler);
    try {
      return await act();
    } finally {
      this.#incoming.release(filler);
    }
  }

  /** Runs one request at a time on an open job; the job's timer is paused while it runs. */
  async #exclusively(id: JobId, act: (open: OpenJob) => Promise<Job | Refusal>): Promise<Job | Refusal> {
    const open = this.#open.get(id);
    if (!open) return this.#notOpen(id);
    if (open.receiving) return refuse("job-not-possible", { job: open.job.number });
    open.receiving = true;
    open.stopTimer();
    try {
      return await act(open);
    } finally {
      open.receiving = false;
      if (this.#open.has(id)) this.#startTimer(open);
    }
  }

  async #receive(
    open: OpenJob,
    format: DocumentFormat,
    incoming: RequestDocuments,
    last: boolean,
  ): Promise<Job | Refusal> {
    const { first, further, cover } = typeof incoming === "function" ? await incoming() : { first: incoming };
    const { start, document } = await peek(first, 1);
    if (!this.#open.has(open.job.id)) return this.#notOpen(open.job.id);
    const isEmpty = start.length === 0;
    if (isEmpty && last) return this.#closeOrRefuse(open);
    if (isEmpty) return open.document ? open.job : refuse("document-empty");
    if (open.document) return refuse("job-not-possible", { job: open.job.number });
    let taken: JobDocument | Refusal | undefined;
    try {
      const own = await take(open.file, format, document);
      const others = further && !isRefusal(own) ? await this.#takeFurther(open.job, format, further) : [];
      if (!isRefusal(others)) open.further.push(...others);
      taken = isRefusal(others) ? others : own;
    } finally {
      // A file's nonces are used once: what broke is not gone on with, a second try is a second job.
      if ((!taken || isRefusal(taken)) && this.#open.has(open.job.id))
        await this.#vanish(open, "aborted", "submission-interrupted");
    }
    if (isRefusal(taken)) return taken;
    open.job = { ...open.job, ...cover };
    open.document = taken;
    this.#fresh.set({ ...open.job, document: taken });
    return last ? this.#closeOrRefuse(open) : open.job;
  }

  /** Takes all further documents of a request as jobs of their own, or none: a client that fails sends the whole request again. */
  async #takeFurther(
    first: Job,
    format: DocumentFormat,
    documents: AsyncIterable<DocumentStream>,
  ): Promise<TakenJob[] | Refusal> {
    const { clock, random, spool } = this.#parts;
    const { coverSheet: _sheet, coverMarking: _marking, ...shared } = first;
    const taken: TakenJob[] = [];
    let isWhole = false;
    try {
      for await (const stream of documents) {
        const createdAt = clock.now();
        const job: Job = {
          ...shared,
          id: uuidv7(createdAt, random) as JobId,
          number: await spool.nextNumber(),
          title: `${first.title} (${taken.length + 2})`,
          reasons: [],
          createdAt,
          partOf: firstDocumentOf(first),
        };
        const file = await spool.create(job);
        const document = isRefusal(file) ? file : await take(file, format, stream);
        if (isRefusal(document)) return document;
        taken.push({ ...job, document });
        this.#fresh.set(job);
      }
      isWhole = true;
      return taken;
    } finally {
      if (!isWhole) await this.#discard(taken);
    }
  }

  async #discard(jobs: readonly Job[]): Promise<void> {
    for (const { id } of jobs) {
      this.#fresh.delete(id);
      await this.#parts.spool.destroy(id);
    }
  }

  /** A further document of a job that is still open waits for that job. */
  #acceptInTurn(job: TakenJob): Job {
    const open = job.partOf && this.#open.get(job.partOf);
    if (!open) return this.#accept(job, job.document);
    open.further.push(job);
    this.#fresh.set(job);
    return job;
  }

  async #closeOrRefuse(open: OpenJob): Promise<Job | Refusal> {
    if (!this.#open.has(open.job.id)) {
      await this.#discard(open.further.splice(0));
      return this.#notOpen(open.job.id);
    }
    if (open.document) return this.#close(open, open.document);
    await this.#vanish(open, "aborted", "submission-interrupted");
    return refuse("document-empty");
  }

  #awaitDocument(job: Job, file: SpoolFile): Job {
    const open: OpenJob = { job, file, further: [], receiving: false, stopTimer: () => {} };
    this.#open.set(job.id, open);
    this.#openPlaces.take(fillsFor(job.sender));
    this.#fresh.set(job);
    this.#startTimer(open);
    return job;
  }

  #startTimer(open: OpenJob): void {
    open.stopTimer();
    open.stopTimer = this.#parts.clock.after(this.#limits.openJobMs, () => {
      this.#closeOrRefuse(open).catch((error) =>
        this.#parts.log.error("open job not closed", { job: open.job.id, error }),
      );
    });
  }

  #close(open: OpenJob, document: JobDocument): Job {
    this.#leaveOpen(open);
    const accepted = this.#accept(open.job, document);
    for (const job of open.further.splice(0)) this.#accept(job, job.document);
    return accepted;
  }

  #leaveOpen({ job, stopTimer }: OpenJob): void {
    stopTimer();
    if (this.#open.delete(job.id)) this.#openPlaces.release(fillsFor(job.sender));
  }

  #accept(job: Job, document: JobDocument, why: "sent" | "found" = "sent"): Job {
    const accepted: Job = { ...job, reasons: waitingReasons({ ...job, document }), document };
    this.#fresh.set(accepted);
    if (job.partOf) this.#furtherDocuments.set(job.partOf, [...this.furtherDocuments(job.partOf), job.id]);
    const [oldest] = this.#furtherDocuments.keys();
    if (oldest && this.#furtherDocuments.size > maxRememberedJobs) this.#furtherDocuments.delete(oldest);
    this.#parts.accepted(accepted, why);
    const { bytes, format } = document;
    this.#parts.log.debug("job accepted", {
      job: job.id,
      jobNumber: job.number,
      queue: job.queue,
      bytes,
      format,
    });
    return accepted;
  }

  /** Ends a job that never became one of the state. */
  async #vanish(open: OpenJob, state: "aborted" | "canceled", reason: string): Promise<Job> {
    this.#leaveOpen(open);
    const job: Job = { ...open.job, state, reasons: [reason] };
    this.#fresh.set(job);
    this.#parts.log.info("job vanished", { job: job.id, jobNumber: job.number, reason });
    await this.#parts.spool.destroy(job.id);
    await this.#discard(open.further.splice(0));
    return job;
  }

  #notOpen(id: JobId): Refusal {
    return refuse(this.#fresh.get(id) ? "job-not-possible" : "job-not-found");
  }

  async #recoverOne(id: JobId, fate: LeftoverState): Promise<keyof RecoveryResult | undefined> {
    if (fate === "live" || fate === "unsure") return undefined;
    const found = fate === "unknown" ? await this.#parts.spool.header(id) : undefined;
    // A copy of another box's document is that box's to know of.
    if (found?.document && found.job.spoolBox === this.#parts.box) {
      this.#accept(found.job, found.document, "found");
      return "accepted";
    }
    await this.#parts.spool.destroy(id);
    const late = !found || this.#parts.clock.now() - found.job.createdAt > this.#limits.openJobMs;
    if (late || !isIncoming(found.job)) return "removed";
    // A new file under a new key: what the old one held of a document is not gone on with.
    const file = await this.#parts.spool.createDurable(found.job);
    if (isRefusal(file)) return "removed";
    this.#awaitDocument(found.job, file);
    return "reopened";
  }
}

const closed = ({ queue }: Submission): Refusal => refuse("queue-closed", { name: queue.name });

/** Reads one document into its file; the file is gone when it did not become whole. */
async function take(
  file: SpoolFile,
  format: DocumentFormat,
  document: DocumentStream,
): Promise<JobDocument | Refusal> {
  const refused = await pour(document, file);
  if (refused) return refused;
  const whole = await file.finish({ format });
  return isRefusal(whole) ? whole : { format, ...whole };
}

const isIncoming = (job: Job): boolean => job.reasons.includes("job-incoming");
