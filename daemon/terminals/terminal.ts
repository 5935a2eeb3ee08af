// The thin imperative shell around a terminal's state machine: feeds it cards and keys, runs its effects and
// its timer, and publishes its screen. It makes no decisions itself.

import type { CutOff } from "#domain/boxes/offline-status.ts";
import { defined } from "#domain/defined.ts";
import type { QueueName, UserId } from "#domain/ids.ts";
import type { CopierSessionTotals } from "#domain/printers/copier.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Confirmation } from "./confirmed-job.ts";
import { EffectRunner, type EffectRunnerParts, toPerson } from "./effect-runner.ts";
import type { UserSession } from "./job-selection.ts";
import { isCopierOpen, takesCoins } from "./open-copier.ts";
import { findPreviewableJob, type PreviewableJob } from "./previewable-job.ts";
import { isPreparing, type Screen, type ScreenOf } from "./screen.ts";
import { newSession, stepSession } from "./session.ts";
import { buildScreen } from "./session-screen.ts";
import {
  type AskedJob,
  countdownMsFor,
  type Effect,
  type Input,
  isSignedIn,
  type PrintRun,
  type State,
  type TerminalKey,
  type TerminalSession,
  withoutCountdown,
} from "./states-and-timeouts.ts";
import { TerminalPayments } from "./terminal-payments.ts";
import type { CoinSlot, OpenCopier } from "./terminal-service-interface.ts";
import type { Touch } from "./touch.ts";
import { listRunsOf } from "./transitions/coin-change-transitions.ts";
import { isLeftUnasked, listBusyJobs, toKept, toTellEffect, toUnanswered } from "./transitions/transition.ts";
import type { WalkUpService } from "./walk-up/walk-up-interface.ts";
import { interpretKey, withWaysToPay } from "./walk-up/walk-up-screen.ts";
import { isSigningIn } from "./walk-up/walk-up-transitions.ts";

export interface TerminalHandle {
  /**
   * Reports a card tap. Resolves once the terminal is waiting for the user again: either the user is signed
   * in and their jobs and prices are loaded, or the card was refused.
   */
  card(number: string): Promise<void>;
  /** Shows why something that was held to a reader is not a usable card. */
  refuseCard(problem: Refusal): void;
  /**
   * Reports a key press. `cards` is the value that `cards()`, the count of card taps, had when the user's
   * screen was drawn. If another card was tapped since then, the key press is dropped.
   */
  key(key: TerminalKey, cards?: number): Promise<void>;
  /** Reports a touch, which is dropped in the same case as a key press. */
  touch(touch: Touch, cards?: number): Promise<void>;
  /**
   * Signs in with a login typed on a screen with a keyboard; resolves like {@link card}. Ignored while a user
   * is signed in.
   */
  login(login: string, secret: string): Promise<void>;
  /** Submits the secret of the locked job on the screen; resolves like {@link login}. */
  secret(secret: string): Promise<void>;
  /** Searches the activities that the screen offers. */
  search(text: string): Promise<void>;
  /** Marks the message on the screen as read. */
  read(message: string): Promise<void>;
  /** Resets the inactivity timeout, so that a user who is waiting for something is not signed out. */
  stay(): void;
  /** Pays back the coins inserted in this session. */
  giveBack(): void;
  /** Shows for a few seconds that this queue prints here, if the terminal is idle. */
  identify(queue: QueueName): void;
  /** Resolves once confirmed documents are asked about or begin to print, or after a short time at most. */
  prepared(): Promise<void>;
  screen(): Screen;
  signedIn(): UserId | undefined;
  /** The job whose sides the screen may show now, with the printer and the options chosen for it. */
  previewableJob(): PreviewableJob | undefined;
  /** Number of card taps so far. */
  cards(): number;
  /** A number that rises whenever somebody tries to sign in, signs in or is signed out. */
  handovers(): number;
  /** How long a screen that waits for something to be typed still accepts it, its countdown included. */
  msUntilTimeout(): number;
  /** How many times a two-line display has turned its page since the screen changed. */
  page(): number;
  /** Calls `changed` whenever the screen changes or its page turns. Returns a function that unsubscribes. */
  follow(changed: () => void): () => void;
  /** Resolves once the jobs that have not begun are held again, and their owners told. */
  close(): Promise<void>;
}

export interface TerminalParts extends EffectRunnerParts {
  readonly clock: Clock;
  readonly cutOff: CutOff;
}

/** How long a two-line display shows each page; enough for a slow reader. */
export const pageMs = 2_500;

/** Changes are debounced for this long, because they often come in bursts, such as from a run of jobs. */
const debounceMs = 100;

