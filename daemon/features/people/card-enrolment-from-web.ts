// Lets a user register a card from a web page: the next unknown card tapped at the chosen reader becomes
// theirs once they confirm.
import { defined } from "#domain/defined.ts";
import type { TerminalName, UserId } from "#domain/ids.ts";
import type { Clock } from "#runtime/clock.ts";

/** Time for the user to walk to the reader and tap the card. */
const tapWindowMs = 90_000;
/** Time for the user to walk back and confirm on the web page. */
const confirmWindowMs = 120_000;

interface WaitingUser {
  readonly user: UserId;
  readonly until: number;
  readonly number?: string;
}

/** Tracks users waiting at readers. This is in memory only, since an unconfirmed card belongs to nobody. */
export class CardReading {
  readonly #clock: Pick<Clock, "monotonic">;
  readonly #waiting = new Map<TerminalName, WaitingUser>();

  constructor(clock: Pick<Clock, "monotonic">) {
    this.#clock = clock;
  }

  /** Starts waiting for a card. Returns false if another user is already waiting at that reader. */
  begin(user: UserId, terminal: TerminalName): boolean {
    const before = this.#waiterAt(terminal);
    if (before && before.user !== user) return false;
    this.end(user);
    this.#waiting.set(terminal, { user, until: this.#clock.monotonic() + tapWindowMs });
    return true;
  }

  /**
   * Handles an unknown card and returns whether a user was waiting for it. Only the first card tapped is
   * accepted.
   */
  seen(terminal: TerminalName, number: string): boolean {
    const waiting = this.#waiterAt(terminal);
    if (!waiting || (waiting.number ?? number) !== number) return false;
    this.#waiting.set(terminal, { ...waiting, number, until: this.#clock.monotonic() + confirmWindowMs });
    return true;
  }

  /**
   * Returns the terminal at which this user is registering a card, and the card's number once it has been
   * tapped.
   */
  of(user: UserId): { readonly terminal: TerminalName; readonly number?: string } | undefined {
    for (const terminal of [...this.#waiting.keys()]) {
      const waiting = this.#waiterAt(terminal);
      if (waiting?.user === user) return { terminal, ...defined({ number: waiting.number }) };
    }
    return undefined;
  }

  end(user: UserId): void {
    for (const [terminal, waiting] of this.#waiting)
      if (waiting.user === user) this.#waiting.delete(terminal);
  }

  #waiterAt(terminal: TerminalName): WaitingUser | undefined {
    const waiting = this.#waiting.get(terminal);
    if (waiting && waiting.until > this.#clock.monotonic()) return waiting;
    this.#waiting.delete(terminal);
    return undefined;
  }
}
