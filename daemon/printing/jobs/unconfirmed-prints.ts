// Follows the prints that were settled although their printer did not confirm the cancellation. The box goes on
// asking the printer to cancel them, and charges the pages that it proves in the end. Only IPP counts each job
// by itself: a page counter would by then include other people's pages.
import { z } from "zod";
import type { Accounting } from "#accounting.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { BoxId, JobId, ReservationId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { firstPartOf } from "#domain/jobs/job-parts.ts";
import { isBreakdown } from "#domain/jobs/job-rest.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import type { Clock } from "#runtime/clock.ts";
import { replaceFile } from "#runtime/files.ts";
import { readDispensableFile, type Stored, storedObject } from "#runtime/formats/json-file.ts";
import type { Log } from "#runtime/logs/log.ts";
import { logUnreadableRecord } from "../spool/delivery-records.ts";
import { type DeliveryRecord, type Recall, recallBatch } from "./batches.ts";

interface UnconfirmedPrintsDeps {
  readonly file: string;
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly spool: { deliveryOf(id: JobId): Promise<DeliveryRecord | undefined> };
  readonly recall: Recall;
  readonly clock: Pick<Clock, "now">;
  readonly log: Pick<Log, "warn">;
  readonly box: BoxId;
}

const unconfirmedPrint = z.object({
  reservation: storedObject<Reservation>({ id: z.string() }),
  record: storedObject<DeliveryRecord>(),
  /** The printer's last report that had a count or an end. */
  evidence: storedObject<Evidence>(),
  /** Set once the printer has nothing more to tell, while the report is not booked yet. */
  isOver: z.literal(true).exactOptional(),
});
type UnconfirmedPrint = Stored<typeof unconfirmedPrint>;

/** Long enough for a jam on Friday to be cleared on Monday. */
const followMs = 4 * dayMs;
/** Beyond this number the oldest print is given up; its job stays on the list for review. */
const maxPrints = 100;

export class UnconfirmedPrints {
  readonly #deps: UnconfirmedPrintsDeps;
  readonly #actor: Actor;
  readonly #prints = new Map<ReservationId, UnconfirmedPrint>();
  readonly #asking = new Set<ReservationId>();
  #saving: Promise<void> = Promise.resolve();
  #isClosed = false;

  private constructor(deps: UnconfirmedPrintsDeps) {
    this.#deps = deps;
    this.#actor = { kind: "box", name: deps.box };
  }

  static async open(deps: UnconfirmedPrintsDeps): Promise<UnconfirmedPrints> {
    const prints = new UnconfirmedPrints(deps);
    const stored = await readDispensableFile(deps.file, z.array(unconfirmedPrint), deps.log);
    for (const print of stored ?? []) prints.#prints.set(print.reservation.id, print);
    return prints;
  }

  /** Notes a print on disk if it is about to be settled unconfirmed. Never rejects. */
  async remember(reservation: Reservation, reported: Evidence): Promise<void> {
    const { stoppedBy: _, ...evidence } = reported;
    const isUnconfirmed = evidence.final === "unknown" && evidence.source === "ipp" && isBreakdown(reported);
    if (!reservation.resumable || !isUnconfirmed) return;
    const { spool, log } = this.#deps;
    const { job } = reservation;
    const record = await spool.deliveryOf(firstPartOf(job)).catch(logUnreadableRecord(log, job));
    if (record?.reservation !== reservation.id) return;
    // No erasure reaches this file, so it must not say who released the print.
    const { pinned: _pinned, ...nameless } = record;
    const print = { reservation: { ...reservation, by: this.#actor }, record: nameless, evidence };
    this.#prints.set(reservation.id, print);
    const [oldest] = this.#prints.keys();
    if (oldest && this.#prints.size > maxPrints) this.#prints.delete(oldest);
    await this.#save();
  }

  /** Asks about each print once. Passes may overlap, but never on one print. */
  async pass(): Promise<void> {
    const { accounting, log } = this.#deps;
    const following = [...this.#prints].map(async ([id, print]) => {
      if (this.#asking.has(id) || accounting.query({ name: "reservation", id })) return;
      this.#asking.add(id);
      await this.#follow(print)
        .catch((error: unknown) => log.warn("late pages are not booked yet", { error, reservation: id }))
        .finally(() => this.#asking.delete(id));
    });
    await Promise.all(following);
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.#saving;
  }

  async #follow(before: UnconfirmedPrint): Promise<void> {
    const { accounting, clock, log } = this.#deps;
    const { reservation, evidence, isOver } = before.isOver ? before : await this.#ask(before);
    const isExpired = clock.now() - reservation.at > followMs;
    if (this.#isClosed || !(isOver || isExpired)) return;
    const booked = await accounting.execute({
      name: "settle-late-pages",
      reservation,
      evidence,
      by: this.#actor,
    });
    if (isRefusal(booked)) {
      // The box may be cut off, or the settlement may still be in its journal.
      if (booked.refused !== "job-not-possible" && !isExpired) return;
      log.warn("late pages are not charged", { reservation: reservation.id, refused: booked.refused });
    }
    this.#prints.delete(reservation.id);
    await this.#save();
  }

  async #ask(print: UnconfirmedPrint): Promise<UnconfirmedPrint> {
    const { reservation, record } = print;
    const report = await recallBatch(this.#deps.recall, reservation, record, AbortSignal.abort()).catch(
      () => undefined,
    );
    if (!report) return print;
    const hasEnded = report.final !== "unknown";
    const isForgotten = !hasEnded && !report.keeps && (report.impressions ?? report.sheets) === undefined;
    const hasMoved = (report.impressions ?? 0) > (print.evidence.impressions ?? 0);
    if (!hasEnded && !isForgotten && !hasMoved) return print;
    const updated: UnconfirmedPrint = {
      ...print,
      ...(isForgotten ? {} : { evidence: report }),
      ...(hasEnded || isForgotten ? { isOver: true } : {}),
    };
    this.#prints.set(reservation.id, updated);
    await this.#save();
    return updated;
  }

  #save(): Promise<void> {
    const { file, log } = this.#deps;
    if (this.#isClosed) return this.#saving;
    this.#saving = this.#saving
      .then(() => replaceFile(file, JSON.stringify([...this.#prints.values()])))
      .catch((error: unknown) => log.warn("the list of unconfirmed prints was not saved", { error }));
    return this.#saving;
  }
}
