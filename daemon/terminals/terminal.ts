// The thin shell around a session: cards and keys in, effects out, one timer, one screen. It decides nothing.
import { defined } from "../domain/defined.ts";
import type { QueueName } from "../domain/ids.ts";
import type { CutOff } from "../domain/cut-off.ts";
import { isRefusal, type Refusal, refuse } from "../domain/refusal.ts";
import type { Clock } from "../runtime/clock.ts";
import { type EffectRunnerParts, EffectRunner } from "./effect-runner.ts";
import type { CoinSlot, OpenCopier } from "./terminal-service.ts";
import type { Screen, ScreenOf } from "./screen.ts";
import { screenOf } from "./session-screen.ts";
import { newSession, step } from "./session.ts";
import type { Effect, Input, Session, TerminalKey } from "./states.ts";

export interface TerminalHandle {
  /** A card was read. Resolves once the session has moved as far as it can without anybody: signed in or refused, list and prices there. */
  card(number: string): Promise<void>;
  /** Shows why something that was held to a reader is no card, if the terminal is free. */
  refuseCard(problem: Refusal): void;
  /** `cards`: as counted when the screen was drawn that the key was meant for. A card shown since then has opened another. */
  key(key: TerminalKey, cards?: number): Promise<void>;
  /** Types a login on a screen with letters; as {@link card}. Ignored while a user is signed in. */
  login(login: string, secret: string): Promise<void>;
  /** Types the secret of the job that is asked about, as {@link login}. */
  secret(secret: string): Promise<void>;
  /** Searches the activity that the screen asks for. */
  search(text: string): Promise<void>;
  /** The message that the screen shows was read. */
  read(message: string): Promise<void>;
  /** Keeps a quiet visit from ending, while its user waits for something. */
  stay(): void;
  /** Gives the coins of this visit back. */
  giveBack(): void;
  /** Shows for some seconds that this queue prints here, if the terminal is free. */
  identify(queue: QueueName): void;
  screen(): Screen;
  /** Number of cards that were shown so far. */
  cards(): number;
  /** Number of the page that a two-line display shows since the screen changed. */
  page(): number;
  /** Calls `changed` whenever the screen is another or its page turns. The answer ends it. */
  follow(changed: () => void): () => void;
  close(): void;
}

export interface TerminalParts extends EffectRunnerParts {
  readonly clock: Clock;
  readonly cutOff: CutOff;
}

/** Two lines are read in this time, by someone who reads slowly. */
export const pageMs = 2_500;

/** Time in which changes are collected: they often come together, such as those of a whole run of jobs. */
const togetherMs = 100;

/** States in which a payment by card may still be spent. */
const prints: ReadonlySet<Session["state"]["name"]> = new Set([
  "releasing",
  "stopped",
  "price-changed",
  "question",
  "countdown",
] as const);

/** Creates a terminal: a session with its timer, its effects and its screen. */
export const createTerminal = (parts: TerminalParts): TerminalHandle => new Shell(parts);

/** Reads the name of a key: `0` to `9`, `#` or Enter, `*`, Backspace or Escape; undefined: no key of a terminal. */
export function terminalKey(name: string): TerminalKey | undefined {
  if (/^[0-9]$/.test(name)) return name as TerminalKey;
  if (name === "#" || name === "Enter") return "enter";
  return name === "*" || name === "Backspace" || name === "Escape" ? "back" : undefined;
}

class Shell implements TerminalHandle {
  readonly #parts: TerminalParts;
  readonly #inbox: Input[] = [];
  readonly #followers = new Set<() => void>();
  readonly #effects: EffectRunner;
  #session: Session;
  #visit = Symbol("visit");
  #hearing = false;
  #closed = false;
  #cards = 0;
  #shown: string;
  #shownAt: number;
  #cancelWake: () => void = () => undefined;
  #cancelPage: () => void = () => undefined;
  #cancelChange: (() => void) | undefined;
  #unfollow: () => void = () => undefined;
  #slot: CoinSlot | undefined;
  #copier: OpenCopier | undefined;
  #payment: { done(): Promise<void> } | undefined;
  readonly #unfollowOffers: () => void;

