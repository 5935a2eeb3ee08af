// Knows who was signed in at which terminal lately: a scan that comes from the scanner beside it is theirs.
import type { TerminalName, UserId } from "../domain/ids.ts";
import type { Clock } from "../runtime/clock.ts";

interface Visit {
  readonly user: UserId;
  readonly from: number;
  /** Absent: still signed in. */
  to?: number;
}

/** Visits are of no use to a scan that comes later than this. */
const keptMs = 30 * 60_000;

export class TerminalVisits {
  readonly #clock: Pick<Clock, "monotonic">;
  readonly #visits = new Map<TerminalName, Visit[]>();
  readonly #followers = new Set<(terminal: TerminalName, user: UserId) => void>();
  readonly #endFollowers = new Set<(terminal: TerminalName) => void>();

  constructor(clock: Pick<Clock, "monotonic">) {
    this.#clock = clock;
  }

  /** The answer ends the visit. */
  begin(terminal: TerminalName, user: UserId): () => void {
    const now = this.#clock.monotonic();
    const visit: Visit = { user, from: now };
    const recent = (this.#visits.get(terminal) ?? []).filter(({ to = now }) => now - to < keptMs);
    this.#visits.set(terminal, [...recent, visit]);
    for (const tell of this.#followers) tell(terminal, user);
    return () => {
      visit.to ??= this.#clock.monotonic();
      for (const tell of this.#endFollowers) tell(terminal);
    };
  }

  /** User who is signed in there now. */
  now(terminal: TerminalName): UserId | undefined {
    return this.#visits.get(terminal)?.findLast(({ to }) => to === undefined)?.user;
  }

  /** Users who were signed in there at some time in the last `ms`. */
  lately(terminal: TerminalName, ms: number): readonly UserId[] {
    const since = this.#clock.monotonic() - ms;
    const visits = (this.#visits.get(terminal) ?? []).filter(({ to }) => to === undefined || to >= since);
    return [...new Set(visits.map(({ user }) => user))];
  }

  /** Calls whenever a user signs in. The answer stops the calls. */
  follow(signedIn: (terminal: TerminalName, user: UserId) => void): () => void {
    this.#followers.add(signedIn);
    return () => this.#followers.delete(signedIn);
  }

  /** Calls whenever a visit ends. The answer stops the calls. */
  followEnds(ended: (terminal: TerminalName) => void): () => void {
    this.#endFollowers.add(ended);
    return () => this.#endFollowers.delete(ended);
  }
}