/** A printer that is asleep can delay a release for longer than a browser should wait for its page. */
const maxPreparingMs = 2_000;

/** States in which money just paid by bank card might still be spent on prints or copies. */
const printingStates: ReadonlySet<TerminalSession["state"]["name"]> = new Set([
  "releasing",
  "stopped",
  "price-changed",
  "question",
  "countdown",
  "copying",
  "receipt",
  "change",
] as const);

/** Creates a terminal, which runs the session's state machine with its timer, its effects and its screen. */
export const createTerminal = (parts: TerminalParts): TerminalHandle => new TerminalShell(parts);

/**
 * Converts the name of a pressed key to a terminal key. Digits stay as they are. `#` and Enter become
 * "enter". `*`, Backspace and Escape become "back". Returns undefined for any other key.
 */
export function toTerminalKey(name: string): TerminalKey | undefined {
  if (/^[0-9]$/.test(name)) return name as TerminalKey;
  if (name === "#" || name === "Enter") return "enter";
  return name === "*" || name === "Backspace" || name === "Escape" ? "back" : undefined;
}

const withoutSeconds = (screenJson: string): string => screenJson.replace(/"seconds":\d+/, "");

function listShownRun({ state }: TerminalSession): readonly PrintRun[] {
  const current = withoutCountdown(state);
  return "run" in current ? [current.run] : [];
}

/** Tells the owners of the jobs that these runs will not come to. */
const abandonRuns = (runs: readonly PrintRun[]): Effect[] =>
  runs.flatMap((run) => run.left.map((order) => toTellEffect(run, toKept(order))));

/** Tells the person on the screen of each job that they have confirmed, and that goes on waiting. */
function abandonScreen({ state }: TerminalSession): Effect[] {
  const shown = withoutCountdown(state);
  if (!("run" in shown)) return [];
  const { run } = shown;
  const outcomes = [...run.ended.filter(isLeftUnasked), ...listAskedAbout(shown).map(toUnanswered)];
  return [...outcomes.map((outcome) => toTellEffect(run, outcome)), ...abandonRuns([run])];
}

/** A job is in no list of its run while the screen asks about it. */
const listAskedAbout = (state: State): readonly AskedJob[] =>
  state.name === "price-changed" || state.name === "question" ? [state] : [];

function listConfirmations({ state, background }: TerminalSession): Confirmation[] {
  const shown = withoutCountdown(state);
  const listOf = ({ person, ended, current, left }: PrintRun, askedAbout: readonly AskedJob[] = []) =>
    [...[...ended, ...(current ? [current] : []), ...askedAbout].map(({ order }) => order), ...left].map(
      ({ job }) => ({ job, user: person.id }),
    );
  const ofScreen = "run" in shown ? listOf(shown.run, listAskedAbout(shown)) : [];
  return [...background.flatMap((run) => listOf(run)), ...ofScreen];
}

class TerminalShell implements TerminalHandle {
  readonly #parts: TerminalParts;
  readonly #inbox: Input[] = [];
  readonly #followers = new Set<() => void>();
  readonly #effects: EffectRunner;
  #session: TerminalSession;
  #signInToken = Symbol("visit");
  #isDispatching = false;
  #closed = false;
  #cards = 0;
  #handovers = 0;
  #lastScreen: string;
  #shownAt: number;
  #cancelWake: () => void = () => undefined;
  #cancelPage: () => void = () => undefined;
  #cancelChange: (() => void) | undefined;
  #unfollow: () => void = () => undefined;
  #slot: CoinSlot | undefined;
  #copier: OpenCopier | undefined;
  #scansOnly = false;
  readonly #payments: TerminalPayments;
  readonly #walkUp: WalkUpService | undefined;
  readonly #unfollowOffers: () => void;

