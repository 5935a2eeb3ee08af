// Recovers after a power cut by ending each open credit reservation exactly once. A delivery record is
// written to disk before a job is sent to a printer. If a job has no such record, nothing was sent, so its
// reservation is voided. If it has one, the document is never resent. Instead the printer is asked what it
// printed. Pages proven to have printed are charged, and the rest is listed for an administrator. If the
// box was declared dead meanwhile, the reservation is gone, and the pages are reported by the record's copy of it.
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, ReservationId } from "#domain/ids.ts";
import { type Evidence, type Stop, withStop } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { firstPartOf } from "#domain/jobs/job-parts.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money, zero } from "#domain/money/money.ts";
import { isRefusal, isRefusedUnasked, refuse } from "#domain/refusal.ts";
import { totalAmount } from "#domain/sum.ts";
import type { BoxBasics } from "#runtime/box-basics.ts";
import { isFault } from "#runtime/faults.ts";
import type { SettlementAnswer } from "#state/decide/jobs/settle.ts";
import { type DeliveryRecord, type Recall, recallBatch } from "./batches.ts";
import { tellOfConfirmedJob } from "./refused-release.ts";
import type { Releases } from "./release.ts";
import { isOrphaned, ReservationClosed } from "./settlements.ts";

export interface RecoveryDeps extends Pick<BoxBasics, "clock" | "log" | "box"> {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly spool: {
    deliveryOf(id: JobId): Promise<DeliveryRecord | undefined>;
    deliveryIds(): Promise<readonly JobId[]>;
    clearDelivery(id: JobId): Promise<void>;
  };
  readonly releases: Pick<Releases, "knows" | "settle">;
  readonly recall: Recall;
}

/**
 * How long a printer may stay unreachable, counted from the first query. After that, its job is charged for
 * the pages that are proven to have printed.
 */
export const unreachablePrinterTimeoutMs = 15 * 60_000;

/**
 * The print result to assume if the delivery record is damaged. Something may have been sent, but the
 * printer's job cannot be identified.
 */
const damagedRecordEvidence: Evidence = {
  source: "quote",
  final: "unknown",
  sent: true,
  reasons: ["delivery-record-damaged"],
};

interface StopState {
  readonly signal: AbortController;
  readonly over: PromiseWithResolvers<SettlementAnswer>;
  /** The first request to stop the job. */
  first?: Stop;
}

/**
 * Ends this box's open credit reservations that no print in progress is handling, such as those left by a
 * crash.
 */
export class Recovery {
  readonly #deps: RecoveryDeps;
  readonly #resolving = new Set<ReservationId>();
  /** For each reservation whose printer has not responded, the time of the first query. */
  readonly #silentSince = new Map<ReservationId, number>();
  /** Stop requests by reservation. Once the printer responds, it is told to cancel the job. */
  readonly #stops = new Map<ReservationId, StopState>();
  /** Prints that were sent before this box was declared dead, and whose pages it has not reported. */
  readonly #orphans = new Map<ReservationId, { reservation: Reservation; record: DeliveryRecord }>();
  /** All records of earlier epochs than this one are in `#orphans`. */
  #searchedEpoch = 1;
  readonly #actor: Actor;

  constructor(deps: RecoveryDeps) {
    this.#deps = deps;
    this.#actor = { kind: "box", name: deps.box };
  }

  /**
   * Tries once to end each of this box's open credit reservations that no print in progress is handling. Runs
   * at start, then every few seconds.
   */
  async pass(): Promise<void> {
    const ownReservations = this.#deps.accounting
      .query({ name: "reservations" })
      .filter((reservation) => reservation.settler === this.#deps.box);
    await Promise.all([...ownReservations.map((each) => this.#resolve(each)), this.#reportOrphans()]);
  }

  async #reportOrphans(): Promise<void> {
    const { accounting, log, box } = this.#deps;
    const epoch = accounting.query({ name: "box-epoch", box });
    if (epoch > this.#searchedEpoch)
      await this.#findOrphans(epoch).catch((error: unknown) =>
        log.warn("delivery records not read yet; tried again shortly", { error }),
      );
    await Promise.all(
      [...this.#orphans.values()].map(({ reservation, record }) =>
        this.#attempt(reservation, () => this.#settle(reservation, record)),
      ),
    );
  }

  /** A running print reports its own pages, so its record is looked at again later. */
  async #findOrphans(epoch: number): Promise<void> {
    const { accounting, spool, releases } = this.#deps;
    let isComplete = true;
    for (const id of await spool.deliveryIds()) {
      const wasRunning = releases.knows(id);
      const record = await this.#recordOf(id);
      if (record === "damaged" || !record || !isOrphaned(accounting, record.pinned)) continue;
      if (wasRunning || releases.knows(id)) isComplete = false;
      else this.#orphans.set(record.reservation, { reservation: record.pinned, record });
    }
    if (isComplete) this.#searchedEpoch = epoch;
  }

  /**
   * Asks the printer to cancel a job that a crash left there. Resolves with the settlement, however long the
   * printer takes to respond.
   */
  stop(reservation: ReservationId, by: Actor, keepsRest = false): Promise<SettlementAnswer> {
    const stop = this.#stopOf(reservation);
    stop.first ??= { by, keepsRest };
    stop.signal.abort();
    return stop.over.promise;
  }

  #stopOf(reservation: ReservationId) {
    const stop: StopState = this.#stops.get(reservation) ?? {
      signal: new AbortController(),
      over: Promise.withResolvers<SettlementAnswer>(),
    };
    this.#stops.set(reservation, stop);
    return stop;
  }

