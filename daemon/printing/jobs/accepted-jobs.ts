// Follows a job after its client was answered: has it recorded in the state and its document inspected, and releases it where the queue
// prints without a card. Every step can be repeated after a restart.
import type { Accounting } from "../../accounting.ts";
import { type DocumentFacts, pack } from "../../domain/document.ts";
import type { BoxId, JobId, PrinterName } from "../../domain/ids.ts";
import { firstDocumentOf, isHeld, type Job, type JobDocument, mayReadBetter } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isIn } from "../../domain/period.ts";
import { isPool } from "../../domain/pool.ts";
import { isPaused, type QueueMode } from "../../domain/printing.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import { isSentTwice } from "../../domain/twice.ts";
import { type BoundedQueue, createBoundedQueue } from "../../runtime/bounded-queue.ts";
import { type Clock, localTime } from "../../runtime/clock.ts";
import { isFault } from "../../runtime/faults.ts";
import type { Log } from "../../runtime/log.ts";
import { DocumentOrder } from "./document-order.ts";
import type { Pools } from "./pools.ts";
import type { Releases, RunningRelease } from "./release.ts";
import { SentLately } from "./recent-jobs.ts";

export interface ArrivalsDeps {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly spool: {
    read(id: JobId): AsyncIterable<Uint8Array>;
    keepPicture(id: JobId, png: Uint8Array): Promise<void>;
  };
  readonly inspect: (
    format: JobDocument["format"],
    open: () => AsyncIterable<Uint8Array>,
    bytes: number,
    signal?: AbortSignal,
    firstPage?: (png: Uint8Array) => void,
  ) => Promise<DocumentFacts | Refusal>;
  readonly releases: Pick<Releases, "release">;
  /** Absent: a pool prints at its first printer. */
  readonly pools?: Pick<Pools, "release" | "hasPrinterFor" | "pollStopped">;
  /** false for a printer that was silent when it was last asked. */
  readonly answers: (printer: PrinterName) => boolean;
  /** The replicated record is there: intake may forget its own. */
  readonly recorded: (job: JobId) => void;
  readonly clock: Clock;
  readonly log: Log;
  readonly box: BoxId;
  /** The place's, for jobs that were sent for later; absent: the box's own. */
  readonly zone?: string | undefined;
  /** Its owner deleted it, and can still undo that. */
  readonly isLeaving?: (job: JobId) => boolean;
  /** Marks documents that are sent twice, and lets them wait. */
  readonly marksTwice?: () => boolean;
}

/** A store that cannot commit is asked again this often. */
const againMs = 1_000;

/**
 * Age up to which a job on a direct queue goes on by itself, after a restart or a try in vain: its sender still waits there. An older one
 * waits for a card, so that nothing prints into an empty corridor. On a tracked queue, where no card is shown, every job goes on.
 */
const resumeWithinMs = 10 * 60_000;

/** After a try in vain: soon, for a sender waits; then ever rarer, for each try leaves a key, and a job is tried 200 times at most. */
const firstAgainMs = 10_000;
const lastAgainMs = 10 * 60_000;

/** An engine that gave up was perhaps a busy machine's: the document is looked into so often more, in each life of the box. */
const looksAgain = 2;

/** Records of jobs that arrive together are committed together: each commit costs the disk two flushes, which the next jobs wait for. A
 * client that asks before the commit is answered from intake. */
const gatherMs = 50;
/** While more than a few still come, as when a bell rings, they are answered first, and nothing else is done for so long at most. */
const fewJobs = 8;
const mostGatherMs = 500;

/** Documents handed to inspection at once; the others wait here, for as long as the spool has room for them. */
const lookingAtOnce = 32;

/** Reason for following a job: its client sent or released it, a start found it in the spool or in the state, or a round tries it again. */
type FollowReason = "sent" | "let go" | "found" | "resumed" | "once more";

