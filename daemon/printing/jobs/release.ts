// Carries one release from the reservation to the settlement. The order is the promise: the reservation is committed before a sheet moves,
// the delivery record is on disk before the first byte, and the same reservation id settles it whatever happens between.
import type { Accounting } from "../../accounting.ts";
import type { DocumentFormat, Ticket } from "../../domain/document.ts";
import { type Evidence, stoppedBy, stoppedByPerson } from "../../domain/evidence.ts";
import type { BoxId, CommandId, JobId, PrinterName } from "../../domain/ids.ts";
import { isHeld, type Job, type JobDocument } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { Money } from "../../domain/money.ts";
import { isRefusal, type Refusal, type RefusalCode, refuse } from "../../domain/refusal.ts";
import type { Reservation, ReservationAnswer } from "../../domain/reservation.ts";
import { expectedPagesOf } from "../../domain/settlement.ts";
import type { Clock } from "../../runtime/clock.ts";
import { readNoting } from "../documents/document-stream.ts";
import { DocumentOrder } from "./document-order.ts";
import type { Documents } from "./remote-documents.ts";
import { isFault } from "../../runtime/faults.ts";
import type { Log } from "../../runtime/log.ts";
import type { SettlementAnswer } from "../../state/decide/settle.ts";
import type { PrintOrder, Progress } from "../printers/drivers/contract.ts";
import { withoutDomain } from "../printers/drivers/printer-text.ts";

export interface ReleaseRequest {
  readonly job: JobId;
  readonly printer: PrinterName;
  readonly ticket: Ticket;
  /** Price that the user saw; undefined where none was shown. */
  readonly shown?: Money;
  /** Effect of the rules that the user saw with it. */
  readonly effect?: string;
  /** Ordered before its price was known, by typing the secret that opens the job: it is printed though the user has left since. */
  readonly opened?: true;
  /** Dearer printer that was left for this one. */
  readonly instead?: PrinterName;
  readonly by: Actor;
}

/** A release whose caller may lose the answer: printed with the job's own ticket, once under its id. */
export type OnceRequest = Omit<ReleaseRequest, "ticket"> & { readonly id: CommandId };

export interface RunningRelease {
  readonly reservation: Reservation;
  readonly job: Job;
  /** Result, once committed. */
  readonly done: Promise<SettlementAnswer>;
  /** Tells the progress so far, then every further one. The answer ends it. */
  follow(tell: (progress: Progress) => void): () => void;
  /** Notes that the user left the terminal: a stopped printer is not waited for as long. */
  leave(): void;
  /** Asks the printer to stop; what came out is settled. `by`: the releaser, if absent. */
  stop(by?: Actor): void;
  /** Takes the job out of the line while it still waits for its printer; later it does nothing. The box may then try another printer. */
  withdraw(): void;
}

/** Sends one job to a printer and answers with what came out (delivery.ts); what came is made into what the printer takes on the way (convert/). */
export type Deliver = (
  order: PrintOrder & { readonly format: DocumentFormat },
  job: Job,
  reservation: Reservation,
  following: { progress: (progress: Progress) => void; signal: AbortSignal; left: AbortSignal },
) => Promise<Evidence>;

export interface ReleaseSpool {
  read(id: JobId): AsyncIterable<Uint8Array>;
  clearDelivery(id: JobId): Promise<void>;
}

export interface ReleaseDeps {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly spool: ReleaseSpool;
  readonly deliver: Deliver;
  /** Says whether a secret is needed here before the job may be printed. */
  readonly locked?: (job: Job) => boolean;
  /** Refuses a release for a reason that the state cannot see. */
  readonly refuses?: (job: Job, printer: PrinterName) => Refusal | undefined;
  /** Says whether the job is about to be deleted. */
  readonly isLeaving?: (job: JobId) => boolean;
  /** Absent: this box works alone. */
  readonly documents?: Pick<Documents, "bring" | "leave">;
  readonly clock: Clock;
  readonly log: Log;
  readonly box: BoxId;
}

