// Stops a job that is being printed, whichever box is printing it. As usual, the printed pages are charged
// and the rest is refunded. The result includes that final charge, unless the printer has not reported yet.
import type { Accounting } from "#accounting.ts";
import type { BoxId, JobId, PrinterName } from "#domain/ids.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { displayName } from "#domain/printers/printing.ts";
import { isStuck } from "#domain/printers/state-reasons.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import { readBodyText } from "#runtime/network/whole-body.ts";
import type { SettlementAnswer, StopResult } from "#state/decide/jobs/settle.ts";
import type { PrinterCondition } from "../printers/printer-monitor.ts";
import type { Recovery } from "./crash-recovery.ts";
import type { Releases } from "./release.ts";
import type { DocumentPeers } from "./remote-documents.ts";

export interface StopRequest {
  readonly job: JobId;
  readonly by: Actor;
  /**
   * If set, the job or its rest is deleted with this reason instead of being held.
   */
  readonly delete?: string;
  /**
   * Set if the job is to be finished at another printer. With `if-stalled`, a job whose printer works is left
   * to print.
   */
  readonly elsewhere?: "anyway" | "if-stalled";
}

export interface StopsDeps {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly releases: Pick<Releases, "running">;
  readonly recovery: Pick<Recovery, "stop">;
  readonly monitor: { condition(printer: PrinterName): Pick<PrinterCondition, "state"> };
  /** The connection to other boxes; omitted if this box is not in a cluster. */
  readonly peers?: DocumentPeers;
  readonly clock: Pick<Clock, "sleep" | "timeout">;
  readonly log: Pick<Log, "warn">;
  readonly box: BoxId;
}

const peerPath = "stop";
/**
 * How long a stop request waits for the result. Most printers confirm a cancel within two or three seconds.
 */
export const stopTimeoutMs = 4_000;
const peerTimeoutMs = stopTimeoutMs + 2_000;

/** How long to wait until this box has the settlement that another box has answered with. */
const replicationWaitMs = 2_000;
const pollIntervalMs = 25;

/** Stops a job at this box, or forwards the request to the box that is printing it. */
export class Stops {
  readonly #deps: StopsDeps;

  constructor(deps: StopsDeps) {
    this.#deps = deps;
    deps.peers?.serve(peerPath, async ({ body }) => {
      const request = JSON.parse(await readBodyText(body)) as StopRequest;
      const reservation = this.#reservationOf(request.job);
      return {
        body: reservation ? await this.#stopLocally(request, reservation) : refuse("job-not-possible"),
      };
    });
  }

  /** Says whether the job is printing or waiting for its printer. */
  isPrinting(job: JobId): boolean {
    return this.#reservationOf(job) !== undefined;
  }

  async stop(request: StopRequest): Promise<StopResult | Refusal> {
    const { accounting, box, peers } = this.#deps;
    const reservation = this.#reservationOf(request.job);
    if (!reservation)
      return refuse(
        accounting.query({ name: "job", id: request.job }) ? "job-not-printing" : "job-not-found",
      );
    if (reservation.settler === box || !peers) return this.#stopLocally(request, reservation);
    const stopped = await this.#stopRemotely(peers, request, reservation);
    if (request.elsewhere && !isRefusal(stopped) && stopped.settled)
      await this.#waitForSettlement(reservation);
    return stopped;
  }

  async #waitForSettlement({ id }: Reservation): Promise<void> {
    const { accounting, clock } = this.#deps;
    for (let waited = 0; waited < replicationWaitMs; waited += pollIntervalMs) {
      if (!accounting.query({ name: "reservation", id })) return;
      await clock.sleep(pollIntervalMs);
    }
  }

  #reservationOf(id: JobId): Reservation | undefined {
    const { accounting, releases } = this.#deps;
    const running = releases.running(id);
    if (running) return running.reservation;
    const reservation = accounting.query({ name: "job", id })?.reservation;
    return reservation && accounting.query({ name: "reservation", id: reservation });
  }

  async #stopLocally(request: StopRequest, { id, printer }: Reservation): Promise<StopResult | Refusal> {
    const { releases, recovery, clock, log } = this.#deps;
    if (request.elsewhere === "if-stalled" && !this.#isStalled(request.job, printer))
      return refuse("job-not-possible");
    const keepsRest = request.elsewhere !== undefined;
    const running = releases.running(request.job);
    running?.stop(request.by, keepsRest);
    const finished = (running ? running.done : recovery.stop(id, request.by, keepsRest)).then((settled) =>
      this.#finishStop(request, settled),
    );
    const outcome = finished.catch((error: unknown) => {
      log.warn("a job was stopped, and its end is not known here", { job: request.job, error });
      return {};
    });
    return { printer, ...(await Promise.race([outcome, clock.sleep(stopTimeoutMs).then(() => ({}))])) };
  }

  /** Says whether the job has stopped, or is on its way to a printer that has. */
  #isStalled(job: JobId, printer: PrinterName): boolean {
    const { releases, monitor } = this.#deps;
    let isStalled = monitor.condition(printer).state === "stopped";
    const unfollow = releases.running(job)?.follow((progress) => {
      isStalled = isStuck(progress) || (isStalled && progress.state !== "printing");
    });
    unfollow?.();
    return isStalled;
  }

  async #finishStop(
    { job, by, delete: reason }: StopRequest,
    settled: SettlementAnswer,
  ): Promise<Pick<StopResult, "settled" | "deleted">> {
    const { rest, ...withoutRest } = settled;
    if (reason === undefined || !(settled.heldAgain || rest)) return { settled };
    const canceled = await this.#deps.accounting.execute({
      name: "cancel-job",
      job: rest ? restIdOf(job) : job,
      reason,
      by,
    });
    return isRefusal(canceled) ? { settled } : { settled: withoutRest, deleted: true };
  }

  /**
   * Forwards the request, because only the box that prints a job can cancel it. If that box is unreachable,
   * someone must go to the printer.
   */
  async #stopRemotely(
    peers: DocumentPeers,
    request: StopRequest,
    { settler, printer }: Reservation,
  ): Promise<StopResult | Refusal> {
    const { accounting, clock, log } = this.#deps;
    try {
      const signal = clock.timeout(peerTimeoutMs);
      const { body } = await peers.call(settler, peerPath, {
        body: request,
        timeoutMs: peerTimeoutMs,
        signal,
      });
      return JSON.parse(await readBodyText(body)) as StopResult | Refusal;
    } catch (error) {
      log.warn("the box that prints a job does not answer", { box: settler, job: request.job, error });
      const box = accounting.query({ name: "box", id: settler });
      const printerRecord = accounting.query({ name: "printer", printer });
      return refuse("job-prints-elsewhere", {
        box: box?.name ?? settler,
        printer: printerRecord ? displayName(printerRecord) : printer,
      });
    }
  }
}
