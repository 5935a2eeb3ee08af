// Releases jobs that were sent to a pool of printers. Each job goes to a working printer that can print it.
// If a printer stops while a job is waiting for it, the job is withdrawn from that printer.
import type { Accounting } from "#accounting.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { listOmittedOptions } from "#domain/jobs/options/ticket-adaptation.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { isPrinterStalled, rankCandidates } from "#domain/printers/pool.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { isRefusal, lacksMoney, type Refusal, refuse } from "#domain/refusal.ts";
import type { PrinterMonitor } from "../printers/printer-monitor.ts";
import type { Releases, RunningRelease } from "./release.ts";

export interface PoolDeps {
  readonly accounting: Pick<Accounting, "query">;
  readonly releases: Pick<Releases, "release">;
  readonly monitor: Pick<PrinterMonitor, "condition" | "pollNow">;
}

export interface PoolRequest {
  readonly job: Job;
  readonly queue: Queue;
  readonly by: Actor;
  /** Printers that have just failed for this job. */
  readonly avoid?: readonly PrinterName[];
  /** The printer that printed the previous document of the same client job. */
  readonly prefer?: PrinterName | undefined;
}

interface PrinterQuote {
  readonly printer: PrinterName;
  readonly price: Money;
}

export class Pools {
  readonly #deps: PoolDeps;
  /**
   * The printers chosen for jobs whose credit is not reserved yet, with one entry per job. Each entry counts
   * as load on its printer, so that simultaneous jobs do not all pick the same one.
   */
  readonly #chosen: PrinterName[] = [];
  readonly #polls = new Map<PrinterName, Promise<void>>();

  constructor(deps: PoolDeps) {
    this.#deps = deps;
  }

  /**
   * Releases a job at the pool's best printer. Refuses with `pool-stopped` if every printer that could print
   * it is stopped.
   */
  async release(request: PoolRequest): Promise<RunningRelease | Refusal> {
    const { job, queue, by, avoid = [] } = request;
    const capable = this.#offersFor(job, queue);
    const [first] = queue.printers;
    // No printer can take the job. Attempt a release anyway, so that the refusal is returned and recorded.
    if (capable.length === 0 && first)
      return this.#deps.releases.release({ job: job.id, printer: first, ticket: job.ticket, by });
    const offers = capable.filter(({ printer }) => !avoid.includes(printer));
    // Poll stopped printers again, as they may have been fixed. Wait for unreachable ones only if no other
    // printer works.
    const stopped = offers.map(({ printer }) => printer).filter((printer) => !this.isWorking(printer));
    const answering = stopped.filter(
      (printer) => this.#deps.monitor.condition(printer).state !== "unreachable",
    );
    const polls = stopped.map((printer) => this.#poll(printer));
    await Promise.all(answering.map((printer) => this.#poll(printer)));
    const outcome = await this.#releaseAtBest(request, offers);
    if (outcome) return outcome;
    await Promise.all(polls);
    return (
      (await this.#releaseAtBest(request, offers)) ??
      refuse("pool-stopped", { name: queue.title ?? queue.name })
    );
  }

  /** Says whether a printer outside `avoid` can print the job and was working when last polled. */
  hasPrinterFor(job: Job, queue: Queue, avoid: readonly PrinterName[] = []): boolean {
    return this.#offersFor(job, queue).some(
      ({ printer }) => !avoid.includes(printer) && this.isWorking(printer),
    );
  }

  /**
   * Polls the pool's stopped printers now, because a job is waiting and the regular poll is too infrequent.
   */
  pollStopped(queue: Queue): void {
    for (const printer of queue.printers) if (!this.isWorking(printer)) void this.#poll(printer);
  }

  /** Releases the job at the best working printer among `offers`; undefined if none works. */
  async #releaseAtBest(
    request: PoolRequest,
    offers: readonly PrinterQuote[],
  ): Promise<RunningRelease | Refusal | undefined> {
    const candidates = offers
      .filter(({ printer }) => this.isWorking(printer))
      .map((offer) => ({
        ...offer,
        load: this.#loadOf(offer.printer),
        hasEarlierDocument: offer.printer === request.prefer,
      }));
    const [best] = rankCandidates(candidates);
    if (!best) return undefined;
    const others = offers.filter(({ printer }) => printer !== best.printer);
    const outcome = await this.#releaseAt(request, best.printer);
    if (outcome === undefined) return this.#releaseAtBest(request, others);
    if (!isRefusal(outcome)) return outcome;
    if (outcome.refused === "copier-code-missing")
      return (await this.#releaseAtBest(request, others)) ?? outcome;
    if (!lacksMoney(outcome)) return outcome;
    const cheaper = others.filter(({ price }) => price < best.price);
    return (await this.#releaseAtBest(request, cheaper)) ?? outcome;
  }

  /** Releases the job at this printer; undefined if the printer has stopped since the last poll. */
  async #releaseAt(
    request: PoolRequest,
    printer: PrinterName,
  ): Promise<RunningRelease | Refusal | undefined> {
    const { job, by } = request;
    // Skip the status poll while the printer has a job from this box. Watching that job already shows the
    // printer's state, and some printers refuse a second connection.
    const isWatched = this.#reservationsAt(printer) > 0;
    this.#chosen.push(printer);
    try {
      if (!isWatched) await this.#poll(printer);
      if (!this.isWorking(printer)) return undefined;
      const running = await this.#deps.releases.release({
        job: job.id,
        printer,
        ticket: job.ticket,
        by,
        unseen: true,
      });
      if (!isRefusal(running)) this.#withdrawWhenBlocked(running, request);
      return running;
    } finally {
      this.#chosen.splice(this.#chosen.indexOf(printer), 1);
    }
  }

  /**
   * Withdraws a waiting job if its printer is stopped or accepts no jobs, and another printer can take it.
   */
  #withdrawWhenBlocked(running: RunningRelease, { job, queue, avoid = [] }: PoolRequest): void {
    running.follow(({ state, reasons, ahead }) => {
      const isBlocked = state === "waiting" && (reasons !== undefined || ahead === undefined);
      if (isBlocked && this.hasPrinterFor(job, queue, [...avoid, running.reservation.printer]))
        queueMicrotask(running.withdraw);
    });
  }

