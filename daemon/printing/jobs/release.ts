// Prints a released job, from reserving the credit to settling the charge. Three things are guaranteed. The
// credit reservation is committed before anything prints. A record that the job is being sent (the delivery
// record) is on disk before the first byte is sent. The reservation made at the start is the one that is
// settled, whatever happens in between.
import { defined } from "#domain/defined.ts";
import type { BoxId, CommandId, JobId, PrinterName } from "#domain/ids.ts";
import { expectedPagesOf } from "#domain/jobs/charges/final-charge.ts";
import {
  canceledByUserReason,
  type Evidence,
  type Stop,
  withStop,
} from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation, ReservationAnswer } from "#domain/jobs/charges/reservation.ts";
import type { DocumentFormat, Ticket } from "#domain/jobs/document.ts";
import { isHeld, type Job, type JobDocument, lockOf, printedFileOf } from "#domain/jobs/job.ts";
import { firstPartOf, isFirstPart } from "#domain/jobs/job-parts.ts";
import { countFinishedSides } from "#domain/jobs/job-rest.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { longWorkPause } from "#runtime/event-loop.ts";
import { isFault } from "#runtime/faults.ts";
import type { SettlementAnswer } from "#state/decide/jobs/settle.ts";
import { withDamageReport } from "../documents/document-stream.ts";
import type { PrintOrder, Progress } from "../printers/drivers/driver-interface.ts";
import type { PrinterMonitor } from "../printers/printer-monitor.ts";
import type { ApprovalRequest } from "./approval-request.ts";
import { batchReferenceOf, printBatches } from "./batches.ts";
import type { Delivery, DeliveryObserver } from "./delivery.ts";
import { DocumentOrder } from "./document-order.ts";
import { collectorOf, listOtherBoxesPiles, type PileDeps, waitForPiles } from "./piles.ts";
import { handleRefusal, tellOfConfirmedJob } from "./refused-release.ts";
import type { RemoteDocuments } from "./remote-documents.ts";
import { ReservationClosed, type SettlementDeps, Settlements } from "./settlements.ts";

export interface ReleaseRequest {
  readonly job: JobId;
  readonly printer: PrinterName;
  readonly ticket: Ticket;
  /** The price that the user was shown, if any. */
  readonly shown?: Money;
  /** The effect of the print rules that was shown with the price. */
  readonly effect?: string;
  /** Set if an operator releases the job without having seen how it prints at this printer. */
  readonly unseen?: true;
  /** Set for the test print of the first run, which is for no activity. */
  readonly isTest?: true;
  /**
   * Set if the user asked for the print by typing the job's PIN or password, before the job's price was
   * known. The job prints even if the user has left since.
   */
  readonly opened?: true;
  /** The more expensive printer that the user passed up for this one. */
  readonly instead?: PrinterName;
  /** Reserves the price now, but sends nothing until `begin` is called. */
  readonly ahead?: true;
  readonly by: Actor;
}

/**
 * A request to print a job that is safe to retry. The job prints with its stored options, and only once per
 * `id`.
 */
export type IdempotentReleaseRequest = Omit<ReleaseRequest, "ticket"> & { readonly id: CommandId };

export interface RunningRelease {
  readonly reservation: Reservation;
  readonly job: Job;
  /** Resolves with the outcome of the print and its charge, once they are committed. */
  readonly done: Promise<SettlementAnswer>;
  /**
   * Calls `listener` with the current progress and every later update. Returns a function that unsubscribes.
   */
  follow(listener: (progress: Progress) => void): () => void;
  /**
   * Sends a job that was reserved `ahead`, unless somebody has stopped it. After a refusal or a Fault store-*, the
   * job is held again.
   */
  begin(): Promise<"begun" | "stopped" | Refusal>;
  /** Notes that the user has left the terminal, which shortens the wait for a stopped printer. */
  leave(): void;
  /**
   * Asks the printer to stop; the pages already printed are settled. `actor` defaults to whoever released the
   * job. With `keepsRest`, the rest waits even if the printer was working.
   */
  stop(actor?: Actor, keepsRest?: boolean): void;
  /**
   * Withdraws the job if it is still waiting for its printer, so that the box can try another printer. Does
   * nothing once the job has stopped waiting.
   */
  withdraw(): void;
}