/** Takes each accepted job through recording, inspection and, without a card, release; tries again where a step failed. */
export class Arrivals {
  readonly #deps: ArrivalsDeps;
  readonly #by: Actor;
  readonly #looking: BoundedQueue;
  readonly #lately = new SentLately();
  readonly #busy = new Map<JobId, Promise<void>>();
  /** Records of accepted jobs that are not committed yet. */
  readonly #recording = new Set<Promise<unknown>>();
  /** Jobs that were tried in vain here: how often, and when the next try is due (monotonic ms). */
  #tried = new Map<JobId, { readonly times: number; readonly at: number }>();
  /** Jobs that would have been printed, had their queue not been paused. */
  readonly #paused = new Set<JobId>();
  /** Jobs that go on once a printer of their pool works, or once the document before them has printed. */
  readonly #stalled = new Set<JobId>();
  readonly #following = new DocumentOrder();
  readonly #printing = new DocumentOrder();
  #gathering: Promise<void> | undefined;
  /** Jobs, since the start. */
  #came = 0;
  #stopped = false;

  constructor(deps: ArrivalsDeps) {
    this.#deps = deps;
    this.#by = { kind: "box", name: deps.box };
    const waiting = { mostWaiting: Number.POSITIVE_INFINITY, patienceMs: 0 };
    this.#looking = createBoundedQueue({
      name: "documents",
      clock: deps.clock,
      mostRunning: lookingAtOnce,
      ...waiting,
    });
  }

  /** Called by intake when a job, or its document, is durable here, or is found so at a start. Steps of one job follow each other. */
  accepted(job: Job, why: "sent" | "found" = "sent"): void {
    this.#came++;
    this.#next(this.#deps.marksTwice?.() ? this.#lately.markDuplicate(job) : job, why);
  }

  /**
   * Resumes a job of the state that its client let go of, from its present step: accepting it once more would bring back one that was
   * canceled since.
   */
  resumeUnheld(job: Job): void {
    this.#next(job, "let go");
  }

  #next(job: Job, why: FollowReason): void {
    const before = this.#busy.get(job.id) ?? Promise.resolve();
    const since = this.#deps.clock.monotonic();
    const current =
      why === "sent" || why === "found"
        ? this.#trackRecording(before.then(() => this.#record(job)))
        : before.then(() => this.#deps.accounting.query({ name: "job", id: job.id }));
    const now = current
      .then((accepted) => this.#follow(job, accepted, why, since))
      .catch((error: unknown) => this.#left(job, error));
    this.#busy.set(job.id, now);
    this.#following.add(job, now);
    void now.then(() => {
      if (this.#busy.get(job.id) === now) this.#busy.delete(job.id);
    });
  }

  #trackRecording<T>(record: Promise<T>): Promise<T> {
    this.#recording.add(record);
    return record.finally(() => this.#recording.delete(record));
  }

  /** Resolves when every job that was accepted before this call is in the state. It does not hurry the batch, which IPP clients would pay for. */
  async caughtUp(): Promise<void> {
    await Promise.allSettled(this.#recording);
  }

  /** A box that stops leaves what it was at to its next start; anything else that ends a job's way here is worth a line. */
  #left(job: Job, error: unknown): void {
    if (!this.#stopped) this.#deps.log.error("job left for the next start", { error, job: job.id });
  }

  /**
   * Resumes after a restart: documents that were not inspected yet, and jobs that were about to print. Intake brings back those that never
   * reached the state.
   */
  resume(): void {
    for (const job of this.#waiting()) {
      const unseen = job.document && !job.document.facts && !job.document.problem;
      if (unseen || this.#goesOnAlone(job)) this.#next(job, "resumed");
    }
  }

  /** Run every few seconds: tries again what was tried in vain. Where the printer is silent, its patience begins when it answers. */
  round(): void {
    this.#goOn();
    this.#resumeStalled();
    const before = this.#tried;
    const now = this.#deps.clock.monotonic();
    this.#tried = new Map();
    // Only open jobs, which are few among fifty thousand that wait: listing all of them would delay every answer.
    for (const job of this.#waiting({ open: true })) {
      const unread = mayReadBetter(job);
      if (!unread && !((job.unsent || job.holdUntil) && this.#goesOnAlone(job) && this.#answers(job)))
        continue;
      const tried = before.get(job.id) ?? { times: 0, at: now + firstAgainMs };
      const due = tried.at <= now && !this.#busy.has(job.id) && !(unread && tried.times >= looksAgain);
      const times = tried.times + 1;
      this.#tried.set(
        job.id,
        due ? { times, at: now + Math.min(lastAgainMs, firstAgainMs * 2 ** times) } : tried,
      );
      if (due) this.#next(job, "once more");
    }
  }

  #waiting(filter: { readonly open?: true } = {}): Job[] {
    return this.#deps.accounting
      .query({ name: "jobs", held: true, ...filter })
      .filter((job) => job.spoolBox === this.#deps.box);
  }

  /** Resolves when every job that came in so far has been followed to its wait, or its release. */
  async idle(): Promise<void> {
    while (this.#busy.size > 0) await Promise.all(this.#busy.values());
  }

  close(): void {
    this.#stopped = true;
  }

  async #follow(
    arrived: Job,
    accepted: Job | Refusal | undefined,
    why: FollowReason,
    since: number,
  ): Promise<void> {
    if (!accepted || isRefusal(accepted) || !arrived.document) return;
    const known =
      accepted.document?.facts ||
      (accepted.document?.problem && !(why === "once more" && mayReadBetter(accepted)));
    const described = known ? accepted : await this.#describe(arrived, arrived.document);
    if (isRefusal(described)) return;
    // A disk that was full for hours is outwaited above; a person is not kept by it.
    const standsThere =
      (why === "sent" || why === "let go") && this.#deps.clock.monotonic() - since < resumeWithinMs;
    if (standsThere ? this.#printsAlone(described) : this.#goesOnAlone(described))
      await this.#releaseInTurn(described, standsThere);
  }

  async #record(arrived: Job): Promise<Job | Refusal> {
    await this.#gathered();
    const accepted = await this.#surely(() =>
      this.#deps.accounting.execute({ name: "accept-job", job: arrived, by: this.#by }),
    );
    this.#deps.recorded(arrived.id);
    return accepted;
  }

  async #describe(arrived: Job, document: JobDocument): Promise<Job | Refusal> {
    const job = arrived.id;
    const found = await this.#looking.run(() => this.#look(job, document));
    // A card prints what has a price, so no document gets one before those ahead of it.
    if (arrived.partOf !== undefined) await this.#following.waitForEarlier(arrived);
    await this.#gathered();
    const told = isRefusal(found)
      ? { ...document, problem: found.refused }
      : { ...document, facts: pack(found) };
    return this.#surely(() =>
      this.#deps.accounting.execute({ name: "describe-document", job, document: told, by: this.#by }),
    );
  }

  async #look(job: JobId, document: JobDocument): Promise<DocumentFacts | Refusal> {
    const { inspect, spool } = this.#deps;
    let picture: Uint8Array | undefined;
    for (;;) {
      try {
        const found = await inspect(
          document.format,
          () => spool.read(job),
          document.bytes,
          undefined,
          (png) => (picture = png),
        );
        if (picture && !isRefusal(found)) await spool.keepPicture(job, picture);
        return found;
      } catch (error) {
        const passing = isFault(error) && error.retry !== "never";
        if (passing && !this.#stopped) await this.#deps.clock.sleep(againMs);
        else if (isFault(error, "data-damaged")) return { refused: "document-damaged" };
        else throw error;
      }
    }
  }

  /** Says whether the box may print the job by itself: never once a byte may have left. Then only a person sends it again. */
  #printsAlone(job: Job): boolean {
    const mode = this.#modeOf(job);
    const untried = job.attempt === 0 || job.unsent === true;
    const goes =
      mode === "tracked" || (mode === "direct" && !isSentTwice(job) && !this.#isChosenByOwner(job));
    const held =
      job.heldByClient ||
      job.pin !== undefined ||
      !this.#isTimeFor(job) ||
      this.#deps.isLeaving?.(job.id) === true;
    return goes && isHeld(job) && !held && untried && job.document?.facts !== undefined;
  }

  /** Says whether its owner wants to choose what is printed. */
  #isChosenByOwner({ sender }: Job): boolean {
    return (
      sender.user !== undefined &&
      this.#deps.accounting.query({ name: "user", id: sender.user })?.release === "manual"
    );
  }

  /** Says whether the job goes on although it was not just sent or released. */
  #goesOnAlone(job: Job): boolean {
    const young = this.#deps.clock.now() - job.createdAt < resumeWithinMs;
    return (
      this.#printsAlone(job) && (young || job.holdUntil !== undefined || this.#modeOf(job) === "tracked")
    );
  }

  #isTimeFor({ holdUntil }: Job): boolean {
    if (holdUntil === undefined) return true;
    const { hour, weekday } = localTime(this.#deps.clock.now(), this.#deps.zone);
    return isIn(holdUntil, hour, weekday);
  }

  /** Goes on with jobs of a queue that is no longer paused. */
  #goOn(): void {
    for (const id of this.#paused) {
      const job = this.#deps.accounting.query({ name: "job", id });
      const queue = job && this.#deps.accounting.query({ name: "queue", queue: job.queue });
      if (queue && isPaused(queue, job)) continue;
      this.#paused.delete(id);
      if (job) this.#next(job, "once more");
    }
  }

  #modeOf(job: Job): QueueMode | undefined {
    return this.#deps.accounting.query({ name: "queue", queue: job.queue })?.mode;
  }

  /** Says whether a printer that could take the job answered when it was last asked. */
  #answers(job: Job, avoid: readonly PrinterName[] = []): boolean {
    const { accounting, pools, answers } = this.#deps;
    const queue = accounting.query({ name: "queue", queue: job.queue });
    if (pools && queue && isPool(queue)) return pools.hasPrinterFor(job, queue, avoid);
    const printer = queue?.printers[0];
    return printer !== undefined && !avoid.includes(printer) && answers(printer);
  }

  /** Goes on with stalled jobs that nothing keeps back any more. Those that were tried in vain have their turn in {@link round}. */
  #resumeStalled(): void {
    const { accounting, pools } = this.#deps;
    for (const id of this.#stalled) {
      const job = accounting.query({ name: "job", id });
      const queue = job && accounting.query({ name: "queue", queue: job.queue });
      if (queue && isPool(queue)) pools?.pollStopped(queue);
      if (!job || !this.#goesOnAlone(job)) this.#stalled.delete(id);
      else if (!job.unsent && !this.#busy.has(id) && !this.#isBehindStalled(job) && this.#answers(job))
        this.#next(job, "once more");
    }
  }

  #isBehindStalled(job: Job): boolean {
    if (job.partOf === undefined) return false;
    return [...this.#stalled].some((id) => {
      const other = this.#deps.accounting.query({ name: "job", id });
      return other !== undefined && firstDocumentOf(other) === job.partOf && other.number < job.number;
    });
  }

  /** Releases a job once the documents that its client sent before it have printed. */
  async #releaseInTurn(job: Job, standsThere: boolean): Promise<void> {
    if (job.partOf === undefined) return this.#releaseAlone(job, standsThere);
    await this.#following.waitForEarlier(job);
    await this.#printing.waitForEarlier(job);
    const current = this.#deps.accounting.query({ name: "job", id: job.id });
    if (!current || !this.#printsAlone(current) || this.#stopped) return;
    if (this.#isBehindStalled(current)) this.#stalled.add(job.id);
    else await this.#releaseAlone(current, standsThere);
  }

  /** undefined: its queue is gone. */
  async #release(job: Job, avoid: readonly PrinterName[]): Promise<RunningRelease | Refusal | undefined> {
    const { accounting, pools, releases } = this.#deps;
    const queue = accounting.query({ name: "queue", queue: job.queue });
    const printer = queue?.printers[0];
    if (!queue || !printer) return undefined;
    if (!pools || !isPool(queue))
      return releases.release({ job: job.id, printer, ticket: job.ticket, by: this.#by });
    const prefer = job.partOf && accounting.query({ name: "ended-job", id: job.partOf })?.job.printer;
    return pools.release({ job, queue, by: this.#by, avoid, prefer });
  }

  /** Follows a release to its end. Where no byte left and nobody stopped it, a pool's next printer is tried at once. */
  async #tryNextPrinter(running: RunningRelease, tried: readonly PrinterName[]): Promise<void> {
    // A release that cannot be settled is recovery's.
    const settled = await running.done.catch(() => undefined);
    const job = settled?.heldAgain
      ? this.#deps.accounting.query({ name: "job", id: running.job.id })
      : undefined;
    if (!job || !this.#printsAlone(job) || this.#stopped) return;
    const avoid = [...tried, running.reservation.printer];
    if (this.#answers(job, avoid)) await this.#releaseAlone(job, false, avoid);
    // A document that cannot be converted does not keep the others back.
    else if (settled?.reasons?.some((reason) => reason.startsWith("printer-"))) this.#stalled.add(job.id);
  }

  /** A refusal leaves the job held, where its owner sees why; a merely named job on a direct queue is refused here too. */
  async #releaseAlone(job: Job, standsThere: boolean, avoid: readonly PrinterName[] = []): Promise<void> {
    const running = await this.#surely(() => this.#release(job, avoid));
    this.#stalled.delete(job.id);
    if (running === undefined) return;
    if (!isRefusal(running)) {
      const printed = this.#tryNextPrinter(running, avoid).catch((error: unknown) => this.#left(job, error));
      return this.#printing.add(job, printed);
    }
    if (running.refused === "pool-stopped") this.#stalled.add(job.id);
    this.#deps.log.info("held", { job: job.id, refused: running.refused });
    if (running.refused === "queue-paused") this.#paused.add(job.id);
    const user = job.sender.user;
    // The sender of a job for later relies on it, and is notified at the first try only.
    const isAwaited = standsThere || (job.holdUntil !== undefined && this.#tried.get(job.id)?.times === 1);
    if (user === undefined || !isAwaited) return;
    const told = { user, job: job.id, title: job.title, refusal: running };
    await this.#surely(() => this.#deps.accounting.execute({ name: "tell-refusal", ...told, by: this.#by }));
  }

  /** Resolves for all who wait at the same moment. */
  #gathered(): Promise<void> {
    this.#gathering ??= this.#gather().finally(() => {
      this.#gathering = undefined;
    });
    return this.#gathering;
  }

  async #gather(): Promise<void> {
    const { clock } = this.#deps;
    const latest = clock.monotonic() + mostGatherMs;
    for (
      let before = Number.NEGATIVE_INFINITY;
      this.#came - before > fewJobs && clock.monotonic() < latest;
    ) {
      before = this.#came;
      await clock.sleep(gatherMs);
    }
  }

  /** Asks until the store can commit. A job is never dropped for it. */
  async #surely<T>(ask: () => Promise<T>): Promise<T> {
    for (;;) {
      try {
        return await ask();
      } catch (error) {
        if (!isFault(error) || error.retry === "never" || this.#stopped) throw error;
        await this.#deps.clock.sleep(againMs);
      }
    }
  }
}
