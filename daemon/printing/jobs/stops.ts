// Stops jobs that are being printed, at any box. Pages that came out are charged and the rest refunded, as at any other end of a release;
// the answer says so, or that the printer has not reported yet.
import type { Accounting } from "../../accounting.ts";
import type { BoxId, JobId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { displayName } from "../../domain/printing.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { Reservation } from "../../domain/reservation.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import type { SettlementAnswer, StopResult } from "../../state/decide/settle.ts";
import { type DocumentPeers, textOf } from "./remote-documents.ts";
import type { Recovery } from "./recovery.ts";
import type { Releases } from "./release.ts";

export interface StopRequest {
  readonly job: JobId;
  readonly by: Actor;
  /** Deletes the job if it is held again because nothing came out, with this reason. */
  readonly delete?: string;
}

export interface StopsParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly releases: Pick<Releases, "running">;
  readonly recovery: Pick<Recovery, "stop">;
  /** Absent: this box works alone. */
  readonly peers?: DocumentPeers;
  readonly clock: Pick<Clock, "sleep" | "timeout">;
  readonly log: Pick<Log, "warn">;
  readonly box: BoxId;
}

const path = "stop";
/** Most printers confirm a cancel within two or three seconds; who presses a button waits no longer than this. */
export const stopPatienceMs = 4_000;
const peerPatienceMs = stopPatienceMs + 2_000;

/** Stops a job here, or asks the box that prints it. */
export class Stops {
  readonly #parts: StopsParts;

  constructor(parts: StopsParts) {
    this.#parts = parts;
    parts.peers?.serve(path, async ({ body }) => {
      const request = JSON.parse(await textOf(body)) as StopRequest;
      const reservation = this.#reservationOf(request.job);
      return { body: reservation ? await this.#here(request, reservation) : refuse("job-not-possible") };
    });
  }

  /** Says whether the job is at a printer, or waits for one. */
  isPrinting(job: JobId): boolean {
    return this.#reservationOf(job) !== undefined;
  }

  async stop(request: StopRequest): Promise<StopResult | Refusal> {
    const { accounting, box, peers } = this.#parts;
    const reservation = this.#reservationOf(request.job);
    if (!reservation)
      return refuse(accounting.query({ name: "job", id: request.job }) ? "job-not-printing" : "job-not-found");
    if (reservation.settler === box || !peers) return this.#here(request, reservation);
    return this.#there(peers, request, reservation);
  }

  #reservationOf(id: JobId): Reservation | undefined {
    const { accounting, releases } = this.#parts;
    const running = releases.running(id);
    if (running) return running.reservation;
    const reservation = accounting.query({ name: "job", id })?.reservation;
    return reservation && accounting.query({ name: "reservation", id: reservation });
  }

  async #here(request: StopRequest, { id, printer }: Reservation): Promise<StopResult> {
    const { releases, recovery, clock, log } = this.#parts;
    const running = releases.running(request.job);
    running?.stop(request.by);
    const over = (running ? running.done : recovery.stop(id, request.by)).then((settled) =>
      this.#over(request, settled),
    );
    const known = over.catch((error: unknown) => {
      log.warn("a job was stopped, and its end is not known here", { job: request.job, error });
      return {};
    });
    return { printer, ...(await Promise.race([known, clock.sleep(stopPatienceMs).then(() => ({}))])) };
  }

  async #over(
    { job, by, delete: reason }: StopRequest,
    settled: SettlementAnswer,
  ): Promise<Pick<StopResult, "settled" | "deleted">> {
    if (reason === undefined || !settled.heldAgain) return { settled };
    const gone = await this.#parts.accounting.execute({ name: "cancel-job", job, reason, by });
    return isRefusal(gone) ? { settled } : { settled, deleted: true };
  }

  /** Only the box that prints a job can tell the printer; where that one is silent, a person has to go there. */
  async #there(
    peers: DocumentPeers,
    request: StopRequest,
    { settler, printer }: Reservation,
  ): Promise<StopResult | Refusal> {
    const { accounting, clock, log } = this.#parts;
    try {
      const signal = clock.timeout(peerPatienceMs);
      const { body } = await peers.call(settler, path, { body: request, timeoutMs: peerPatienceMs, signal });
      return JSON.parse(await textOf(body)) as StopResult | Refusal;
    } catch (error) {
      log.warn("the box that prints a job does not answer", { box: settler, job: request.job, error });
      const box = accounting.query({ name: "box", id: settler });
      const at = accounting.query({ name: "printer", printer });
      return refuse("job-prints-elsewhere", {
        box: box?.name ?? settler,
        printer: at ? displayName(at) : printer,
      });
    }
  }
}
