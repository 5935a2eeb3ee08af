// When an unknown card is tapped at a terminal, offers it to the user who signs in there right afterwards.
// Once that user confirms, the card is theirs on all boxes.
import type { Accounting } from "../../accounting.ts";
import type { TerminalName, UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/money/ledger.ts";
import type { Message } from "../../domain/reports/user-notification.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import type { CardClaims } from "./card-conflicts.ts";

/**
 * The sign-in must finish within this time of the tap, so that a card tapped earlier by someone else is not
 * offered.
 */
const signInWindowMs = 60_000;
const confirmWindowMs = 120_000;
const idPrefix = "card.";

interface BindingParts {
  readonly accounting: Pick<Accounting, "execute">;
  readonly secrets: Pick<Secrets, "cardIndex">;
  readonly clock: Pick<Clock, "now" | "monotonic">;
  readonly claims: CardClaims;
}

interface TappedCard {
  readonly number: string;
  readonly until: number;
}

/**
 * Tracks unknown cards that were tapped at terminals, and the users to whom they were offered for
 * registration. This is kept in memory only, since a card belongs to nobody until a user confirms it.
 */
export class CardBinding {
  readonly #parts: BindingParts;
  readonly #tapped = new Map<TerminalName, TappedCard>();
  readonly #offered = new Map<UserId, TappedCard & { readonly at: number }>();

  constructor(parts: BindingParts) {
    this.#parts = parts;
  }

  /** Records that an unknown card was tapped at a terminal, replacing any earlier one. */
  seen(terminal: TerminalName, number: string): void {
    this.#tapped.set(terminal, { number, until: this.#parts.clock.monotonic() + signInWindowMs });
  }

  /** Forgets a terminal's unknown card, because the next user signed in with a card of their own. */
  forget(terminal: TerminalName): void {
    this.#tapped.delete(terminal);
  }

  /**
   * Called when a user signs in at a terminal with more than just a card. If an unknown card was tapped there
   * just before, the user is offered that card as their own.
   */
  signedIn(terminal: TerminalName, user: UserId): void {
    const { clock } = this.#parts;
    const card = this.#tapped.get(terminal);
    this.#tapped.delete(terminal);
    this.#offered.delete(user);
    if (card && card.until > clock.monotonic())
      this.#offered.set(user, { ...card, until: clock.monotonic() + confirmWindowMs, at: clock.now() });
  }

  /** Returns the pending "is this your card?" prompt, as a message for the user. */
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

  /** Adds the offered card to the user. Returns undefined if `message` is not the id of a card prompt. */
  async confirm(user: UserId, message: string, by: Actor): Promise<unknown> {
    if (!message.startsWith(idPrefix)) return undefined;
    const card = this.#offered.get(user);
    this.#offered.delete(user);
    if (!card) return { done: true };
    const index = this.#parts.secrets.cardIndex(card.number);
    const ends = card.number.slice(-2).toUpperCase();
    const outcome = await this.#parts.accounting.execute({ name: "add-card", by, user, index, ends });
    this.#parts.claims.recordOutcome(outcome, { user, index, ends });
    return outcome;
  }
}
