// When an unknown card is tapped at a terminal, offers it to the user who signs in there right afterwards.
// Once that user shows it again, the card is theirs on all boxes, and replaces their other cards unless they keep them.
import { actorOfUser } from "#domain/access/actor.ts";
import type { TerminalName, UserId } from "#domain/ids.ts";
import { isCardValid, type User } from "#domain/people/user.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import type { Clock } from "#runtime/clock.ts";
import { addCard, type CardParts } from "./cards.ts";

/**
 * The sign-in must finish within this time of the tap, so that a card tapped earlier by someone else is not
 * offered.
 */
const signInWindowMs = 60_000;
const offerWindowMs = 120_000;

interface BindingParts extends CardParts {
  readonly clock: Pick<Clock, "now" | "monotonic">;
}

interface TappedCard {
  readonly number: string;
  readonly until: number;
}

interface Offer extends TappedCard {
  readonly user: UserId;
  readonly at: number;
}

/**
 * Tracks unknown cards that were tapped at terminals, and the users to whom they were offered for
 * registration. This is kept in memory only, since a card belongs to nobody until a user shows it again.
 */
export class CardBinding {
  readonly #parts: BindingParts;
  readonly #tapped = new Map<TerminalName, TappedCard>();
  readonly #offered = new Map<TerminalName, Offer>();

  constructor(parts: BindingParts) {
    this.#parts = parts;
  }

  /** Records that an unknown card was tapped at a terminal, replacing any earlier one. */
  seen(terminal: TerminalName, number: string): void {
    this.forget(terminal);
    this.#tapped.set(terminal, { number, until: this.#parts.clock.monotonic() + signInWindowMs });
  }

  /** Forgets a terminal's unknown card, because the next user signed in with a card of their own. */
  forget(terminal: TerminalName): void {
    this.#tapped.delete(terminal);
    this.#offered.delete(terminal);
  }

  /**
   * Called when a user signs in at a terminal with more than just a card. If an unknown card was tapped there
   * just before, the user is offered that card as their own.
   */
  signedIn(terminal: TerminalName, user: UserId): void {
    const { clock } = this.#parts;
    const card = this.#tapped.get(terminal);
    this.forget(terminal);
    if (card && card.until > clock.monotonic())
      this.#offered.set(terminal, {
        ...card,
        user,
        until: clock.monotonic() + offerWindowMs,
        at: clock.now(),
      });
  }

  /** Returns the invitation to show the card again, as a message for the user. */
  question(terminal: TerminalName, user: UserId): readonly Message[] {
    const card = this.#findOffer(terminal, user);
    if (!card) return [];
    const { accounting, clock } = this.#parts;
    const old = accounting.query({ name: "cards", user }).filter((each) => isCardValid(each, clock.now()));
    const facts = {
      ends: card.number.slice(-2).toUpperCase(),
      ...(old.length > 0 ? { replaces: old.length } : {}),
    };
    return [
      {
        id: `card.${card.at}`,
        at: card.at,
        event: "refused",
        notice: "info",
        problem: "card-unknown",
        facts,
      },
    ];
  }

  /**
   * Called when a card is tapped while the invitation is on the user's screen. Adds the card if it is the one
   * that was offered, and returns undefined for any other.
   */
  async shownAgain(
    terminal: TerminalName,
    { id, login, keepsOldCards }: Pick<User, "id" | "login"> & { readonly keepsOldCards?: true },
    number: string,
  ): Promise<User | Refusal | undefined> {
    if (this.#findOffer(terminal, id)?.number !== number) return undefined;
    this.forget(terminal);
    return addCard(this.#parts, { id }, actorOfUser("user", { id, login }), {
      number,
      replace: !keepsOldCards,
    });
  }

  #findOffer(terminal: TerminalName, user: UserId): Offer | undefined {
    const offer = this.#offered.get(terminal);
    return offer?.user === user && offer.until > this.#parts.clock.monotonic() ? offer : undefined;
  }
}
