// Releases the jobs of a pool at a printer that works and can print them, and takes a job out of the line at one that has stopped.
import type { Accounting } from "../../accounting.ts";
import type { PrinterName } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { Money } from "../../domain/money.ts";
import { rankCandidates, standsStill } from "../../domain/pool.ts";
import { leftOut, type Queue } from "../../domain/printing.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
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
  /** Printers that were just tried in vain for this job. */
  readonly avoid?: readonly PrinterName[];
  /** Printer of the document before this one. */
  readonly prefer?: PrinterName | undefined;
}

interface Offer {
  readonly printer: PrinterName;
  readonly price: Money;
}

export class Pools {
  readonly #deps: PoolDeps;
  /** Printers that were chosen and have no reservation yet, once for each job: jobs that arrive together must not all choose one. */
  readonly #chosen: PrinterName[] = [];
  readonly #polls = new Map<PrinterName, Promise<void>>();

  constructor(deps: PoolDeps) {
    this.#deps = deps;
  }

  /** Refused with `pool-stopped` where every printer that could print the job stands still. */
  async release(request: PoolRequest): Promise<RunningRelease | Refusal> {
    const { job, queue, by, avoid = [] } = request;
    const able = this.#offersFor(job, queue);
    const [first] = queue.printers;
    // The release tells why, and records it.
    if (able.length === 0 && first)
      return this.#deps.releases.release({ job: job.id, printer: first, ticket: job.ticket, by });
    const offers = able.filter(({ printer }) => !avoid.includes(printer));
    // A printer may have been mended since it was last asked. One that was silent is waited for only where no other works.
    const stopped = offers.map(({ printer }) => printer).filter((printer) => !this.#works(printer));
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

  /** Says whether a printer outside `avoid` can print the job and worked when it was last asked. */
  hasPrinterFor(job: Job, queue: Queue, avoid: readonly PrinterName[] = []): boolean {
    return this.#offersFor(job, queue).some(
      ({ printer }) => !avoid.includes(printer) && this.#works(printer),
    );
  }

  /** Asks the printers of a pool that stand still whether they work again. A job waits for them, so the usual poll is too rare. */
  pollStopped(queue: Queue): void {
    for (const printer of queue.printers) if (!this.#works(printer)) void this.#poll(printer);
  }

  /** undefined: none of them works. */
  async #releaseAtBest(
    request: PoolRequest,
    offers: readonly Offer[],
  ): Promise<RunningRelease | Refusal | undefined> {
    const candidates = offers
      .filter(({ printer }) => this.#works(printer))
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
    if (outcome.refused !== "account-limit-reached") return outcome;
    const cheaper = others.filter(({ price }) => price < best.price);
    return (await this.#releaseAtBest(request, cheaper)) ?? outcome;
  }

  /** undefined: the printer has stopped since the last poll. */
  async #releaseAt(
    request: PoolRequest,
    printer: PrinterName,
  ): Promise<RunningRelease | Refusal | undefined> {
    const { job, by } = request;
    // A printer that has a job of this box reports through that job, and some take no second connection.
    const isWatched = this.#reservationsAt(printer) > 0;
    this.#chosen.push(printer);
    try {
      if (!isWatched) await this.#poll(printer);
      if (!this.#works(printer)) return undefined;
      const running = await this.#deps.releases.release({ job: job.id, printer, ticket: job.ticket, by });
      if (!isRefusal(running)) this.#leaveWhenBlocked(running, request);
      return running;
    } finally {
      this.#chosen.splice(this.#chosen.indexOf(printer), 1);
    }
  }

  /** Withdraws a job that waits behind a stopped one, or for a printer that takes none, if another printer can have it. */
  #leaveWhenBlocked(running: RunningRelease, { job, queue, avoid = [] }: PoolRequest): void {
    running.follow(({ state, reasons, ahead }) => {
      const isBlocked = state === "waiting" && (reasons !== undefined || ahead === undefined);
      if (isBlocked && this.hasPrinterFor(job, queue, [...avoid, running.reservation.printer]))
        queueMicrotask(running.withdraw);
    });
  }

  /** Printers that may print the job, and of these the ones that change least: a colour document waits for a colour printer. */
  #offersFor(job: Job, queue: Queue): readonly Offer[] {
    const { accounting } = this.#deps;
    const facts = job.document?.facts;
    if (!facts) return [];
    const offers = queue.printers.flatMap((printer) => {
      const quote = accounting.query({ name: "quote", job: job.id, printer });
      if (isRefusal(quote)) return [];
      const changes = leftOut(
        job.ticket,
        facts,
        accounting.query({ name: "printer", printer })?.capabilities,
      ).length;
      return [{ printer, price: quote.total, changes }];
    });
    const fewest = Math.min(...offers.map(({ changes }) => changes));
    return offers.filter(({ changes }) => changes === fewest);
  }

  #works(printer: PrinterName): boolean {
    return !standsStill(this.#deps.monitor.condition(printer));
  }

  #reservationsAt(printer: PrinterName): number {
    return this.#deps.accounting
      .query({ name: "reservations" })
      .filter((reservation) => reservation.printer === printer).length;
  }

  #loadOf(printer: PrinterName): number {
    const own = this.#reservationsAt(printer) + this.#chosen.filter((each) => each === printer).length;
    return Math.max(own, this.#deps.monitor.condition(printer).state === "processing" ? 1 : 0);
  }

  /** Asks a printer for its state, once for all jobs that want to know at the same moment. */
  #poll(printer: PrinterName): Promise<void> {
    const poll =
      this.#polls.get(printer) ??
      this.#deps.monitor.pollNow(printer).finally(() => this.#polls.delete(printer));
    this.#polls.set(printer, poll);
    return poll;
  }
}
