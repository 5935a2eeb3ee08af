// Reads an unknown card for a user who asked for it on a page: it becomes theirs once they confirm.
import { defined } from "../../domain/defined.ts";
import type { TerminalName, UserId } from "../../domain/ids.ts";
import type { Clock } from "../../runtime/clock.ts";

/** Time to walk from the page to the reader. */
const waitMs = 90_000;
/** Time to walk back to the page. */
const keepMs = 120_000;

interface WaitingUser {
  readonly user: UserId;
  readonly until: number;
  readonly number?: string;
}

/** Kept in memory only: a number that is not confirmed belongs to no user. */
export class CardReading {
  readonly #clock: Pick<Clock, "monotonic">;
  readonly #waiting = new Map<TerminalName, WaitingUser>();

  constructor(clock: Pick<Clock, "monotonic">) {
    this.#clock = clock;
  }

  /** Begins to wait for a card. false: another user waits at that reader. */
  begin(user: UserId, terminal: TerminalName): boolean {
    const before = this.#at(terminal);
    if (before && before.user !== user) return false;
    this.end(user);
    this.#waiting.set(terminal, { user, until: this.#clock.monotonic() + waitMs });
    return true;
  }

  /** Takes an unknown card; says whether a user waits for it. The first one counts: later cards are not taken for it. */
  seen(terminal: TerminalName, number: string): boolean {
    const waiting = this.#at(terminal);
    if (!waiting || (waiting.number ?? number) !== number) return false;
    this.#waiting.set(terminal, { ...waiting, number, until: this.#clock.monotonic() + keepMs });
    return true;
  }

  /** Terminal at which this user waits, and the card that was read there. */
  of(user: UserId): { readonly terminal: TerminalName; readonly number?: string } | undefined {
    for (const terminal of [...this.#waiting.keys()]) {
      const waiting = this.#at(terminal);
      if (waiting?.user === user) return { terminal, ...defined({ number: waiting.number }) };
    }
    return undefined;
  }

  end(user: UserId): void {
    for (const [terminal, waiting] of this.#waiting)
      if (waiting.user === user) this.#waiting.delete(terminal);
  }

  #at(terminal: TerminalName): WaitingUser | undefined {
    const waiting = this.#waiting.get(terminal);
    if (waiting && waiting.until > this.#clock.monotonic()) return waiting;
    this.#waiting.delete(terminal);
    return undefined;
  }
}
