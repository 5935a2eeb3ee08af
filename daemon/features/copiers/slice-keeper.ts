// Keeps money reserved for the session at a copier: for the pages that are not booked yet, and the next few.
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { mapUse, noUse, type QuotaUse } from "#domain/limits/quota-usage.ts";
import { sliceLifetimeMs } from "#domain/money/copier-slice.ts";
import { money, zero } from "#domain/money/money.ts";
import type { CopierTerms } from "#domain/printers/copier.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import type { Command } from "#state/commands.ts";
import { priceUnbookedPages, sumQuotaUse } from "./allowed-functions.ts";
import type { UnbookedPages } from "./copier-state-file.ts";
import type { PageBookingParts } from "./page-booking.ts";
import { maxPageGapMs } from "./sessions.ts";

type Slice = Pick<Command<"reserve-copies">, "user" | "purse" | "amount" | "made" | "offered" | "capped">;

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

export class SliceKeeper {
  readonly #parts: PageBookingParts;
  readonly #enqueue = createSerialQueue();
  #wanted: Slice | undefined;
  #sent: Slice | undefined;
  #sentAt = 0;
  /** The slices of ended sessions, which stay until their pages are booked. */
  #waiting: readonly Slice[] = [];
  /** A request without an answer may be lost, or arrive after its session's end. Its slice is ended again later. */
  readonly #unanswered = new Map<string, { readonly slice: Slice; readonly at: number }>();

  constructor(parts: PageBookingParts) {
    this.#parts = parts;
  }

  /** Never rejects. The lock must not wait for it, since a voter may be slow to answer. */
  keep(slice: Slice | undefined): Promise<void> {
    this.#wanted = slice;
    return this.#enqueue(() => this.#update());
  }

  /** Frees a user's credit, also of a slice that was reserved before the box restarted. */
  free(user: UserId): Promise<void> {
    return this.#enqueue(() => this.#send({ user, purse: "credit", amount: zero, made: zero }));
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
    await this.#endUnanswered(now, [after, ...this.#waiting]);
    if (JSON.stringify(before) === JSON.stringify(after) && now - this.#sentAt < renewEveryMs) return;
    this.#sent = after;
    this.#sentAt = now;
    // A renewal without `capped` would leave the quotas' slices as they are.
    if (!isOver && before?.capped && after && !after.capped)
      return this.#send({ ...after, capped: { ...before.capped, use: noUse } });
    if (after) await this.#send(after);
  }

  async #endUnanswered(now: number, open: readonly (Slice | undefined)[]): Promise<void> {
    for (const [key, { slice, at }] of [...this.#unanswered]) {
      if (now - at < renewEveryMs || open.some((each) => each?.user === slice.user)) continue;
      this.#unanswered.delete(key);
      await this.#send({ ...slice, amount: zero });
    }
  }

  /** A cut-off box is refused, and copies within its allowances. */
  async #send(slice: Slice): Promise<void> {
    const { accounting, clock, copier, by, log } = this.#parts;
    await accounting
      .execute({ name: "reserve-copies", by, copier: copier.name, ...slice })
      .catch((error: unknown) => {
        const unanswered = { slice, at: clock.monotonic() };
        this.#unanswered.set(`${slice.user} ${slice.purse}`, unanswered);
        log.info("money for copies is reserved later", { copier: copier.name, error });
      });
  }
}