  constructor(parts: TerminalParts) {
    this.#parts = parts;
    this.#effects = new EffectRunner(
      parts,
      (input) => this.#hear(input),
      () => {
        const visit = this.#visit;
        return () => this.#visit === visit;
      },
    );
    this.#session = newSession(parts.terminal.name, parts.terminal.printers);
    this.#shown = JSON.stringify(this.screen());
    this.#shownAt = parts.clock.monotonic();
    const unfollow = [
      parts.cutOff.follow(() => this.#show()),
      parts.service.followSales?.(() => this.#show()),
    ];
    this.#unfollowOffers = () => {
      for (const end of unfollow) end?.();
    };
  }

  async card(number: string): Promise<void> {
    this.#hear({ name: "card", number });
    await this.#effects.settled();
  }

  refuseCard(problem: Refusal): void {
    this.#hear({ name: "unusable-card", problem });
  }

  async key(key: TerminalKey, cards = this.#cards): Promise<void> {
    if (cards !== this.#cards) return;
    const { sellsCards: price } = this.#offers();
    const buys = key === "enter" && this.#session.state.name === "idle" && price !== undefined;
    this.#hear(buys ? { name: "buy-card", price } : { name: "key", key });
    await this.#effects.settled();
  }

  async login(login: string, secret: string): Promise<void> {
    this.#hear({ name: "login", login, secret });
    await this.#effects.settled();
  }

  async secret(secret: string): Promise<void> {
    this.#hear({ name: "secret", secret });
    await this.#effects.settled();
  }

  async search(text: string): Promise<void> {
    this.#hear({ name: "search", text });
    await this.#effects.settled();
  }

  async read(message: string): Promise<void> {
    this.#hear({ name: "read", message });
    await this.#effects.settled();
  }

  stay(): void {
    this.#hear({ name: "stay" });
  }

  giveBack(): void {
    this.#hear({ name: "give-back" });
  }

  identify(queue: QueueName): void {
    this.#hear({ name: "identify", queue });
  }

  screen(): Screen {
    const screen = screenOf(this.#session, this.#parts.clock.monotonic());
    return screen.state === "idle" ? { ...screen, ...this.#offers() } : screen;
  }

  /** A box that is cut off sells no cards: their accounts would not be known elsewhere. */
  #offers(): Pick<ScreenOf<"idle">, "cutOff" | "sellsCards"> {
    const { cutOff, service, terminal } = this.#parts;
    return cutOff.since() === undefined
      ? defined({ sellsCards: service.cardPrice?.(terminal.name) })
      : { cutOff: true };
  }

  cards(): number {
    return this.#cards;
  }

  page(): number {
    return Math.floor((this.#parts.clock.monotonic() - this.#shownAt) / pageMs);
  }

  follow(changed: () => void): () => void {
    this.#followers.add(changed);
    this.#turnPages();
    return () => {
      this.#followers.delete(changed);
      if (this.#followers.size === 0) this.#cancelPage();
    };
  }

  close(): void {
    this.#closed = true;
    this.#unfollowOffers();
    this.#cancelWake();
    this.#cancelPage();
    this.#forget();
    this.#followers.clear();
  }

  /** Answers may come while an effect is being done: they wait their turn. */
  #hear(input: Input): void {
    if (this.#closed) return;
    this.#inbox.push(input);
    if (this.#hearing) return;
    this.#hearing = true;
    try {
      for (let next = this.#inbox.shift(); next; next = this.#inbox.shift()) this.#move(next);
    } finally {
      this.#hearing = false;
    }
    this.#endPayment();
    this.#show();
  }

  #move(input: Input): void {
    for (const effect of this.#step(input)) this.#perform(effect);
  }

  /** A bug ends the visit it met, never the terminal. */
  #step(input: Input): readonly Effect[] {
    const { clock, log, terminal } = this.#parts;
    try {
      const { session, effects } = step(this.#session, input, clock.monotonic());
      this.#session = session;
      return effects;
    } catch (error) {
      log.error("the session broke", { error, terminal: terminal.name, state: this.#session.state.name });
      const { background, next } = this.#session;
      this.#session = { ...newSession(terminal.name, terminal.printers), background, next };
      this.#forget();
      return [{ name: "wake" }];
    }
  }

  #perform(effect: Effect): void {
    // A card that lies on its reader asks nothing.
    if (effect.name === "sign-in-by-card") this.#cards++;
    switch (effect.name) {
      case "signed-in": {
        this.#slot = this.#parts.service.takeCoins?.(effect.user, this.#parts.terminal.name, {
          coin: (amount) => this.#hear({ name: "coin", amount, returnable: this.#slot?.givesBack === true }),
          backAsked: () => this.giveBack(),
        });
        this.#copier = this.#parts.service.openCopier?.(
          effect.user,
          this.#parts.terminal.name,
          (pages, amount) => this.#hear({ name: "copied", pages, amount }),
        );
        this.#unfollow = this.#parts.service.follow(effect.user, () => {
          this.#cancelChange ??= this.#parts.clock.after(togetherMs, () => {
            this.#cancelChange = undefined;
            this.#hear({ name: "changed", user: effect.user });
          });
        });
        return;
      }
      case "signed-out":
        return this.#forget();
      case "copy-for":
        return this.#copier?.copyFor(effect.activity);
      case "pay-by-card":
        return void this.#payByCard(effect);
      case "cancel-card":
        return this.#parts.service.cancelCard?.(this.#parts.terminal.name);
      case "give-back":
        return void this.#slot?.giveBack(effect.amount).then(
          (rest) => this.#hear({ name: "given-back", id: effect.id, ...rest }),
          (error: unknown) => {
            this.#parts.log.warn("coins were not given back", { error, terminal: this.#parts.terminal.name });
            this.#hear({ name: "given-back", id: effect.id });
          },
        );
      case "wake": {
        this.#cancelWake();
        if (effect.at !== undefined) {
          this.#cancelWake = this.#parts.clock.after(
            Math.max(0, effect.at - this.#parts.clock.monotonic()),
            () => this.#hear({ name: "tick" }),
          );
        }
        return;
      }
      default:
        return this.#effects.run(effect);
    }
  }

