// Checks the secrets, cards and logins that come over one connection from a copier's address.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { User } from "#domain/people/user.ts";
import type { Copier } from "#domain/printers/copier.ts";
import {
  type CardNotation,
  cardNotations,
  type PanelOutcome,
  panelPlaceOf,
} from "#domain/printers/copier-panel.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { SignIn } from "#features/sign-in/index.ts";
import { say } from "#words/index.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { listCardSpellings } from "./card-numbers.ts";
import type { KnownCopiers } from "./known-copiers.ts";
import type { PanelClient } from "./ldap/conversation.ts";
import type { PanelPerson } from "./ldap/entries.ts";
import type { PanelSessions } from "./panel-sessions.ts";

interface ClientParts extends Pick<Core, "accounting" | "secrets" | "config" | "recordSecurityEvent"> {
  readonly signIn: Pick<SignIn, "byCard" | "byPasswordOrPin">;
  readonly known: KnownCopiers;
  readonly sessions: Pick<PanelSessions, "admit">;
}

const outcomesByRefusal: Readonly<Partial<Record<Refusal["refused"], PanelOutcome>>> = {
  "sign-in-failed": "wrong-login",
  locked: "locked-out",
  "card-needs-secret": "needs-login",
  "patron-needs-pin": "needs-login",
};

export class CopierClient implements PanelClient {
  readonly #parts: ClientParts;
  readonly #address: string;
  /** The copier as it was when it bound on this connection. */
  #bound: Copier | undefined;
  /** Another notation in which the last unknown card would have been somebody's. */
  #betterCards: CardNotation | undefined;
  /** The refusal of the last sign-in, whose reason the panel is told. */
  #suspension: Refusal | undefined;

  constructor(address: string, parts: ClientParts) {
    this.#address = address;
    this.#parts = parts;
  }

  isCurrent(): boolean {
    return this.#candidates().length > 0;
  }

  report(outcome: PanelOutcome): string {
    const betterCards = outcome === "unknown-card" ? this.#betterCards : undefined;
    for (const { name } of this.#candidates())
      this.#parts.known.note(name, { outcome, ...defined({ betterCards }) });
    const { language } = this.#parts.config;
    const suspension = this.#suspension;
    this.#suspension = undefined;
    return suspension ? refusalSentence(language, suspension, "") : say(language, `panel.outcome.${outcome}`);
  }

  /** The secret is too long to guess. A lock would let anybody close the copier by typing its name at the panel. */
  async bindCopier(name: string, secret: string): Promise<boolean> {
    const { known, secrets, recordSecurityEvent } = this.#parts;
    const address = this.#address;
    const copier = known.at(address).find((each) => each.name === name);
    if (copier?.panel?.secretHash === secrets.tokenHash(secret)) {
      this.#bound = copier;
      return true;
    }
    recordSecurityEvent({
      kind: "wrong-try",
      way: "copier",
      proof: "token",
      address,
      place: copier && panelPlaceOf(name),
    });
    await known.slowDown(address);
    return false;
  }

  async findPerson(login: string): Promise<PanelPerson | undefined> {
    await this.#parts.known.slowDown(this.#address);
    const find = (typed: string): User | undefined =>
      this.#parts.accounting.query({ name: "user-by-name", typed, present: true });
    const user = find(login);
    return user && find(user.login)?.id !== user.id ? { ...user, loginWithDomain: login } : user;
  }

  async signInByLogin(login: string, secret: string): Promise<PanelPerson | PanelOutcome> {
    // Copiers that share an address can be told apart only if each binds under its own name before every sign-in.
    const [copier, other] = this.#candidates();
    if (!copier || other) return "shared-address";
    const found = await this.#parts.signIn.byPasswordOrPin(login, secret, panelPlaceOf(copier.name));
    return isRefusal(found) ? this.#outcomeOf(found) : this.#admit(copier, found, "password");
  }

  async signInByCard(
    text: string,
    isWanted: (person: PanelPerson) => boolean,
  ): Promise<PanelPerson | PanelOutcome> {
    const [copier] = this.#candidates();
    if (!copier?.panel) return "not-bound";
    const { cards } = copier.panel;
    this.#betterCards = undefined;
    const number = this.#findRegistered(text, cards) ?? listCardSpellings(text, cards)[0];
    // Text that is no number in this notation counts as a failed attempt too, under a spelling that no card has.
    const found = await this.#parts.signIn.byCard(number ?? `\0${text}`, panelPlaceOf(copier.name));
    if (isRefusal(found)) {
      if (found.refused !== "sign-in-failed") return this.#outcomeOf(found);
      this.#betterCards = cardNotations.find((each) => each !== cards && this.#findRegistered(text, each));
      return "unknown-card";
    }
    if (!isWanted(found)) return "unknown-card";
    // A PIN is there to make a lost card useless, and a search for a card cannot carry one.
    return found.pin === undefined ? this.#admit(copier, found, "card") : "needs-login";
  }

  #outcomeOf(refusal: Refusal): PanelOutcome {
    if (refusal.refused === "account-suspended") this.#suspension = refusal;
    return outcomesByRefusal[refusal.refused] ?? "account";
  }

  /** The copiers that this connection may come from. */
  #candidates(): readonly Copier[] {
    const hash = this.#bound?.panel?.secretHash;
    return this.#parts.known
      .at(this.#address)
      .filter(({ panel }) => hash === undefined || panel?.secretHash === hash);
  }

  #findRegistered(text: string, notation: CardNotation): string | undefined {
    const { accounting, secrets } = this.#parts;
    return listCardSpellings(text, notation).find((number) =>
      accounting.query({ name: "card", indexes: secrets.cardIndexes(number) }),
    );
  }

  async #admit(copier: Copier, user: User, proof: "card" | "password"): Promise<User | PanelOutcome> {
    const outcome = this.isCurrent() ? await this.#parts.sessions.admit(copier, user, proof) : "not-bound";
    if (outcome === "admitted") return user;
    this.#parts.recordSecurityEvent({
      kind: "sign-in-refused",
      way: "copier",
      proof,
      user,
      address: this.#address,
      place: panelPlaceOf(copier.name),
      reason: outcome,
    });
    return outcome;
  }
}