  constructor(parts: TerminalParts) {
    this.#parts = parts;
    this.#effects = new EffectRunner(
      parts,
      (input, place) => this.#dispatch(input, place),
      () => {
        const token = this.#signInToken;
        return () => this.#signInToken === token;
      },
    );
    this.#session = newSession(parts.terminal.name, parts.terminal.printers);
    const walkUp = parts.service.attachWalkUp?.(parts.terminal.name, {
      user: () => this.#visit?.person.id,
      isSigningIn: () => isSigningIn(this.#session.state),
      offerChanged: () => this.#publishScreen(),
      resume: () => this.#dispatch({ name: "photocopy" }),
      admit: (user) => this.#dispatch({ name: "photocopy", person: toPerson(user) }),
      giveBack: () => this.giveBack(),
    });
    this.#walkUp = walkUp?.service;
    this.#payments = new TerminalPayments(parts, {
      walkUp: this.#walkUp,
      reserved: this.#effects.reserved,
      visit: () => this.#visit,
      runsOf: (user) => listRunsOf(this.#session, user),
      dispatch: (input) => this.#dispatch(input),
    });
    this.#lastScreen = JSON.stringify(this.screen());
    this.#shownAt = parts.clock.monotonic();
    const unfollow = [
      walkUp?.detach,
      parts.cutOff.follow(() => this.#publishScreen()),
      parts.service.followCopiers?.(() => {
        const copies = parts.service.unconfirmedCopies?.(parts.terminal.name);
        this.#dispatch({ name: "unconfirmed-copies", ...defined({ copies }) });
      }),
      parts.service.followSales?.(() => this.#publishScreen()),
    ];
    this.#unfollowOffers = () => {
      for (const end of unfollow) end?.();
    };
  }

