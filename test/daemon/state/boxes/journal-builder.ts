// Builds in memory the journal that a box writes while it is cut off, entry by entry.
import { defined } from "#domain/defined.ts";
import {
  type BoxId,
  type CommandId,
  type JobId,
  journalledReservationId,
  type ReservationId,
  reservationId,
  type UserId,
  userAccount,
} from "#domain/ids.ts";
import { computeSettlement } from "#domain/jobs/charges/final-charge.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { type Money, money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { decide } from "#state/decide/index.ts";
import type { JournalEntry, JournalFact } from "#state/journal.ts";
import { keys } from "#state/storage/keys.ts";
import { View } from "#state/storage/transaction-view.ts";
import { amelie, asAmelie, byBox, hall, operator, printedEvidence } from "../school.ts";
import type { World } from "../world.ts";

export class JournalBuilder {
  readonly entries: JournalEntry[] = [];
  readonly box: BoxId;
  readonly #world: World;
  epoch = 1;

  constructor(world: World, box: BoxId) {
    this.#world = world;
    this.box = box;
  }

  write(fact: JournalFact): JournalEntry {
    const after = this.entries.at(-1)?.hash ?? "";
    const sequence = this.entries.length + 1;
    const entry = {
      epoch: this.epoch,
      sequence,
      after,
      at: this.#world.now,
      fact,
      hash: `${this.box}-${sequence}`,
    };
    this.entries.push(entry);
    return entry;
  }

  /**
   * Builds the credit reservation that the cut-off box makes for a job. The price comes from the current
   * state, and the money from the credit lent to the box (its allowance).
   */
  reserve(
    job: string,
    more: { readonly allowance?: boolean; readonly owed?: Money; readonly by?: Reservation["by"] } = {},
  ): Reservation {
    const command = {
      name: "reserve",
      by: more.by ?? asAmelie,
      job: job as JobId,
      printer: hall,
      settler: this.box,
    } as const;
    const stamp = { at: this.#world.now, box: this.box, order: 0, journal: this.entries.length + 1 };
    const account = keys.account(userAccount(amelie));
    const view = new View((key) => {
      const found = this.#world.records.get(key) ?? { value: undefined, revision: 0 };
      // Treat the user's account as unlimited. A cut-off box knows only the credit lent to it, and in these
      // tests that credit always suffices.
      return key === account && found.value ? { ...found, value: { ...found.value, limited: false } } : found;
    }, stamp);
    const decided = decide(command, view);
    if (isRefusal(decided)) throw new Error(JSON.stringify(decided));
    const made = view.get(keys.reservation(decided.id)) as Reservation;
    const { allowance = true, owed } = more;
    const holds = made.holds.map((hold) => ({
      ...hold,
      ...(allowance ? { allowance: this.epoch } : {}),
      ...defined({ owed }),
    }));
    const reservation = { ...made, holds };
    const instead = reservationId(made.job, this.box, this.epoch, made.attempt);
    if (reservation.id !== journalledReservationId(instead, stamp.journal)) throw new Error(reservation.id);
    this.write({ kind: "reserved", command, reservation, instead });
    return reservation;
  }

  settle(reservation: Reservation, impressions = reservation.quote.impressions): void {
    const command = {
      name: "settle",
      by: byBox,
      reservation: reservation.id,
      evidence: printedEvidence(impressions),
    } as const;
    const { job, by, order, quote } = reservation;
    const settlement = computeSettlement(reservation, command.evidence, undefined);
    this.write({
      kind: "settled",
      command,
      settlement,
      of: { job, by, user: amelie, login: "amelie", ...(order ? { order, whole: quote } : {}) },
    });
  }

  void(reservation: { readonly id: ReservationId; readonly job: JobId }): void {
    const { id, job } = reservation;
    this.write({
      kind: "voided",
      command: { name: "void", by: byBox, reservation: id, job, reason: "nothing was sent" },
    });
  }

  pay(
    id: string,
    amount: number,
    { here = true, user = amelie }: { readonly here?: boolean; readonly user?: UserId } = {},
  ): void {
    const command = {
      name: "top-up",
      by: operator,
      id: id as CommandId,
      user,
      amount: money(amount),
      reason: "cash",
    } as const;
    this.write({ kind: "paid-in", command, here });
  }

  giveBack(amount: number): void {
    this.write({ kind: "returned", account: userAccount(amelie), amount: money(amount) });
  }

  /**
   * Sends these journal entries (by default all) to the cluster to be applied, as the box does when it
   * reconnects.
   */
  drain(entries: readonly JournalEntry[] = this.entries): ReturnType<World["execute"]> {
    const before = this.#world.from;
    this.#world.from = this.box;
    try {
      return this.#world.execute({ name: "drain", by: byBox, box: this.box, entries });
    } finally {
      this.#world.from = before;
    }
  }
}
