// Cards that a user wanted to add and that belong to another person: an administrator is told.
import type { UserId } from "../../domain/ids.ts";
import { isRefusal } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";

export interface CardClaim {
  readonly user: UserId;
  readonly index: string;
  /** Last characters of its number. */
  readonly ends: string;
}

/** Time for which a claim is shown. */
const shownMs = 7 * 24 * 60 * 60_000;
const mostClaims = 100;

/** Kept in memory: the log has them for longer. */
export class CardClaims {
  readonly #clock: Pick<Clock, "now">;
  readonly #log: Pick<Log, "warn">;
  #claims: readonly (CardClaim & { readonly at: number })[] = [];

  constructor(clock: Pick<Clock, "now">, log: Pick<Log, "warn">) {
    this.#clock = clock;
    this.#log = log;
  }

  /** Looks at the answer to the wish to add a card. */
  heard(outcome: unknown, claim: CardClaim): void {
    if (!isRefusal(outcome) || outcome.refused !== "card-taken") return;
    this.#log.warn("a card is claimed that belongs to another person", {
      user: claim.user,
      ends: claim.ends,
    });
    const others = this.#claims.filter(({ user, index }) => user !== claim.user || index !== claim.index);
    this.#claims = [...others, { ...claim, at: this.#clock.now() }].slice(-mostClaims);
  }

  /** Claims of the last days, newest first. */
  recent(): readonly CardClaim[] {
    const now = this.#clock.now();
    return this.#claims.filter(({ at }) => Math.abs(now - at) < shownMs).toReversed();
  }
}
