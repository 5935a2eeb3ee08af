// Tracks attempts to add a card that belongs to another user, so that an administrator can be notified.
import type { UserId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";

export interface CardClaim {
  readonly user: UserId;
  readonly index: string;
  /** The last characters of the card's number. */
  readonly ends: string;
}

/** How long administrators are shown an attempt to add a card that belongs to another user. */
const claimLifetimeMs = 7 * 24 * 60 * 60_000;
const maxClaims = 100;

/**
 * The recent attempts to add a card that belongs to another user. They are kept in memory only; the box's log
 * keeps them longer.
 */
export class CardClaims {
  readonly #clock: Pick<Clock, "now">;
  readonly #log: Pick<Log, "warn">;
  #claims: readonly (CardClaim & { readonly at: number })[] = [];

  constructor(clock: Pick<Clock, "now">, log: Pick<Log, "warn">) {
    this.#clock = clock;
    this.#log = log;
  }

  /** Records the attempt to add a card if it was refused because the card belongs to another user. */
  recordOutcome(outcome: unknown, claim: CardClaim): void {
    if (!isRefusal(outcome) || outcome.refused !== "card-taken") return;
    this.#log.warn("a card is claimed that belongs to another person", {
      user: claim.user,
      ends: claim.ends,
    });
    const others = this.#claims.filter(({ user, index }) => user !== claim.user || index !== claim.index);
    this.#claims = [...others, { ...claim, at: this.#clock.now() }].slice(-maxClaims);
  }

  /** Lists the recent attempts to add another user's card, newest first. */
  recent(): readonly CardClaim[] {
    const now = this.#clock.now();
    return this.#claims.filter(({ at }) => Math.abs(now - at) < claimLifetimeMs).toReversed();
  }
}