  async card(number: string): Promise<void> {
    if (this.#walkUp?.yieldToSignIn() === false) return;
    this.#dispatch({ name: "card", number });
    await this.#effects.settled();
  }

  refuseCard(problem: Refusal): void {
    this.#dispatch({ name: "unusable-card", problem });
  }

  async key(key: TerminalKey, cards = this.#cards): Promise<void> {
    // A card that still waits in the inbox is not counted in `#cards` yet, so wait for it.
    if (this.#inbox.some(({ name }) => name === "card")) await this.#effects.settled();
    if (cards !== this.#cards) return;
    for (const input of interpretKey(key, this.#session.state, this.screen(), this.#walkUp?.offer))
      this.#dispatch(input);
    await this.#effects.settled();
  }

  async touch(touch: Touch, cards = this.#cards): Promise<void> {
    if (this.#inbox.some(({ name }) => name === "card")) await this.#effects.settled();
    if (cards !== this.#cards) return;
    this.#dispatch({ name: "touch", touch });
    await this.#effects.settled();
  }

  async login(login: string, secret: string): Promise<void> {
    if (this.#walkUp?.yieldToSignIn() === false) return;
    this.#dispatch({ name: "login", login, secret });
    await this.#effects.settled();
  }

  async secret(secret: string): Promise<void> {
    this.#dispatch({ name: "secret", secret });
    await this.#effects.settled();
  }

  async search(text: string): Promise<void> {
    this.#dispatch({ name: "search", text });
    await this.#effects.settled();
  }

  async read(message: string): Promise<void> {
    this.#dispatch({ name: "read", message });
    await this.#effects.settled();
  }

  stay(): void {
    this.#dispatch({ name: "stay" });
  }

  giveBack(): void {
    this.#dispatch({ name: "give-back" });
  }

  identify(queue: QueueName): void {
    this.#dispatch({ name: "identify", queue });
  }

  async prepared(): Promise<void> {
    if (!isPreparing(this.screen())) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    const cancel = this.#parts.clock.after(maxPreparingMs, resolve);
    const unfollow = this.follow(() => isPreparing(this.screen()) || resolve());
    await promise;
    cancel();
    unfollow();
  }

  screen(): Screen {
    const screen = this.#warnOfCopies(buildScreen(this.#session, this.#parts.clock.monotonic()));
    const slot = this.#visit?.person.guest ? this.#walkUp?.coins : undefined;
    const shown =
      screen.state === "idle" ? { ...screen, ...this.#offers() } : this.#markIncompleteList(screen);
    // Coins go to whoever is signed in, so they cannot pay for somebody else's document.
    const isOwnOrder = "order" in shown && !shown.order?.rows.some(({ owner }) => owner);
    if (!slot && this.#slot && this.#walkUp?.coins && isOwnOrder) return { ...shown, takesCoins: true };
    const phones = this.#walkUp?.takesPhones ? ({ takesPhones: true } as const) : {};
    return withWaysToPay(shown, this.#walkUp?.offer, slot && { slot, ...phones });
  }

  #markIncompleteList(screen: Screen): Screen {
    if (screen.state !== "list") return screen;
    if (this.#parts.terminal.printers.length === 0) return { ...screen, noPrinter: true };
    return this.#parts.cutOff.since() === undefined ? screen : { ...screen, cutOff: true };
  }

  /** Somebody who has opened the copier is told to wait instead. */
  #warnOfCopies(screen: Screen): Screen {
    const { service, terminal } = this.#parts;
    const mayWarn =
      (screen.state === "idle" && !screen.confirmsCopies) || (screen.state === "list" && this.#scansOnly);
    return mayWarn && service.isCopyingForNobody?.(terminal.name)
      ? { ...screen, ownerlessCopies: true }
      : screen;
  }

  get #visit(): UserSession | undefined {
    const { state } = this.#session;
    const current = withoutCountdown(state);
    return isSignedIn(current) ? current.visit : undefined;
  }

  get #runs(): readonly PrintRun[] {
    return [...this.#session.background, ...listShownRun(this.#session)];
  }

  /** A box that is cut off sells no cards, because the other boxes would not know the new cards' accounts. */
  #offers(): Pick<ScreenOf<"idle">, "cutOff" | "sellsCards" | "photocopySuspended"> {
    const { cutOff, service, terminal } = this.#parts;
    return cutOff.since() === undefined
      ? defined({ sellsCards: service.cardPrice?.(terminal.name) })
      : { cutOff: true, ...(this.#walkUp?.isSuspended ? { photocopySuspended: true } : {}) };
  }

  signedIn(): UserId | undefined {
    const { state } = this.#session;
    return "visit" in state ? state.visit?.person.id : undefined;
  }

  previewableJob(): PreviewableJob | undefined {
    return findPreviewableJob(this.#session.state);
  }

  cards(): number {
    return this.#cards;
  }

  handovers(): number {
    return this.#handovers;
  }

  msUntilTimeout(): number {
    const left = Math.max(0, (this.#session.wakeAt ?? 0) - this.#parts.clock.monotonic());
    return left + (this.#visit ? countdownMsFor(this.#visit) : 0);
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

  close(): Promise<void> {
    this.#closed = true;
    this.#effects.reserved.keepOnly(new Set());
    for (const effect of [...abandonRuns(this.#session.background), ...abandonScreen(this.#session)])
      this.#perform(effect);
    this.#unfollowOffers();
    this.#cancelWake();
    this.#cancelPage();
    this.#endSignIn();
    this.#followers.clear();
    return this.#effects.told();
  }

  /**
   * Queues an input and processes the queue. Inputs that arrive while an effect runs are handled afterwards,
   * in order. That includes the pricing of a long list, so no key is ever applied to prices that are out of
   * date.
   */
  #dispatch(input: Input, place?: "first"): void {
    if (this.#closed) return;
    if (place === "first") this.#inbox.unshift(input);
    else this.#inbox.push(input);
    if (this.#isDispatching) return;
    this.#isDispatching = true;
    try {
      while (this.#inbox.length > 0 && !this.#effects.isPricing) this.#process(this.#inbox.shift() as Input);
    } finally {
      this.#isDispatching = false;
    }
    if (this.#effects.isPricing) return;
    if (!printingStates.has(this.#session.state.name)) void this.#payments.endCardPayment();
    this.#publishScreen();
  }

  #process(input: Input): void {
    const effects = this.#step(input);
    this.#effects.reserved.keepOnly(listBusyJobs(this.#runs));
    if (input.name === "tick" && !this.#visit) this.#closeCopier({ isTimedOut: true });
    for (const effect of effects) this.#perform(effect);
    this.#effects.noteConfirmed(listConfirmations(this.#session));
    this.#updateDevices();
  }

  /** Opens or closes the copier and the coin slot, as the session's state has them. */
  #updateDevices(): void {
    const { service, terminal } = this.#parts;
    const visit = this.#visit;
    this.#slot?.pause(!takesCoins(this.#session.state));
    if (!visit?.copier) return this.#closeCopier();
    const scansOnly = !isCopierOpen(visit);
    if (scansOnly !== this.#scansOnly) this.#closeCopier();
    this.#scansOnly = scansOnly;
    const copied = (totals: CopierSessionTotals): void => this.#noteCopies(totals);
    this.#copier ??= service.openCopier?.(visit.person.id, terminal.name, copied, scansOnly);
  }

  /** Runs one step. If it throws, the user is signed out and the terminal keeps working. */
  #step(input: Input): readonly Effect[] {
    const { clock, log, terminal } = this.#parts;
    try {
      const { session, effects } = stepSession(this.#session, input, clock.monotonic());
      this.#session = session;
      return effects;
    } catch (error) {
      log.error("the session broke", { error, terminal: terminal.name, state: this.#session.state.name });
      const { background, next } = this.#session;
      const told = abandonScreen(this.#session);
      this.#session = { ...newSession(terminal.name, terminal.printers), background, next };
      this.#endSignIn();
      return [{ name: "wake" }, ...told];
    }
  }

  #perform(effect: Effect): void {
    // Count card taps by their sign-in requests, so that a card left lying on the reader counts once.
    if (effect.name === "sign-in-by-card") this.#cards++;
    if (effect.name === "signed-in" || effect.name.startsWith("sign-in-by-")) this.#handovers++;
    switch (effect.name) {
      case "signed-in": {
        this.#effects.noteSignIn();
        this.#slot = this.#parts.service.takeCoins?.(effect.user, this.#parts.terminal.name, {
          coin: (amount) =>
            this.#dispatch({ name: "coin", amount, returnable: this.#slot?.givesBack === true }),
          backAsked: () => this.giveBack(),
        });
        this.#unfollow = this.#parts.service.follow(effect.user, () => {
          this.#cancelChange ??= this.#parts.clock.after(debounceMs, () => {
            this.#cancelChange = undefined;
            if (!this.#inbox.some(({ name }) => name === "changed"))
              this.#dispatch({ name: "changed", user: effect.user });
          });
        });
        return;
      }
      case "signed-out":
        return this.#endSignIn();
      case "begin-walk-up":
        return this.#effects.beginWalkUp(effect, this.#walkUp);
      case "sign-in-by-code":
        return this.#effects.checkCode(effect, this.#walkUp);
      case "settle-visit":
        return void this.#settleVisit(effect);
      case "copy-for":
        return this.#copier?.copyFor(effect.activity);
      case "pay-copies-by":
        return this.#copier?.payBy(effect.purse);
      case "confirm-copies":
        return this.#copier?.confirm(effect.pages);
      case "leave-unconfirmed":
        return this.#parts.service.leaveUnconfirmed?.(this.#parts.terminal.name, effect.answer);
      case "pay-by-card":
        return void this.#payments.payByCard(effect);
      case "cancel-card":
        return this.#payments.cancelCard();
      case "give-back":
        return void this.#payments.giveChange(effect, this.#slot);
      case "wake": {
        this.#cancelWake();
        if (effect.at !== undefined) {
          this.#cancelWake = this.#parts.clock.after(
            Math.max(0, effect.at - this.#parts.clock.monotonic()),
            () => this.#dispatch({ name: "tick" }),
          );
        }
        return;
      }
      default:
        return this.#effects.run(effect);
    }
  }

  /** A card reader does not wait for long, so its sale ends with the first copy that it pays for. */
  #noteCopies(totals: CopierSessionTotals): void {
    const hasSpent = totals.amount > (this.#visit?.copied?.amount ?? 0);
    this.#dispatch({ name: "copied", ...totals });
    if (hasSpent && this.#session.state.name === "copying") void this.#payments.endCardPayment(true);
  }

  async #settleVisit(effect: Extract<Effect, { name: "settle-visit" }>): Promise<void> {
    this.#closeDevices();
    await this.#payments.settleVisit(effect);
  }

  #endSignIn(): void {
    this.#handovers++;
    this.#signInToken = Symbol("visit");
    this.#unfollow();
    this.#unfollow = () => undefined;
    this.#closeDevices();
    this.#cancelChange?.();
    this.#cancelChange = undefined;
  }

  #closeDevices(): void {
    this.#slot?.end();
    this.#slot = undefined;
    this.#closeCopier();
  }

  #closeCopier({ isTimedOut = false } = {}): void {
    this.#copier?.end(isTimedOut);
    this.#copier = undefined;
  }

  #publishScreen(): void {
    const screenJson = JSON.stringify(this.screen());
    if (screenJson === this.#lastScreen) return;
    // The pages of a two-line display keep turning while only a countdown changes.
    if (withoutSeconds(screenJson) !== withoutSeconds(this.#lastScreen))
      this.#shownAt = this.#parts.clock.monotonic();
    this.#lastScreen = screenJson;
    this.#turnPages();
    for (const changed of this.#followers) changed();
  }

  /**
   * Runs the timer that turns the pages of a two-line display. The timer runs only while the screen has a
   * subscriber. On the idle screen, it runs only if there is more than one page to show.
   */
  #turnPages(): void {
    this.#cancelPage();
    const { state, background, question } = this.#session;
    if (
      this.#followers.size === 0 ||
      this.#closed ||
      (state.name === "idle" &&
        background.length === 0 &&
        !question &&
        !this.#walkUp?.offer &&
        !this.#parts.service.isCopyingForNobody?.(this.#parts.terminal.name) &&
        this.#parts.cutOff.since() === undefined)
    )
      return;
    const left = pageMs - ((this.#parts.clock.monotonic() - this.#shownAt) % pageMs);
    this.#cancelPage = this.#parts.clock.after(left, () => {
      for (const changed of this.#followers) changed();
      this.#turnPages();
    });
  }
}
