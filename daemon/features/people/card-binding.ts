// Offers an unknown card to the person who signs in right after it was shown: once they confirm, it is theirs everywhere.
import type { Accounting } from "../../accounting.ts";
import type { TerminalName, UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { Message } from "../../domain/message.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { CardClaims } from "./card-claims.ts";
import type { Secrets } from "../../runtime/secrets.ts";

/** Time from the card to the last digit of a code; another user's forgotten card is not offered. */
const signInMs = 60_000;
const answerMs = 120_000;
const idPrefix = "card.";

interface BindingParts {
  readonly accounting: Pick<Accounting, "execute">;
  readonly secrets: Pick<Secrets, "cardIndex">;
  readonly clock: Pick<Clock, "now" | "monotonic">;
  readonly claims: CardClaims;
}

interface ShownCard {
  readonly number: string;
  readonly until: number;
}

/** Kept in memory only: a number that is not confirmed belongs to no user. */
export class CardBinding {
  readonly #parts: BindingParts;
  readonly #shown = new Map<TerminalName, ShownCard>();
  readonly #offered = new Map<UserId, ShownCard & { readonly at: number }>();

  constructor(parts: BindingParts) {
    this.#parts = parts;
  }

  /** An unknown card was shown. The last one counts. */
  seen(terminal: TerminalName, number: string): void {
    this.#shown.set(terminal, { number, until: this.#parts.clock.monotonic() + signInMs });
  }

  /** Forgets the unknown card of a terminal: the next person there is known by their own card, so it stays without an owner. */
  forget(terminal: TerminalName): void {
    this.#shown.delete(terminal);
  }

  /** A person proved who they are, by more than a card. */
  signedIn(terminal: TerminalName, user: UserId): void {
    const { clock } = this.#parts;
    const card = this.#shown.get(terminal);
    this.#shown.delete(terminal);
    this.#offered.delete(user);
    if (card && card.until > clock.monotonic())
      this.#offered.set(user, { ...card, until: clock.monotonic() + answerMs, at: clock.now() });
  }

  /** Question to the person, among their messages. */
  question(user: UserId): readonly Message[] {
    const card = this.#offered.get(user);
    if (!card || card.until <= this.#parts.clock.monotonic()) return [];
    const facts = { ends: card.number.slice(-2).toUpperCase() };
    return [
      {
        id: `${idPrefix}${card.at}`,
        at: card.at,
        event: "refused",
        notice: "confirm",
        problem: "card-unknown",
        facts,
      },
    ];
  }

  /** The person's yes. undefined: the message is no question about a card. */
  async confirm(user: UserId, message: string, by: Actor): Promise<unknown> {
    if (!message.startsWith(idPrefix)) return undefined;
    const card = this.#offered.get(user);
    this.#offered.delete(user);
    if (!card) return { done: true };
    const index = this.#parts.secrets.cardIndex(card.number);
    const ends = card.number.slice(-2).toUpperCase();
    const outcome = await this.#parts.accounting.execute({ name: "add-card", by, user, index, ends });
    this.#parts.claims.heard(outcome, { user, index, ends });
    return outcome;
  }
}