/** Refusals that a new look answers, or that ask for something to be typed: no user was kept from printing. */
const passing: ReadonlySet<RefusalCode> = new Set([
  "job-not-found",
  "job-not-possible",
  "job-password-wait",
  "price-changed",
  "strength-too-low",
  "upgrade-under-way",
]);
/** Longest wait for the record of a refusal before it is answered. */
const recordPatienceMs = 1_000;

/** A store that cannot commit is asked again this often; the evidence waits in memory and, by its delivery record, on disk. */
const settleAgainMs = 1_000;

/** Starts the releases of this box, at most one for each job, and follows them to their settlement. */
export class Releases {
  readonly #deps: ReleaseDeps;
  readonly #running = new Map<JobId, RunningRelease>();
  /** Jobs whose reservation is being asked for, or ended for recovery, until that is known: two cards at two terminals, one job. */
  readonly #deciding = new Map<JobId, Promise<void>>();
  readonly #settling = new Set<Promise<unknown>>();
  readonly #order = new DocumentOrder();
  #stopped = false;

  constructor(deps: ReleaseDeps) {
    this.#deps = deps;
  }

  running(job: JobId): RunningRelease | undefined {
    return this.#running.get(job);
  }

  /** Says whether this process follows the job's reservation; recovery takes care of the others. */
  knows(job: JobId): boolean {
    return this.#running.has(job) || this.#deciding.has(job);
  }