/**
 * Sends one job to a printer (delivery.ts), converting it if necessary (convert/), and returns the evidence
 * of what was printed.
 */
export type Deliver = (
  order: PrintOrder & { readonly format: DocumentFormat; readonly bytes: number },
  job: Job,
  reservation: Reservation,
  controls: DeliveryObserver & { readonly left: AbortSignal },
) => Promise<Evidence>;

export interface ReleaseSpool {
  read(id: JobId, pdf?: JobDocument["pdf"]): AsyncIterable<Uint8Array>;
  clearDelivery(id: JobId): Promise<void>;
}

export interface ReleaseDeps extends SettlementDeps, Pick<PileDeps, "isAnswering"> {
  readonly spool: ReleaseSpool;
  readonly deliver: Deliver;
  readonly expect?: Delivery["expect"];
  /** Says whether the job still needs a PIN or password at this box. */
  readonly locked?: (job: Job) => boolean;
  /**
   * Returns a refusal for a reason that the replicated store cannot check, such as a missing accounting code
   * that the printer requires.
   */
  readonly refuses?: (job: Job, printer: PrinterName) => Refusal | undefined;
  /** Makes sure that a job is priced for the device that prints it. */
  readonly monitor?: Pick<PrinterMonitor, "verify" | "expectDevice">;
  /** Says whether the job is about to be deleted. */
  readonly isLeaving?: (job: JobId) => boolean;
  /** Fetches documents from other boxes; omitted if this box is not in a cluster. */
  readonly documents?: Pick<RemoteDocuments, "bring" | "leave">;
  readonly box: BoxId;
}

const toResumable = (reservation: Reservation, { impressions, ...progress }: Progress): Progress => ({
  ...progress,
  ...defined({ impressions: impressions && countFinishedSides(reservation, impressions) }),
  resumable: true,
});

/**
 * Starts the prints of released jobs at this box, at most one at a time for each job. It follows each print
 * until its charge is settled.
 */
export class Releases {
  readonly #deps: ReleaseDeps;
  /** By the id of the job's first part, like the locks: all parts use the same files of the spool. */
  readonly #running = new Map<JobId, RunningRelease>();
  /**
   * One lock per job, so that two terminals cannot release the same job. The lock is held while credit is
   * being reserved for the job, and while recovery settles its reservation.
   */
  readonly #jobLocks = new Map<JobId, Promise<void>>();
  readonly #settling = new Set<Promise<unknown>>();
  readonly #order = new DocumentOrder();
  readonly #settlements: Settlements;
  #stopped = false;

  constructor(deps: ReleaseDeps) {
    this.#deps = deps;
    this.#settlements = new Settlements(deps);
  }

  running(job: JobId): RunningRelease | undefined {
    const running = this.#running.get(firstPartOf(job));
    return running?.job.id === job ? running : undefined;
  }

  /** Returns the latest progress of a job that this box is printing. */
  progressOf(job: JobId): Progress | undefined {
    let latest: Progress | undefined;
    const unfollow = this.running(job)?.follow((progress) => (latest = progress));
    unfollow?.();
    return latest;
  }

  /**
   * Says whether this process is releasing, printing or charging the job now. Credit reserved for any other
   * job is left to crash recovery.
   */
  knows(job: JobId): boolean {
    return this.#running.has(firstPartOf(job)) || this.#jobLocks.has(firstPartOf(job));
  }

  /**
   * Keeps a document's place in its person's pile, until the returned function is called. A release does so itself;
   * this is for a confirmed document that is released only once the one before it has printed.
   */
  expect(job: Job, printer: PrinterName, by: Actor): () => void {
    return this.#deps.expect?.(printer, collectorOf(job, by), job.id) ?? (() => undefined);
  }