  #finishStop(reservation: ReservationId, settled: SettlementAnswer): void {
    this.#stops.get(reservation)?.over.resolve(settled);
    this.#stops.delete(reservation);
  }

  async #resolve(reservation: Reservation): Promise<void> {
    if (this.#deps.releases.knows(reservation.job)) return;
    await this.#attempt(reservation, async () => {
      const record = await this.#recordOf(reservation.job);
      if (record === "damaged")
        this.#finishStop(
          reservation.id,
          await this.#deps.releases.settle(reservation.job, reservation, damagedRecordEvidence),
        );
      else if (record?.reservation === reservation.id) await this.#settle(reservation, record);
      else await this.#void(reservation);
    });
  }

  async #attempt({ id }: Reservation, resolve: () => Promise<void>): Promise<void> {
    if (this.#resolving.has(id)) return;
    this.#resolving.add(id);
    try {
      await resolve();
    } catch (error) {
      if (error instanceof ReservationClosed) {
        this.#stops.delete(id);
        if (!isRefusedUnasked(error.refusal)) this.#orphans.delete(id);
      } else this.#deps.log.warn("not resolved yet; tried again shortly", { error, reservation: id });
    } finally {
      this.#resolving.delete(id);
    }
  }

  async #recordOf(job: JobId): Promise<DeliveryRecord | "damaged" | undefined> {
    try {
      return await this.#deps.spool.deliveryOf(firstPartOf(job));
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
      by: this.#actor,
    });
    if (isRefusal(voided)) return;
    this.#deps.log.info("reservation voided, job held again", { job: reservation.job });
    const job = this.#deps.accounting.query({ name: "job", id: reservation.job });
    // An order goes on waiting in the print room, whose staff release it again.
    const isOwnersTurn = reservation.by.kind !== "box" && !job?.unsent && job?.order === undefined;
    if (isOwnersTurn && !this.#stops.has(reservation.id))
      void tellOfConfirmedJob(this.#deps, reservation, refuse("job-waited-too-long"));
    const refunded = money(totalAmount(reservation.holds));
    this.#finishStop(reservation.id, {
      charged: zero,
      refunded,
      impressions: 0,
      verified: true,
      heldAgain: true,
    });
  }

  async #settle(reservation: Reservation, record: DeliveryRecord): Promise<void> {
    const evidence = await this.#fetchEvidence(reservation, record);
    if (!evidence) return;
    const finalEvidence = withStop(evidence, this.#stops.get(reservation.id)?.first);
    this.#finishStop(
      reservation.id,
      await this.#deps.releases.settle(reservation.job, reservation, finalEvidence),
    );
    this.#orphans.delete(reservation.id);
  }

  /**
   * Asks the printer what it printed of an interrupted job; undefined while it is unreachable and may still
   * respond.
   */
  async #fetchEvidence(reservation: Reservation, record: DeliveryRecord): Promise<Evidence | undefined> {
    const { clock, log, recall } = this.#deps;
    const since = this.#silentSince.get(reservation.id) ?? clock.monotonic();
    try {
      const evidence = await recallBatch(
        recall,
        reservation,
        record,
        this.#stopOf(reservation.id).signal.signal,
      );
      this.#silentSince.delete(reservation.id);
      return evidence;
    } catch (error) {
      this.#silentSince.set(reservation.id, since);
      if (clock.monotonic() - since < unreachablePrinterTimeoutMs) {
        log.warn("printer silent, asked again shortly", {
          error,
          reservation: reservation.id,
          printer: reservation.printer,
        });
        return undefined;
      }
      this.#silentSince.delete(reservation.id);
      return {
        source: "quote",
        final: "unknown",
        sent: true,
        reasons: ["printer-silent"],
        ...defined({ firstBatch: record.firstBatch }),
      };
    }
  }
}