  /** Answers once the money is set aside; printing goes on after that, also without the user. Throws Fault store-*. */
  async release(request: ReleaseRequest): Promise<RunningRelease | Refusal> {
    const { job: id } = request;
    // Waits for a request that is being answered: the box itself asks, too, and may be refused where a user is not.
    return this.#exclusive(id, async () => {
      if (this.#stopped || this.#running.has(id)) return refuse("job-not-possible");
      const reserved = await this.#reserve(request);
      if (isRefusal(reserved)) return reserved;
      const job = this.#deps.accounting.query({ name: "job", id });
      const reservation = this.#deps.accounting.query({ name: "reservation", id: reserved.id });
      return job && reservation ? this.#start(job, reservation) : refuse("job-not-found");
    });
  }

  /**
   * Happens once under its id: asked again, also after a restart or the job's end, it answers the same and starts nothing. Refused where
   * nothing came of it: only another id releases the job again.
   */
  async releaseOnce(request: OnceRequest): Promise<ReservationAnswer | Refusal> {
    const { job: id } = request;
    const { accounting } = this.#deps;
    return this.#exclusive(id, async () => {
      await this.#cleared(id);
      if (this.#stopped) return refuse("job-not-possible");
      const before = accounting.query({ name: "job", id });
      const reserved = await this.#reserve(request);
      if (isRefusal(reserved)) return reserved;
      if (accounting.query({ name: "resolution", id: reserved.id }))
        return refuse("job-not-possible", { reservation: reserved.id });
      const job = accounting.query({ name: "job", id });
      // A reservation of an earlier asking is this process's already, or recovery's, or over.
      const made = before?.reservation !== reserved.id && job?.reservation === reserved.id;
      const reservation = accounting.query({ name: "reservation", id: reserved.id });
      if (made && reservation) {
        await this.#cleared(id); // the attempt before may have ended only while this one was being reserved
        this.#start(job, reservation);
      }
      return reserved;
    });
  }

  /** An attempt that is over still clears up behind itself. The next one begins after that, or its delivery record would be cleared too. */
  async #cleared(id: JobId): Promise<void> {
    const running = this.#running.get(id);
    if (!running || running.reservation.id === this.#deps.accounting.query({ name: "job", id })?.reservation)
      return;
    await running.done.catch(() => undefined);
  }

  async #exclusive<T>(job: JobId, act: () => Promise<T>): Promise<T> {
    while (this.#deciding.has(job)) await this.#deciding.get(job);
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#deciding.set(job, promise);
    try {
      return await act();
    } finally {
      this.#deciding.delete(job);
      resolve();
    }
  }

  async #reserve({ opened, ...request }: ReleaseRequest | OnceRequest): Promise<ReservationAnswer | Refusal> {
    const { accounting, box, locked, isLeaving, refuses } = this.#deps;
    const job = accounting.query({ name: "job", id: request.job });
    if (job && isHeld(job) && isLeaving?.(job.id)) return refuse("job-not-found");
    if (job?.pin !== undefined && isHeld(job) && !opened && locked?.(job))
      return refuse("job-password-wait", request.by.kind === "operator" ? { number: job.number } : undefined);
    const unfit = job && isHeld(job) ? refuses?.(job, request.printer) : undefined;
    const reserved =
      unfit ??
      (await accounting.execute({
        name: "reserve",
        settler: box,
        engines: accounting.query({ name: "engines" }),
        ...request,
      }));
    if (isRefusal(reserved)) await this.refused(request, reserved);
    return reserved;
  }

  /** Records for its owner's history that a job was not printed, and why. Never rejects. */
  async refused(
    { job, printer, by }: Pick<ReleaseRequest, "job" | "printer" | "by">,
    refusal: Refusal,
  ): Promise<void> {
    const { accounting, clock, log } = this.#deps;
    if (passing.has(refusal.refused)) return;
    const recorded = accounting
      .execute({ name: "record-refusal", job, printer, refusal, by })
      .catch((error: unknown) =>
        log.warn("a refusal was not recorded", { error, job, refused: refusal.refused }),
      );
    await Promise.race([recorded, clock.sleep(recordPatienceMs)]);
  }

  #start(job: Job, reservation: Reservation): RunningRelease {
    const followers = new Set<(progress: Progress) => void>();
    const stop = new AbortController();
    const left = new AbortController();
    let stopper: Actor | undefined;
    let latest: Progress = { state: "sending" };
    const progress = (now: Progress): void => {
      latest = now;
      for (const tell of followers) tell(now);
    };
    const done = this.#print(
      job,
      reservation,
      { progress, signal: stop.signal, left: left.signal },
      () => stopper,
    ).finally(() => {
      if (this.#running.get(job.id) === running) this.#running.delete(job.id);
      this.#settling.delete(done);
    });
    const running: RunningRelease = {
      reservation,
      job,
      done,
      follow: (tell) => {
        followers.add(tell);
        tell(latest);
        return () => followers.delete(tell);
      },
      leave: () => left.abort(),
      stop: (by = reservation.by) => {
        stopper ??= by;
        stop.abort();
      },
      withdraw: () => {
        if (latest.state === "waiting") stop.abort();
      },
    };
    this.#order.add(job, done);
    this.#running.set(job.id, running);
    this.#settling.add(done);
    done.catch((error: unknown) => this.#deps.log.error("release left to recovery", { error, job: job.id }));
    return running;
  }

  async #print(
    job: Job,
    reservation: Reservation,
    following: Parameters<Deliver>[3],
    stopper: () => Actor | undefined,
  ): Promise<SettlementAnswer> {
    let evidence: Evidence;
    let spoiled = false;
    const document = readNoting(
      () => this.#deps.spool.read(job.id),
      () => (spoiled = true),
    );
    try {
      await this.#deps.documents?.bring(job, reservation, following.signal);
      if (job.partOf !== undefined) await this.#order.waitForEarlier(job, following.signal);
      evidence = await this.#deps.deliver(
        this.#orderFor(job, reservation, document),
        job,
        reservation,
        following,
      );
    } catch (error) {
      // Delivery throws only while nothing was sent (delivery.ts): nothing can have come out.
      this.#deps.log.warn("nothing sent", { error, job: job.id, printer: reservation.printer });
      evidence = {
        source: "quote",
        final: "aborted",
        sent: false,
        reasons: [stopper() ? stoppedByPerson : whyOf(error)],
      };
    }
    const settled = await this.#settle(job.id, reservation, stoppedBy(evidence, stopper()));
    if (spoiled && settled.heldAgain && job.document) await this.#tellSpoiled(job.id, job.document);
    return settled;
  }

  #orderFor(
    job: Job,
    reservation: Reservation,
    document: () => AsyncIterable<Uint8Array>,
  ): Parameters<Deliver>[0] {
    const { ticket } = reservation;
    const { user, named } = job.sender;
    const owner = user && this.#deps.accounting.query({ name: "user", id: user });
    return {
      reference: reservation.id,
      title: job.title,
      user: owner?.login ?? withoutDomain(named),
      format: job.document?.format ?? "application/octet-stream",
      ticket,
      bytes: job.document?.bytes ?? 0,
      document,
      expected: expectedPagesOf(reservation),
    };
  }

  /** Its owner reads why from now on, and it is not tried again in vain. */
  async #tellSpoiled(job: JobId, { format, bytes, hash }: JobDocument): Promise<void> {
    const by: Actor = { kind: "box", name: this.#deps.box };
    const document: JobDocument = { format, bytes, hash, problem: "document-damaged" };
    try {
      await this.#deps.accounting.execute({ name: "describe-document", job, document, by });
    } catch (error) {
      this.#deps.log.warn("a damaged document is told of at its next release", { error, job });
    }
  }

  /** Settles for recovery. No release of the job begins until its delivery record is removed, which would remove the new one, too. */
  settle(
    job: JobId,
    reservation: Pick<Reservation, "id" | "by">,
    evidence: Evidence,
  ): Promise<SettlementAnswer> {
    return this.#exclusive(job, () => this.#settle(job, reservation, evidence));
  }

  /** Commits the end of a reservation, asking until the store can answer, and forgets the delivery. */
  async #settle(
    job: JobId,
    reservation: Pick<Reservation, "id" | "by">,
    evidence: Evidence,
  ): Promise<SettlementAnswer> {
    const settled = await this.#committed(reservation, evidence);
    await this.#left(job);
    // A job that ended takes its spool file, delivery record included, with it; one held again should not look half sent. A record that
    // stays names a reservation that is over, and the next attempt replaces it.
    if (settled.heldAgain)
      await this.#deps.spool
        .clearDelivery(job)
        .catch((error: unknown) => this.#deps.log.warn("delivery record not cleared", { error, job }));
    return settled;
  }

  /** A copy that stays behind is found, and destroyed, at the next start. */
  async #left(id: JobId): Promise<void> {
    const { documents, accounting, log } = this.#deps;
    const job =
      documents && (accounting.query({ name: "job", id }) ?? accounting.query({ name: "ended-job", id })?.job);
    if (job)
      await documents
        .leave(job)
        .catch((error: unknown) => log.warn("a copy of a document was not destroyed", { error, job: id }));
  }

  async #committed(
    reservation: Pick<Reservation, "id" | "by">,
    evidence: Evidence,
  ): Promise<SettlementAnswer> {
    for (;;) {
      try {
        const settled = await this.#deps.accounting.execute({
          name: "settle",
          reservation: reservation.id,
          evidence,
          by: reservation.by,
        });
        if (isRefusal(settled)) throw new ReservationClosed(settled);
        return settled;
      } catch (error) {
        if (!isFault(error) || error.retry === "never" || this.#stopped) throw error;
        await this.#deps.clock.sleep(settleAgainMs);
      }
    }
  }

  /** Resolves when every running release has been settled. */
  async idle(): Promise<void> {
    while (this.#settling.size > 0) await Promise.allSettled(this.#settling);
  }

  /** No new releases; those running are left to their printers and, after a restart, to recovery. */
  close(): void {
    this.#stopped = true;
  }
}

const whyOf = (error: unknown): string => (isFault(error) ? (error.trouble ?? error.code) : "bug");

/** The reservation was settled or voided before: the ledger has the answer. */
export class ReservationClosed extends Error {
  override readonly name = "AlreadyOver";
  readonly refusal: Refusal;
  constructor(refusal: Refusal) {
    super(refusal.refused);
    this.refusal = refusal;
  }
}
