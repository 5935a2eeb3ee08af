// Judges the box's clock for the code that decides commands and deletes old data.
import type { Books } from "#books/index.ts";
import { calendarTimeOf, mayJudgeAge } from "#domain/boxes/clock-trust.ts";
import type { Clock } from "#runtime/clock.ts";
import type { ClockWatch } from "#runtime/clock-watch.ts";

/**
 * Returns how far off the box's clock is, if it is not trusted. This keeps a wrong clock from starting a new
 * day, month or year.
 */
export function skewOf(time: Pick<ClockWatch, "trust">): { readonly skew?: number } {
  const trust = time.trust();
  return !trust.trusted && trust.byMs !== undefined ? { skew: trust.byMs } : {};
}

/** Returns the time by which decisions count periods. Whatever shows a limit must go by it too. */
export const todayOf = ({ time, clock }: { time: Pick<ClockWatch, "trust">; clock: Clock }): number =>
  calendarTimeOf(time.trust(), clock.now());

/**
 * Returns a function that says whether the clock is reliable enough to tell how old data is. It compares the
 * clock with the last ledger row from before this start, whose time the current clock cannot have affected.
 */
export function createClockCheck(
  time: Pick<ClockWatch, "trust" | "up">,
  books: Books,
  clock: Clock,
): () => boolean {
  const last = books.lastActivityAt();
  return () => mayJudgeAge(time.trust(), { now: clock.now(), up: time.up() }, last);
}
