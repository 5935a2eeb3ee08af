// Works out which user session at a copier can have made the pages counted between two readings. Pure.

import type { UserId } from "#domain/ids.ts";
import type { Purse } from "#domain/limits/purse.ts";

export interface CopierSession {
  readonly user: UserId;
  readonly activity?: string;
  readonly purse?: Purse;
  /** When the session began, in ms since 1970. */
  readonly from: number;
  /** When the session ended. Absent while the user is still signed in. */
  readonly to?: number;
  /** Set if pages were still coming out when the session ended. */
  readonly isRunning?: true;
  /** Set if the user has not asked for the copier. They pay for their scans, and for nothing else. */
  readonly scansOnly?: true;
}

/** The longest that a slow copier takes from one side of a run to the next. */
export const maxPageGapMs = 5_000;

/** Until when a session's pages may be counted. */
const lastCountOf = ({ to = Number.POSITIVE_INFINITY, isRunning }: CopierSession, lateMs: number): number =>
  to + Math.max(lateMs, isRunning ? maxPageGapMs : 0);

export const filterCopyingSessions = (sessions: readonly CopierSession[]): readonly CopierSession[] =>
  sessions.filter(({ scansOnly }) => !scansOnly);

/** A run that may go on under somebody else's session: its pages were still coming, or the machine stopped. */
export interface Stall {
  /** Whose run it would be. Absent if it may be anybody's. */
  readonly user?: UserId;
  /** For a run that is nobody's: in whose session it began, if nobody else has signed in since. */
  readonly signedIn?: UserId;
  /** Until when its pages may be counted, in ms since 1970. */
  readonly until: number;
}

export interface ReadingInterval {
  /** The times of the two readings, in ms since 1970. */
  readonly since: number;
  readonly until: number;
  /** How long the copier's counters may lag behind the printed pages. */
  readonly lateMs: number;
  /** True if the copier is kept locked, so that only people who are signed in can copy. */
  readonly isLocked: boolean;
}

/**
 * Finds the user session during which the copier's pages must have been made. Returns "nobody" if no session
 * fits. Returns "two" if the pages could have been made by several users, or by someone who was not signed
 * in.
 */
export function findSessionForPages(
  sessions: readonly CopierSession[],
  interval: ReadingInterval,
): CopierSession | "nobody" | "two" {
  const { since, until, lateMs, isLocked } = interval;
  const candidates = filterUnsettledSessions(sessions, since, lateMs).filter(({ from }) => from < until);
  const [first, ...others] = candidates;
  if (!first) return "nobody";
  if (others.some(({ user }) => user !== first.user)) return "two";
  return isLocked || isCovered(candidates, interval) ? (candidates.at(-1) ?? first) : "two";
}

/**
 * Says whether sessions cover the whole interval, in which case nobody can have copied without signing in.
 */
function isCovered(sessions: readonly CopierSession[], { since, until, lateMs }: ReadingInterval): boolean {
  let covered = since;
  for (const { from, to = Number.POSITIVE_INFINITY } of sessions.toSorted((a, b) => a.from - b.from)) {
    if (from > covered) return false;
    covered = Math.max(covered, to + lateMs);
  }
  return covered >= until;
}

/** Returns the sessions whose pages may still appear in the counters after `since`. */
export const filterUnsettledSessions = (
  sessions: readonly CopierSession[],
  since: number,
  lateMs: number,
): readonly CopierSession[] => sessions.filter((session) => lastCountOf(session, lateMs) > since);

/**
 * A session can end before the first side of its run is counted. That side then shows that it was running. After
 * the counters' lag it is too late to say so, because the copier may be opening for the next person.
 */
export function noteLateRun(
  sessions: readonly CopierSession[],
  maker: UserId | undefined,
  { at, lateMs }: { readonly at: number; readonly lateMs: number },
): readonly CopierSession[] {
  const last = filterCopyingSessions(sessions).at(-1);
  if (last?.to === undefined || last.user !== maker || at >= last.to + lateMs) return sessions;
  return sessions.map((session) => (session === last ? { ...last, isRunning: true } : session));
}

/**
 * Moves the end of a session that ended during a run to the run's latest pages, counted between `since` and
 * `until`. The rest of the run is then not taken for the next person's.
 */
export const extendRunningSessions = (
  sessions: readonly CopierSession[],
  { since, until, lateMs }: Omit<ReadingInterval, "isLocked">,
): readonly CopierSession[] =>
  sessions.map((session) => {
    const { isRunning, to = until } = session;
    return isRunning && lastCountOf(session, lateMs) > since
      ? { ...session, to: Math.max(to, until) }
      : session;
  });
