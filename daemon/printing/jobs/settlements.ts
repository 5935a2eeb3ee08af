// Commits the charge of a print, and cleans up what the print left in the spool.
import type { Accounting } from "#accounting.ts";
import type { JobId } from "#domain/ids.ts";
import { listHabitsShown, withIgnoredOptions } from "#domain/jobs/charges/ignored-options.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { firstPartOf } from "#domain/jobs/job-parts.ts";
import { isRefusal, isRefusedUnasked, type Refusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { Command } from "#state/commands.ts";
import type { SettlementAnswer } from "#state/decide/jobs/settle.ts";
import type { HabitBook } from "../printers/habit-book.ts";
import { logUnreadableRecord } from "../spool/delivery-records.ts";
import type { DeliveryRecord } from "./batches.ts";
import type { RemoteDocuments } from "./remote-documents.ts";
import type { UnconfirmedPrints } from "./unconfirmed-prints.ts";

export interface SettlementDeps {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly spool: {
    deliveryOf?(id: JobId): Promise<DeliveryRecord | undefined>;
    clearDelivery(id: JobId): Promise<void>;
  };
  readonly documents?: Pick<RemoteDocuments, "leave">;
  readonly unconfirmed?: Pick<UnconfirmedPrints, "remember">;
  readonly habits?: Pick<HabitBook, "of" | "learn">;
  /** Says whether printed documents stay in the spool, for reprints. */
  readonly keepsPrinted?: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Delay between attempts to commit a job's final charge. Meanwhile the printer's report is kept in memory,
 * and the delivery record stays on disk.
 */
const settleRetryMs = 1_000;

/** Says whether a reservation's box was declared dead since, which ends the reservation without its pages. */
export const isOrphaned = (
  accounting: Pick<Accounting, "query">,
  reservation: Reservation | undefined,
): reservation is Reservation =>
  reservation !== undefined &&
  (reservation.epoch ?? 1) < accounting.query({ name: "box-epoch", box: reservation.settler });

export class Settlements {
  readonly #deps: SettlementDeps;
  #stopped = false;

  constructor(deps: SettlementDeps) {
    this.#deps = deps;
  }

  /**
   * Commits the charge for a print attempt, retrying until the store responds, and cleans up what the attempt
   * left in the spool.
   */
  async settle(job: JobId, reservation: Reservation, reported: Evidence): Promise<SettlementAnswer> {
    const evidence = this.#addIgnoredOptions(job, reservation, reported);
    await this.#deps.unconfirmed?.remember(reservation, evidence);
    const settled = await this.#commitSettlement(reservation, evidence);
    await this.#removeForeignDocument(job);
    // If the job or its rest waits, clear its delivery record, so that it does not look half sent. An ended job's
    // record is deleted with its spool file, unless that is kept. If clearing fails, the stale record is harmless
    // and the next attempt replaces it.
    if (settled.heldAgain || settled.rest || this.#deps.keepsPrinted?.()) await this.#clearRecord(job);
    return settled;
  }

  #clearRecord(job: JobId): Promise<void> {
    return this.#deps.spool
      .clearDelivery(firstPartOf(job))
      .catch((error: unknown) => this.#deps.log.warn("delivery record not cleared", { error, job }));
  }

  /** Reports the pages of a reservation that has ended. Its job may have been released again since. */
  async #reportOrphan(command: Command<"settle">, pinned: Reservation): Promise<void> {
    const { accounting, spool, log } = this.#deps;
    const isReported = isOrphaned(accounting, pinned);
    if (isRefusedUnasked(await accounting.execute({ ...command, pinned })) || !isReported) return;
    const record = await spool
      .deliveryOf?.(firstPartOf(pinned.job))
      .catch(logUnreadableRecord(log, pinned.job));
    if (record?.reservation === pinned.id) await this.#clearRecord(pinned.job);
  }

  #addIgnoredOptions(id: JobId, reservation: Reservation, evidence: Evidence): Evidence {
    const { accounting, habits } = this.#deps;
    if (!habits) return evidence;
    const { printer, ticket } = reservation;
    const profile = accounting.query({ name: "printer", printer })?.evidence;
    const asked = accounting.query({ name: "job", id })?.ticket ?? ticket;
    void habits.learn(printer, listHabitsShown(reservation, evidence, profile));
    return withIgnoredOptions(evidence, reservation, asked, { habits: habits.of(printer), profile });
  }

  /** Destroys the local copy of another box's document. If that fails, the next start destroys it. */
  async #removeForeignDocument(id: JobId): Promise<void> {
    const { documents, accounting, log } = this.#deps;
    const job =
      documents &&
      (accounting.query({ name: "job", id }) ?? accounting.query({ name: "ended-job", id })?.job);
    if (job)
      await documents
        .leave(job)
        .catch((error: unknown) => log.warn("a copy of a document was not destroyed", { error, job: id }));
  }

  async #commitSettlement(reservation: Reservation, evidence: Evidence): Promise<SettlementAnswer> {
    const command = { name: "settle", reservation: reservation.id, evidence, by: reservation.by } as const;
    for (;;) {
      try {
        const settled = await this.#deps.accounting.execute(command);
        if (!isRefusal(settled)) return settled;
        await this.#reportOrphan(command, reservation);
        throw new ReservationClosed(settled);
      } catch (error) {
        if (!isFault(error) || error.retry === "never" || this.#stopped) throw error;
        await this.#deps.clock.sleep(settleRetryMs);
      }
    }
  }

  /** Stops retrying. What is not settled is left to the recovery after the next start. */
  close(): void {
    this.#stopped = true;
  }
}

/** Thrown when the reservation was already settled or voided; the ledger has the outcome. */
export class ReservationClosed extends Error {
  override readonly name = "AlreadyOver";
  readonly refusal: Refusal;
  constructor(refusal: Refusal) {
    super(refusal.refused);
    this.refusal = refusal;
  }
}
