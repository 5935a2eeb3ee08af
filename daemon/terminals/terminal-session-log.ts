// Tracks who was recently signed in at each terminal, so that scans from the scanner next to it can be
// attributed.
import type { TerminalName, UserId } from "#domain/ids.ts";
import { dayMs } from "#domain/time-units.ts";
import type { Clock } from "#runtime/clock.ts";

interface Session {
  readonly user: UserId;
  readonly from: number;
  /** When the session ended. Absent while the user is still signed in. */
  to?: number;
}

/** How long ended sessions are remembered, so that a late scan can still be attributed to its user. */
export const sessionRetentionMs = dayMs;

export class TerminalSessionLog {
  readonly #clock: Pick<Clock, "now" | "monotonic">;
  readonly #sessions = new Map<TerminalName, Session[]>();
  readonly #followers = new Set<(terminal: TerminalName, user: UserId) => void>();
  readonly #endFollowers = new Set<(terminal: TerminalName) => void>();

  constructor(clock: Pick<Clock, "now" | "monotonic">) {
    this.#clock = clock;
  }

  /** Starts a session and returns a function that ends it. */
  begin(terminal: TerminalName, user: UserId): () => void {
    const now = this.#clock.monotonic();
    const session: Session = { user, from: now };
    const recent = (this.#sessions.get(terminal) ?? []).filter(
      ({ to = now }) => now - to < sessionRetentionMs,
    );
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

  /** The terminal's sessions, in ms since 1970 by the clock as it is set now. */
  list(terminal: TerminalName): readonly Session[] {
    const origin = this.#clock.now() - this.#clock.monotonic();
    return (this.#sessions.get(terminal) ?? []).map(({ user, from, to }) => ({
      user,
      // The two clocks tick apart, and a session must not seem to begin after what happened in it.
      from: Math.floor(origin + from) - 1,
      ...(to === undefined ? {} : { to: Math.floor(origin + to) }),
    }));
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
