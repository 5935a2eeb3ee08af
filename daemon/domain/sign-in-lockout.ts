// How many wrong tries lock a sign-in, and for how long.

/** Failed attempts within a sliding window. Replicated, so that a restart does not reset them. */
export interface Lock {
  /** Times of wrong tries, ms since 1970, oldest first; never more than the limit. */
  readonly tries: readonly number[];
}

export interface TryLimit {
  readonly most: number;
  readonly withinMs: number;
}

export const triesPerAccount: TryLimit = { most: 5, withinMs: 15 * 60_000 };
export const triesPerReader: TryLimit = { most: 20, withinMs: 15 * 60_000 };
export const triesPerBox: TryLimit = { most: 100, withinMs: 60 * 60_000 };

/**
 * Returns the attempts within the window. Those far in the future are ignored, so that setting the clock back
 * a day does not lock users out for a day.
 */
const triesWithin = (lock: Lock | undefined, { withinMs }: TryLimit, now: number): readonly number[] =>
  (lock?.tries ?? []).filter((at) => Math.abs(now - at) < withinMs);

/** Returns when the lockout ends, in ms since 1970, or undefined if another attempt is allowed now. */
export function lockedUntil(lock: Lock | undefined, limit: TryLimit, now: number): number | undefined {
  const recent = triesWithin(lock, limit, now);
  const oldest = recent.at(-limit.most);
  return oldest === undefined ? undefined : oldest + limit.withinMs;
}

/** Adds a wrong try to a lock, keeping only the tries that still count for its limit. */
export const withWrongTry = (lock: Lock | undefined, limit: TryLimit, now: number): Lock => ({
  ...lock,
  tries: [...triesWithin(lock, limit, now), now].slice(-limit.most),
});
