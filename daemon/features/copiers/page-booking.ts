// Books the pages that were counted at a copier in the ledger, each of them once.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { JobId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import type { Copier, CopierService } from "#domain/printers/copier.ts";
import { isRefusal } from "#domain/refusal.ts";
import { uuidv7 } from "#runtime/random.ts";
import type { CopierFile, CopierRecord, UnbookedPages } from "./copier-state-file.ts";
import { tallySides } from "./made-pages.ts";
import type { CopierSession } from "./sessions.ts";

export interface PageBookingParts extends Pick<Core, "clock" | "random" | "log"> {
  readonly copier: Copier;
  readonly file: Pick<CopierFile, "record" | "change">;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly by: Actor;
  /** Returns the title under which a service's pages appear in job lists. */
  readonly titleOf: (service: CopierService | "fax-in") => string;
  readonly nextNumber: () => Promise<number>;
}

/** Is called before pages are booked. The function that it returns is called once they are. */
type BookingListener = (pages: UnbookedPages) => (charged: Money) => void;

/** A run goes on after a shorter pause than this, in which somebody lays the next original on the glass. */
export const runPauseMs = 30_000;
/** The same for scans, faxes and a file of codes, and in a cluster that cannot reserve for a whole run. */
export const jobGapMs = 1_500;
/** Delay before retrying a failed booking. */
const bookingRetryMs = 10_000;

/** The caller runs one method at a time, because each reads and updates the copier's record. */
export class PageBooking {
  readonly #parts: PageBookingParts;
  readonly #onBooking: BookingListener;
  #triedAt = Number.NEGATIVE_INFINITY;

  constructor(parts: PageBookingParts, onBooking: BookingListener) {
    this.#parts = parts;
    this.#onBooking = onBooking;
  }

  /**
   * Books each run that has ended: by a long pause, by the end of its session, or by a sign-in if it is nobody's.
   * Pages that cannot be booked now are retried later. `unconfirmed` are copies that wait for an answer.
   */
  async bookDue(unsettled: readonly CopierSession[], unconfirmed?: UnbookedPages): Promise<void> {
    const { file, clock, copier } = this.#parts;
    const now = clock.now();
    if (now - this.#triedAt < bookingRetryMs) return;
    const isBrief = copier.interface === "codes";
    const mayGoOn = ({ job, service, at, user, activity, purse, wasAsked }: UnbookedPages): boolean =>
      job === undefined &&
      !wasAsked &&
      Math.abs(now - at) < (isBrief || service !== "copy" ? jobGapMs : runPauseMs) &&
      (user === undefined
        ? unsettled.every(({ from }) => from < at)
        : unsettled.some(
            (each) =>
              each.user === user && each.from <= at && each.activity === activity && each.purse === purse,
          ));
    for (const pages of file.record.unbooked) {
      if (pages === unconfirmed || mayGoOn(pages)) continue;
      if (!(await this.#bookOne(pages))) {
        this.#triedAt = now;
        return;
      }
    }
  }

  /** Books pending pages at once, and stops at the first that cannot be booked. */
  async bookAll(isWanted: (pages: UnbookedPages) => boolean = () => true): Promise<void> {
    for (const pages of this.#parts.file.record.unbooked.filter(isWanted))
      if (!(await this.#bookOne(pages))) return;
  }

  async #bookOne(pages: UnbookedPages): Promise<boolean> {
    const { accounting, copier, file, by, clock, random, nextNumber, titleOf, log } = this.#parts;
    const job = pages.job ?? { id: uuidv7(clock.now(), random) as JobId, number: await nextNumber() };
    // Save the job id before sending, so that a retry after a crash reuses it and the pages are charged only
    // once.
    if (!pages.job) await file.change((record) => replaceUnbookedPages(record, pages, { ...pages, job }));
    const { service, user, activity, purse, received, runOn } = pages;
    const onBooked = this.#onBooking(pages);
    const sides = tallySides(pages);
    const booked = await accounting
      .execute({
        name: "book-copies" as const,
        by,
        copier: copier.name,
        job: job.id,
        number: job.number,
        service,
        title: titleOf(received ? "fax-in" : service),
        sides,
        ...defined({ user, activity, purse, received, runOn: runOn && tallySides(runOn) }),
        ...describeDoubt(pages),
        madeAt: pages.at,
      })
      .catch((error: unknown) => {
        log.info("copies wait to be booked", { copier: copier.name, error });
        return undefined;
      });
    if (booked === undefined) return false;
    if (isRefusal(booked)) {
      log.warn("copies were not booked yet", { copier: copier.name, refused: booked.refused });
      return false;
    }
    onBooked(booked.charged);
    await file.change((record) => ({
      ...record,
      unbooked: record.unbooked.filter((each) => each.job?.id !== job.id),
    }));
    return true;
  }
}

function describeDoubt({
  review,
  signedIn,
  isAfterSession,
}: UnbookedPages): Pick<UnbookedPages, "review" | "signedIn"> {
  return signedIn !== undefined && isAfterSession && review === "copied-unconfirmed"
    ? { review: "copied-after-session", signedIn }
    : defined({ review, signedIn });
}

const replaceUnbookedPages = (
  record: CopierRecord,
  before: UnbookedPages,
  after: UnbookedPages,
): CopierRecord => ({
  ...record,
  unbooked: record.unbooked.map((each) => (each === before ? after : each)),
});