  /**
   * Resolves once the money is reserved; printing then continues even if the user leaves. Throws Fault
   * store-*.
   */
  async release(request: ReleaseRequest): Promise<RunningRelease | Refusal> {
    const endPause = longWorkPause.begin();
    const released = await this.#reserveAndStart(request);
    if (isRefusal(released)) endPause();
    else {
      released.follow(({ state }) => state !== "sending" && endPause());
      released.done.then(endPause, endPause);
    }
    return released;
  }

  #reserveAndStart(request: ReleaseRequest): Promise<RunningRelease | Refusal> {
    const { job: id } = request;
    // If another request is releasing this job, wait for it instead of failing. It may be the box's own
    // automatic release, which can be refused in cases where a user's release succeeds.
    return this.#withJobLock(id, async () => {
      if (!isFirstPart(id)) await this.#waitForCleanup(id);
      if (this.#stopped || this.#running.has(firstPartOf(id))) return refuse("job-not-possible");
      const reserved = await this.#reserve(request);
      if (isRefusal(reserved)) return reserved;
      const job = this.#deps.accounting.query({ name: "job", id });
      const reservation = this.#deps.accounting.query({ name: "reservation", id: reserved.id });
      return job && reservation ? this.#start(job, reservation, request.ahead) : refuse("job-not-found");
    });
  }

  /**
   * Releases a job idempotently. Repeating a request id returns the same result and starts nothing, even
   * after a restart or after the job has ended. If the first attempt printed nothing, a repeat is refused,
   * and only a new id releases the job again.
   */
  async releaseOnce(request: IdempotentReleaseRequest): Promise<ReservationAnswer | Refusal> {
    const { job: id } = request;
    const { accounting } = this.#deps;
    return this.#withJobLock(id, async () => {
      await this.#waitForCleanup(id);
      if (this.#stopped) return refuse("job-not-possible");
      const before = accounting.query({ name: "job", id });
      const reserved = await this.#reserve(request);
      if (isRefusal(reserved)) return reserved;
      if (accounting.query({ name: "resolution", id: reserved.id }))
        return refuse("job-not-possible", { reservation: reserved.id });
      const job = accounting.query({ name: "job", id });
      // Start printing only if this call made the reservation. A reservation from an earlier call is already
      // printing, is being handled by recovery, or is finished.
      const isNewReservation = before?.reservation !== reserved.id && job?.reservation === reserved.id;
      const reservation = accounting.query({ name: "reservation", id: reserved.id });
      if (isNewReservation && reservation) {
        // the previous attempt may have ended while this one was being reserved
        await this.#waitForCleanup(id);
        this.#start(job, reservation);
      }
      return reserved;
    });
  }

  /**
   * Waits until the job's previous print attempt has finished cleaning up. If a new attempt started earlier,
   * that cleanup would delete the new attempt's delivery record (the note on disk that the job is being
   * sent).
   */
  async #waitForCleanup(id: JobId): Promise<void> {
    const running = this.#running.get(firstPartOf(id));
    const job = running && this.#deps.accounting.query({ name: "job", id: running.job.id });
    if (!running || running.reservation.id === job?.reservation) return;
    await running.done.catch(() => undefined);
  }

  async #withJobLock<T>(part: JobId, action: () => Promise<T>): Promise<T> {
    const job = firstPartOf(part);
    while (this.#jobLocks.has(job)) await this.#jobLocks.get(job);
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#jobLocks.set(job, promise);
    try {
      return await action();
    } finally {
      this.#jobLocks.delete(job);
      resolve();
    }
  }

  async #reserve({
    opened,
    ...request
  }: ReleaseRequest | IdempotentReleaseRequest): Promise<ReservationAnswer | Refusal> {
    const { accounting, box, locked, isLeaving, monitor } = this.#deps;
    if (monitor) await monitor.verify(request.printer);
    const job = accounting.query({ name: "job", id: request.job });
    const held = job && isHeld(job);
    if (held && isLeaving?.(job.id)) return refuse("job-not-found");
    if (held && lockOf(job) === "pin" && !opened) {
      // A PIN that the owner has just typed opens the job for them alone.
      if (request.by.kind === "operator") return refuse("job-password-wait", { number: job.number });
      if (locked?.(job)) return refuse("job-password-wait");
    }
    const reserved =
      this.findObstacle(request.job, request.printer) ??
      (await accounting.execute({
        name: "reserve",
        settler: box,
        engines: accounting.query({ name: "engines" }),
        ...request,
      }));
    return isRefusal(reserved) ? this.refused(request, reserved) : reserved;
  }

  /** Returns what this box would refuse a release for, although the replicated store allows it. */
  findObstacle(id: JobId, printer: PrinterName): Refusal | undefined {
    const job = this.#deps.accounting.query({ name: "job", id });
    return job && isHeld(job) ? this.#deps.refuses?.(job, printer) : undefined;
  }

  /** Acts on a release that was refused before it got here. Never rejects. */
  refused(request: ApprovalRequest, found: Refusal): Promise<Refusal> {
    return handleRefusal(this.#deps, request, found);
  }

  tellOwner(request: Pick<ApprovalRequest, "job" | "by">, refusal: Refusal): Promise<void> {
    return tellOfConfirmedJob(this.#deps, request, refusal);
  }

  #start(job: Job, reservation: Reservation, isAhead = false): RunningRelease {
    const listeners = new Set<(progress: Progress) => void>();
    const stop = new AbortController();
    const left = new AbortController();
    let firstStop: Stop | undefined;
    let latest: Progress = { state: isAhead ? "waiting" : "sending" };
    const turn = isAhead ? Promise.withResolvers<void>() : undefined;
    stop.signal.addEventListener("abort", () => turn?.resolve());
    const progress = (update: Progress): void => {
      latest =
        update.state === "stopped" && reservation.resumable ? toResumable(reservation, update) : update;
      for (const listener of listeners) listener(latest);
    };
    const done = this.#print(
      job,
      reservation,
      { progress, signal: stop.signal, left: left.signal, pinned: reservation },
      () => firstStop,
      turn?.promise,
    ).finally(() => {
      if (this.running(job.id) === running) this.#running.delete(firstPartOf(job.id));
      this.#settling.delete(done);
    });
    const running: RunningRelease = {
      reservation,
      job,
      done,
      follow: (listener) => {
        listeners.add(listener);
        listener(latest);
        return () => listeners.delete(listener);
      },
      begin: async () => {
        const begun = await this.#takeTurn(running, stop.signal);
        if (begun !== "begun") return begun;
        this.#order.add(job, done);
        progress({ state: "sending" });
        turn?.resolve();
        return begun;
      },
      leave: () => left.abort(),
      stop: (by = reservation.by, keepsRest = false) => {
        firstStop ??= { by, keepsRest };
        stop.abort();
      },
      withdraw: () => {
        if (latest.state === "waiting") stop.abort();
      },
    };
    if (!isAhead) this.#order.add(job, done);
    this.#running.set(firstPartOf(job.id), running);
    this.#settling.add(done);
    done.catch((error: unknown) => this.#deps.log.error("release left to recovery", { error, job: job.id }));
    return running;
  }

  /** Commits that a job begins, or else frees its reservation. */
  async #takeTurn(running: RunningRelease, stop: AbortSignal): ReturnType<RunningRelease["begin"]> {
    if (stop.aborted) return "stopped";
    const { id, job, printer, by } = running.reservation;
    const free = (): Promise<unknown> => {
      running.stop();
      // A box that was declared dead has lost its reservations already.
      return running.done.catch(
        (error: unknown) => error instanceof ReservationClosed || Promise.reject(error),
      );
    };
    const begun = await this.#deps.accounting
      .execute({ name: "begin-print", reservation: id, by })
      .catch((error: unknown) => free().then(() => Promise.reject(error)));
    if (stop.aborted) return "stopped";
    if (!isRefusal(begun)) return "begun";
    await free();
    return this.refused({ job, printer, by }, begun);
  }

  async #print(
    job: Job,
    reservation: Reservation,
    controls: Parameters<Deliver>[3],
    stopOf: () => Stop | undefined,
    turn: Promise<void> | undefined,
  ): Promise<SettlementAnswer> {
    const checkDevice = this.#deps.monitor?.expectDevice(reservation.printer);
    let isDamaged = false;
    const document = withDamageReport(
      () => this.#deps.spool.read(firstPartOf(job.id), job.document?.pdf),
      () => (isDamaged = true),
    );
    const earlierPiles = listOtherBoxesPiles(this.#deps, reservation, collectorOf(job, reservation.by));
    const joinPile = (): (() => void) => this.expect(job, reservation.printer, reservation.by);
    // A document that waits for another box keeps no place here, or the two boxes could wait for each other.
    let leavePile = earlierPiles.length > 0 ? undefined : joinPile();
    const evidence = await printBatches(
      reservation,
      controls.progress,
      async (batch, progress, firstBatch) => {
        try {
          if (!leavePile) await waitForPiles(this.#deps, earlierPiles, { ...controls, progress });
          leavePile ??= joinPile();
          if (turn) await turn.then(() => firstBatch ?? controls.signal.throwIfAborted());
          if (!firstBatch) await this.#deps.documents?.bring(job, reservation, controls.signal);
          if (job.partOf !== undefined) await this.#order.waitForEarlier(job, controls.signal);
          checkDevice?.({}); // by what is known already, since not every driver asks the device
          const order = { ...this.#orderFor(job, batch, document, firstBatch), ...defined({ checkDevice }) };
          return await this.#deps.deliver(order, job, batch, { ...controls, progress });
        } catch (error) {
          // Delivery throws only if nothing can have printed (delivery.ts).
          this.#deps.log.warn("nothing sent", { error, job: job.id, printer: reservation.printer });
          const reasons = stopOf() ? [canceledByUserReason] : failureReasonsOf(error);
          return { source: "quote", final: "aborted", sent: false, reasons };
        }
      },
    ).finally(() => leavePile?.());
    const settled = await this.#settlements.settle(job.id, reservation, withStop(evidence, stopOf()));
    if (isDamaged && settled.heldAgain && job.document) await this.#markDamaged(job.id, job.document);
    return settled;
  }

  #orderFor(
    job: Job,
    reservation: Reservation,
    document: () => AsyncIterable<Uint8Array>,
    firstBatch: Evidence | undefined,
  ): Parameters<Deliver>[0] {
    const { ticket } = reservation;
    const file = job.document && printedFileOf(job.document);
    return {
      reference: batchReferenceOf(reservation.id, firstBatch),
      ...defined({ firstBatch }),
      format: file?.format ?? "application/octet-stream",
      ticket,
      bytes: file?.bytes ?? 0,
      document,
      expected: expectedPagesOf(reservation),
    };
  }

  /** Marks the document as damaged, so that its owner sees why and it is not retried. */
  async #markDamaged(job: JobId, { format, bytes, hash }: JobDocument): Promise<void> {
    const by: Actor = { kind: "box", name: this.#deps.box };
    const document: JobDocument = { format, bytes, hash, problem: "document-damaged" };
    try {
      await this.#deps.accounting.execute({ name: "describe-document", job, document, by });
    } catch (error) {
      this.#deps.log.warn("a damaged document is told of at its next release", { error, job });
    }
  }

  /**
   * Settles a credit reservation on behalf of crash recovery, while holding the job's lock. Settling removes
   * the note on disk that the job was being sent (the delivery record). Without the lock, it could remove the
   * record of a new attempt to print the job.
   */
  settle(job: JobId, reservation: Reservation, evidence: Evidence): Promise<SettlementAnswer> {
    return this.#withJobLock(job, () => this.#settlements.settle(job, reservation, evidence));
  }

  /** Resolves when every running release has been settled. */
  async idle(): Promise<void> {
    while (this.#settling.size > 0) await Promise.allSettled(this.#settling);
  }

  /** Refuses new releases. Running ones are left to their printers and, after a restart, to recovery. */
  close(): void {
    this.#stopped = true;
    this.#settlements.close();
  }
}

const failureReasonsOf = (error: unknown): readonly string[] =>
  isFault(error) ? [...(error.reasons ?? []), error.trouble ?? error.code] : ["bug"];
