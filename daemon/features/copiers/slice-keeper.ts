// Keeps money reserved for the session at a copier: for the pages that are not booked yet, and the next few.
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { mapUse, noUse, type QuotaUse } from "#domain/limits/quota-usage.ts";
import { sliceLifetimeMs } from "#domain/money/copier-slice.ts";
import { money, zero } from "#domain/money/money.ts";
import type { CopierTerms } from "#domain/printers/copier.ts";
import { isRefusedUnasked } from "#domain/refusal.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import { priceUnbookedPages, sumQuotaUse } from "./allowed-functions.ts";
import type { Slice, UnbookedPages } from "./copier-state-file.ts";
import type { PageBookingParts } from "./page-booking.ts";
import { maxPageGapMs } from "./sessions.ts";

/** What a fast copier makes between two readings of its counters. */
const sidesAhead = 5;
const renewEveryMs = sliceLifetimeMs / 4;

/** Returns the slice that a session needs. It needs none if neither purse nor quota limits it. */
export function computeSlice(
  user: UserId,
  terms: CopierTerms,
  unbooked: readonly UnbookedPages[],
  now: number,
): Slice | undefined {
  const made = money(priceUnbookedPages(unbooked, terms).cost);
  const dearest = Math.max(0, ...terms.functions.map((each) => terms.prices[each]));
  // In a pause the person may switch to printing, which may use all the credit that the copies have not used.
  const isPaused = made > 0 && !terms.purse && unbooked.every(({ at }) => now - at > maxPageGapMs);
  const use = sumQuotaUse(unbooked, terms);
  const capped =
    use.pages + use.amount > 0 && (terms.pages ?? terms.colorPages ?? terms.amount) !== undefined
      ? { use: { ...use, sheets: use.pages }, ...defined({ activity: terms.countedActivity }) }
      : undefined;
  // An amount of 0 would end the slice, which free copies need for their quotas.
  const amount = money(Math.max(made + (isPaused ? 0 : sidesAhead * dearest), capped ? 1 : 0));
  const offered = sumOfferedPages(terms, unbooked);
  return terms.credit === undefined && !capped
    ? undefined
    : { user, purse: terms.purse ?? "credit", amount, made, ...defined({ offered, capped }) };
}

/** Returns what is offered of a run's pages, if a few more of its kind follow. */
function sumOfferedPages(terms: CopierTerms, unbooked: readonly UnbookedPages[]): QuotaUse | undefined {
  const { offer } = terms;
  const last = unbooked.at(-1);
  if (!offer || !last) return undefined;
  const color = last.color > 0 ? sidesAhead : 0;
  const next = { service: last.service, at: last.at, mono: sidesAhead - color, color };
  const { left } = priceUnbookedPages([...unbooked, next], terms).offer ?? offer;
  return mapUse((measure) => (offer.left[measure] ?? 0) - (left[measure] ?? 0));
}

/** Slices with the same key hold money in the same accounts. */
const keyOf = ({ user, purse, capped }: Slice): string =>
  JSON.stringify([user, purse, capped !== undefined, capped?.activity]);

export class SliceKeeper {
  readonly #parts: PageBookingParts;
  readonly #enqueue = createSerialQueue();
  #wanted: Slice | undefined;
  #sent: Slice | undefined;
  #sentAt = 0;
  /** The slices of ended sessions, which stay until their pages are booked. */
  #waiting: readonly Slice[] = [];
  /** When a request about each slice of the copier's record was last sent. */
  readonly #requestedAt = new Map<string, number>();
  readonly #startedAt: number;

  constructor(parts: PageBookingParts) {
    this.#parts = parts;
    this.#startedAt = parts.clock.monotonic();
  }

  get wanted(): Slice | undefined {
    return this.#wanted;
  }

  /** Never rejects. The lock must not wait for it, since a voter may be slow to answer. */
  keep(slice: Slice | undefined): Promise<void> {
    this.#wanted = slice;
    return this.#enqueue(() => this.#update());
  }

  /** Frees a user's credit, also of a slice that was reserved before the box restarted. */
  free(user: UserId): Promise<void> {
    return this.#enqueue(async () => {
      await this.#send({ user, purse: "credit", amount: zero, made: zero });
    });
  }

  async #update(): Promise<void> {
    const [before, after] = [this.#sent, this.#wanted];
    const isOver = before && (before.user !== after?.user || before.purse !== after.purse);
    const ended = isOver ? [...this.#waiting, before] : this.#waiting;
    const { unbooked } = this.#parts.file.record;
    this.#waiting = ended.filter(
      ({ user }) => user !== after?.user && unbooked.some((each) => each.user === user),
    );
    for (const each of ended) if (!this.#waiting.includes(each)) await this.#send({ ...each, amount: zero });
    const now = this.#parts.clock.monotonic();
    await this.#confirmEnds(now, [after, ...this.#waiting]);
    if (JSON.stringify(before) === JSON.stringify(after) && now - this.#sentAt < renewEveryMs) return;
    this.#sent = after;
    this.#sentAt = now;
    // A renewal without `capped` would leave the quotas' slices as they are.
    if (!isOver && before?.capped && after && !after.capped)
      await this.#send({ ...after, capped: { ...before.capped, use: noUse } });
    else if (after) await this.#send(after);
  }

  /**
   * The end of a slice may be lost in a crash, refused during a cut, or overtaken by a delayed renewal. Its copies
   * would then be paid, and stay reserved for a day as well. So it is ended again, until the cluster confirms that.
   */
  async #confirmEnds(now: number, open: readonly (Slice | undefined)[]): Promise<void> {
    const { file } = this.#parts;
    for (const slice of file.record.slices ?? []) {
      const key = keyOf(slice);
      const isInUse = [...open, ...file.record.unbooked].some((each) => each?.user === slice.user);
      if (isInUse || now - (this.#requestedAt.get(key) ?? this.#startedAt) < renewEveryMs) continue;
      if (!(await this.#send({ ...slice, amount: zero }))) continue;
      this.#requestedAt.delete(key);
      await this.#changeRecorded((slices) => slices.filter((each) => keyOf(each) !== key));
    }
  }

  /** Resolves to whether the cluster has answered. A cut-off box is refused, and copies within its allowances. */
  async #send(slice: Slice): Promise<boolean> {
    const { accounting, copier, by, log } = this.#parts;
    // An idle slice lapses by itself, so a card that only prints costs no write.
    if (slice.made > 0 || slice.offered || slice.capped || this.#isRecorded(slice)) await this.#record(slice);
    try {
      const outcome = await accounting.execute({ name: "reserve-copies", by, copier: copier.name, ...slice });
      return !isRefusedUnasked(outcome);
    } catch (error) {
      await this.#record(slice);
      log.info("money for copies is reserved later", { copier: copier.name, error });
      return false;
    }
  }

  #isRecorded(slice: Slice): boolean {
    return this.#parts.file.record.slices?.some((each) => keyOf(each) === keyOf(slice)) === true;
  }

  async #record(slice: Slice): Promise<void> {
    this.#requestedAt.set(keyOf(slice), this.#parts.clock.monotonic());
    if (!this.#isRecorded(slice)) await this.#changeRecorded((slices) => [...slices, slice]);
  }

  #changeRecorded(change: (slices: readonly Slice[]) => readonly Slice[]): Promise<void> {
    const { file, copier, log } = this.#parts;
    return file
      .change((record) => ({ ...record, slices: change(record.slices ?? []) }))
      .catch((error: unknown) => log.warn("a slice is noted later", { copier: copier.name, error }));
  }
}