  /**
   * Lists the printers that are allowed to print the job and that would ignore the fewest of its print
   * options. For example, a colour document waits for a colour printer rather than printing in greyscale.
   */
  #offersFor(job: Job, queue: Queue): readonly PrinterQuote[] {
    const { accounting } = this.#deps;
    const facts = job.document?.facts;
    if (!facts) return [];
    const offers = queue.printers.flatMap((printer) => {
      const quote = accounting.query({ name: "quote", job: job.id, printer });
      if (isRefusal(quote)) return [];
      const changes = listOmittedOptions(
        job.ticket,
        facts,
        accounting.query({ name: "printer", printer })?.capabilities,
      ).length;
      return [{ printer, price: quote.total, changes, asksSize: quote.asksSize }];
    });
    const fewest = Math.min(...offers.map(({ changes }) => changes));
    const best = offers.filter(({ changes }) => changes === fewest);
    // A printer that would change the size refuses the job, so it is tried only to tell the sender why.
    return best.every(({ asksSize }) => asksSize) ? best : best.filter(({ asksSize }) => !asksSize);
  }

  isWorking(printer: PrinterName): boolean {
    return !isPrinterStalled(this.#deps.monitor.condition(printer));
  }

  #reservationsAt(printer: PrinterName): number {
    return this.#deps.accounting
      .query({ name: "reservations" })
      .filter((reservation) => reservation.printer === printer).length;
  }

  #loadOf(printer: PrinterName): number {
    const ownJobs = this.#reservationsAt(printer) + this.#chosen.filter((each) => each === printer).length;
    return Math.max(ownJobs, this.#deps.monitor.condition(printer).state === "processing" ? 1 : 0);
  }

  /** Polls a printer's state. Concurrent callers share one poll. */
  #poll(printer: PrinterName): Promise<void> {
    const poll =
      this.#polls.get(printer) ??
      this.#deps.monitor.pollNow(printer).finally(() => this.#polls.delete(printer));
    this.#polls.set(printer, poll);
    return poll;
  }
}
