// Tracks who was recently signed in at each terminal, so that scans from the scanner next to it can be
// attributed.
import type { TerminalName, UserId } from "../domain/ids.ts";
import type { Clock } from "../runtime/clock.ts";

interface Session {
  readonly user: UserId;
  readonly from: number;
  /** When the session ended. Absent while the user is still signed in. */
  to?: number;
}

/**
 * How long ended sessions are remembered, so that a scan can still be attributed to its user. No scan arrives
 * later than this.
 */
const retentionMs = 30 * 60_000;

export class TerminalSessionLog {
  readonly #clock: Pick<Clock, "monotonic">;
  readonly #sessions = new Map<TerminalName, Session[]>();
  readonly #followers = new Set<(terminal: TerminalName, user: UserId) => void>();
  readonly #endFollowers = new Set<(terminal: TerminalName) => void>();

  constructor(clock: Pick<Clock, "monotonic">) {
    this.#clock = clock;
  }

  /** Starts a session and returns a function that ends it. */
  begin(terminal: TerminalName, user: UserId): () => void {
    const now = this.#clock.monotonic();
    const session: Session = { user, from: now };
    const recent = (this.#sessions.get(terminal) ?? []).filter(({ to = now }) => now - to < retentionMs);
    this.#sessions.set(terminal, [...recent, session]);
    for (const listener of this.#followers) listener(terminal, user);
    return () => {
      session.to ??= this.#clock.monotonic();
      for (const listener of this.#endFollowers) listener(terminal);
    };
  }

  /** The user who is signed in at the terminal now. */
  now(terminal: TerminalName): UserId | undefined {
    return this.#sessions.get(terminal)?.findLast(({ to }) => to === undefined)?.user;
  }

  /** The users who were signed in at the terminal within the last `ms`. */
  listRecentUsers(terminal: TerminalName, ms: number): readonly UserId[] {
    const since = this.#clock.monotonic() - ms;
    const sessions = (this.#sessions.get(terminal) ?? []).filter(({ to }) => to === undefined || to >= since);
    return [...new Set(sessions.map(({ user }) => user))];
  }

  /** Calls `signedIn` whenever a user signs in. Returns an unsubscribe function. */
  follow(signedIn: (terminal: TerminalName, user: UserId) => void): () => void {
    this.#followers.add(signedIn);
    return () => this.#followers.delete(signedIn);
  }

  /** Calls `ended` whenever a session ends. Returns an unsubscribe function. */
  followEnds(ended: (terminal: TerminalName) => void): () => void {
    this.#endFollowers.add(ended);
    return () => this.#endFollowers.delete(ended);
  }
}
