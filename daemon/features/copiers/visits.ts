// Visits at a copier, and who of them can have made pages that its counters showed between two looks. PURE.
import type { UserId } from "../../domain/ids.ts";

export interface CopierVisit {
  readonly user: UserId;
  readonly activity?: string;
  /** ms since 1970. */
  readonly from: number;
  /** Absent: the person is still signed in. */
  readonly to?: number;
}

export interface Between {
  /** Times of the two looks, ms since 1970. */
  readonly since: number;
  readonly until: number;
  /** Time by which its counters may lag behind the paper. */
  readonly lateMs: number;
  /** True where only people who are signed in can copy. */
  readonly isLocked: boolean;
}

/** Finds the only visit that can have made the pages; `two`: several can, or a person not signed in; `nobody`: none can. */
export function makerOf(visits: readonly CopierVisit[], between: Between): CopierVisit | "nobody" | "two" {
  const { since, until, lateMs, isLocked } = between;
  const able = visits.filter(
    ({ from, to = Number.POSITIVE_INFINITY }) => from < until && to + lateMs > since,
  );
  const [first, ...others] = able;
  if (!first) return "nobody";
  if (others.some(({ user }) => user !== first.user)) return "two";
  return isLocked || isCovered(able, between) ? (able.at(-1) ?? first) : "two";
}

/** Says whether visits cover all the time between the looks: then no copy was made without a sign-in. */
function isCovered(visits: readonly CopierVisit[], { since, until, lateMs }: Between): boolean {
  let covered = since;
  for (const { from, to = Number.POSITIVE_INFINITY } of visits.toSorted((a, b) => a.from - b.from)) {
    if (from > covered) return false;
    covered = Math.max(covered, to + lateMs);
  }
  return covered >= until;
}

/** Visits that may still have pages to come. */
export const stillLate = (
  visits: readonly CopierVisit[],
  since: number,
  lateMs: number,
): readonly CopierVisit[] => visits.filter(({ to = Number.POSITIVE_INFINITY }) => to + lateMs > since);