  async #payByCard({ id, user, amount }: Extract<Effect, { name: "pay-by-card" }>): Promise<void> {
    const { service, terminal, log } = this.#parts;
    try {
      const paid = (await service.payByCard?.(user, amount, terminal.name)) ?? refuse("card-not-paid");
      if (isRefusal(paid)) return this.#hear({ name: "failed", id, problem: paid });
      this.#payment = paid;
      this.#hear({ name: "paid", id });
    } catch (error) {
      log.warn("a card payment failed", { error, terminal: terminal.name });
      this.#hear({ name: "failed", id, problem: refuse("card-not-paid") });
    }
  }

  /** Tells the card reader how it ended, once nothing is printed for its payment any more. */
  #endPayment(): void {
    const payment = this.#payment;
    if (!payment || prints.has(this.#session.state.name)) return;
    this.#payment = undefined;
    payment.done().catch((error: unknown) => this.#parts.log.warn("a card payment did not end", { error }));
  }

  #forget(): void {
    this.#visit = Symbol("visit");
    this.#unfollow();
    this.#unfollow = () => undefined;
    this.#slot?.end();
    this.#slot = undefined;
    this.#copier?.end();
    this.#copier = undefined;
    this.#cancelChange?.();
    this.#cancelChange = undefined;
  }

  #show(): void {
    const shown = JSON.stringify(this.screen());
    if (shown === this.#shown) return;
    this.#shown = shown;
    this.#shownAt = this.#parts.clock.monotonic();
    this.#turnPages();
    for (const changed of this.#followers) changed();
  }

  /** Pages turn only for someone who watches, and at rest only where there is more than one. */
  #turnPages(): void {
    this.#cancelPage();
    const { state, background } = this.#session;
    if (
      this.#followers.size === 0 ||
      this.#closed ||
      (state.name === "idle" && background.length === 0 && this.#parts.cutOff.since() === undefined)
    )
      return;
    const left = pageMs - ((this.#parts.clock.monotonic() - this.#shownAt) % pageMs);
    this.#cancelPage = this.#parts.clock.after(left, () => {
      for (const changed of this.#followers) changed();
      this.#turnPages();
    });
  }
}
