// Recovers after a power cut: pairs open reservations with delivery records and ends each exactly once. Without a record nothing was sent:
// void. With one the document is never sent again: the printer is asked, what is proven is settled, and the rest is listed for an
// administrator.
import type { Accounting } from "../../accounting.ts";
import { type Evidence, stoppedBy } from "../../domain/evidence.ts";
import type { BoxId, JobId, ReservationId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { money, zero } from "../../domain/money.ts";
import { isRefusal } from "../../domain/refusal.ts";
import type { Reservation } from "../../domain/reservation.ts";
import type { Clock } from "../../runtime/clock.ts";
import { isFault } from "../../runtime/faults.ts";
import type { Log } from "../../runtime/log.ts";
import type { SettlementAnswer } from "../../state/decide/settle.ts";
import { ReservationClosed, type Releases } from "./release.ts";

export interface DeliveryRecord {
  readonly reservation: ReservationId;
  readonly handle?: string;
  readonly uri?: string;
}

export interface RecoveryDeps {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly spool: {
    deliveryOf(id: JobId): Promise<DeliveryRecord | undefined>;
    clearDelivery(id: JobId): Promise<void>;
  };
  readonly releases: Pick<Releases, "knows" | "settle">;
  /** Asks the printer what became of it: throws while the printer cannot be reached, `unknown` when it answers and cannot tell. */
  readonly recall: (
    reservation: Reservation,
    handle: string | undefined,
    uri: string | undefined,
    /** Aborts when a person stops the job. */
    stop: AbortSignal,
  ) => Promise<Evidence>;
  readonly clock: Clock;
  readonly log: Log;
  readonly box: BoxId;
}

/** Time for which a printer may stay silent, from the first question, before its job is settled on what is proven. */
export const giveUpMs = 15 * 60_000;

/** There was a record, so something may have left; the job at the printer is unknown. */
const unreadable: Evidence = {
  source: "quote",
  final: "unknown",
  sent: true,
  reasons: ["delivery-record-damaged"],
};

interface Stop {
  readonly signal: AbortController;
  readonly over: PromiseWithResolvers<SettlementAnswer>;
  /** First actor who asked for it. */
  by?: Actor;
}

/** Ends the open reservations of this box that no running release looks after. */
export class Recovery {
  readonly #deps: RecoveryDeps;
  readonly #asking = new Set<ReservationId>();
  /** Time of the first question about a reservation, for each printer that has not answered. */
  readonly #silentSince = new Map<ReservationId, number>();
  /** Jobs that a person stops: once the printer answers, it is told to cancel. */
  readonly #stops = new Map<ReservationId, Stop>();
  readonly #by: Actor;

  constructor(deps: RecoveryDeps) {
    this.#deps = deps;
    this.#by = { kind: "box", name: deps.box };
  }

  /** One pass over every open reservation of this box that no running release looks after. Run at start, then every few seconds. */
  async pass(): Promise<void> {
    const mine = this.#deps.accounting
      .query({ name: "reservations" })
      .filter((reservation) => reservation.settler === this.#deps.box);
    await Promise.all(mine.map((reservation) => this.#resolve(reservation)));
  }

  /** Has the printer cancel a job that a crash left there. Answers with what came of it, however long the printer is silent. */
  stop(reservation: ReservationId, by: Actor): Promise<SettlementAnswer> {
    const stop = this.#stopOf(reservation);
    stop.by ??= by;
    stop.signal.abort();
    return stop.over.promise;
  }

  #stopOf(reservation: ReservationId) {
    const stop: Stop = this.#stops.get(reservation) ?? {
      signal: new AbortController(),
      over: Promise.withResolvers<SettlementAnswer>(),
    };
    this.#stops.set(reservation, stop);
    return stop;
  }

  #over(reservation: ReservationId, settled: SettlementAnswer): void {
    this.#stops.get(reservation)?.over.resolve(settled);
    this.#stops.delete(reservation);
  }

  async #resolve(reservation: Reservation): Promise<void> {
    if (this.#deps.releases.knows(reservation.job) || this.#asking.has(reservation.id)) return;
    this.#asking.add(reservation.id);
    try {
      const record = await this.#recordOf(reservation.job);
      if (record === "damaged")
        this.#over(
          reservation.id,
          await this.#deps.releases.settle(reservation.job, reservation, unreadable),
        );
      else if (record?.reservation === reservation.id) await this.#settle(reservation, record);
      else await this.#void(reservation);
    } catch (error) {
      if (error instanceof ReservationClosed) this.#stops.delete(reservation.id);
      else
        this.#deps.log.warn("not resolved yet; tried again shortly", { error, reservation: reservation.id });
    } finally {
      this.#asking.delete(reservation.id);
    }
  }

  async #recordOf(job: JobId): Promise<DeliveryRecord | "damaged" | undefined> {
    try {
      return await this.#deps.spool.deliveryOf(job);
    } catch (error) {
      if (!isFault(error, "data-damaged")) throw error;
      this.#deps.log.error("a delivery record is damaged; what was sent is not known", { error, job });
      return "damaged";
    }
  }

  async #void(reservation: Reservation): Promise<void> {
    const voided = await this.#deps.accounting.execute({
      name: "void",
      reservation: reservation.id,
      job: reservation.job,
      reason: "stopped before anything was sent",
      by: this.#by,
    });
    if (isRefusal(voided)) return;
    this.#deps.log.info("reservation voided, job held again", { job: reservation.job });
    const refunded = money(reservation.holds.reduce((sum, { amount }) => sum + amount, 0));
    this.#over(reservation.id, { charged: zero, refunded, impressions: 0, verified: true, heldAgain: true });
  }

  async #settle(reservation: Reservation, record: DeliveryRecord): Promise<void> {
    const evidence = await this.#ask(reservation, record);
    if (!evidence) return;
    const told = stoppedBy(evidence, this.#stops.get(reservation.id)?.by);
    this.#over(reservation.id, await this.#deps.releases.settle(reservation.job, reservation, told));
  }

  /** Evidence, or undefined while the printer is silent and may yet answer. */
  async #ask(reservation: Reservation, { handle, uri }: DeliveryRecord): Promise<Evidence | undefined> {
    const { clock, log, recall } = this.#deps;
    const since = this.#silentSince.get(reservation.id) ?? clock.monotonic();
    try {
      const evidence = await recall(reservation, handle, uri, this.#stopOf(reservation.id).signal.signal);
      this.#silentSince.delete(reservation.id);
      return evidence;
    } catch (error) {
      this.#silentSince.set(reservation.id, since);
      if (clock.monotonic() - since < giveUpMs) {
        log.warn("printer silent, asked again shortly", {
          error,
          reservation: reservation.id,
          printer: reservation.printer,
        });
        return undefined;
      }
      this.#silentSince.delete(reservation.id);
      return { source: "quote", final: "unknown", sent: true, reasons: ["printer-silent"] };
    }
  }
}
