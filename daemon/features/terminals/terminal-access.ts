// The running terminals of this box and their devices, as the API uses them.
import type { CardFormProblem, CoinLine, DeviceFaultCode, DropReason } from "#devices/index.ts";
import type { DeepReadonly } from "#domain/deep-readonly.ts";
import type { TerminalName } from "#domain/ids.ts";
import type { deviceStates } from "#domain/printers/device-kinds.ts";
import type { CardForm } from "#domain/printers/reader-profile.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { TerminalHandle } from "#terminals/terminal.ts";
import type { Touch } from "#terminals/touch.ts";
import type { Language } from "#words/index.ts";
import type { PluggedInView } from "./routes/readers.ts";

/** A terminal's screen as text. The box renders it, so that every text client shows the same. */
export interface Screen {
  /** The name of the session's current state. */
  readonly state: string;
  readonly lines: readonly string[];
  readonly twoLines: readonly [string, string];
}

export interface Terminals {
  /** Returns the running session of a terminal, which is replaced when the terminal is changed. */
  handle(terminal: TerminalName): TerminalHandle | undefined;
  /** Renders a terminal's screen as text. Returns undefined if the terminal is not running. */
  screen(
    terminal: TerminalName,
    language: Language,
    hiddenTitles?: "all" | "confidential",
  ): Screen | undefined;
  /**
   * Returns the session's state as JSON data for a page to draw, or undefined if the terminal is not running.
   */
  view(terminal: TerminalName): object | undefined;
  /**
   * Calls `changed` whenever the screen, the set-up or a printer's condition changes. Returns a function that
   * unsubscribes, or undefined if the terminal is not running.
   */
  follow(terminal: TerminalName, changed: () => void): (() => void) | undefined;
  /**
   * Presents a card to the terminal's simulated reader, and resolves once the session has handled it. Refused
   * if there is no simulated reader.
   */
  card(terminal: TerminalName, number: string): Promise<Refusal | undefined>;
  /** Inserts a coin into the terminal's simulated coin acceptor. */
  insert(terminal: TerminalName, cents: number): Promise<Refusal | undefined>;
  /** Returns the coins that the user inserted during this session. */
  giveBack(terminal: TerminalName): Refusal | undefined;
  /** Presses keys on the terminal's simulated keypad: `0` to `9`, `#` for enter and `*` for back. */
  keys(terminal: TerminalName, keys: string): Promise<Refusal | undefined>;
  /**
   * Signs in with a login and a password or PIN typed on a kiosk. The result appears on the terminal's
   * screen.
   */
  signIn(terminal: TerminalName, login: string, secret: string): Promise<Refusal | undefined>;
  /** Submits the PIN or password, typed on a kiosk, that unlocks the job on the screen. */
  unlock(terminal: TerminalName, secret: string): Promise<Refusal | undefined>;
  /**
   * Submits a search text typed on a kiosk, while the screen asks which activity (project or cost centre) to
   * print for.
   */
  searchActivity(terminal: TerminalName, search: string): Promise<Refusal | undefined>;
  /** Confirms that the user has read the message on the screen. */
  read(terminal: TerminalName, message: string): Promise<Refusal | undefined>;
  /**
   * Intercepts the next card read at the terminal, so that the session does not get it. Resolves to undefined
   * if the signal aborts first.
   */
  nextCard(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined>;
  /** Like `nextCard`, but resolves to the reader's raw text, for learning the reader's format. */
  nextText(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined>;
  /** Finds the conversion rules that turn a reader's raw text into a known card number. */
  formsOf(text: string, isKnown: (number: string) => boolean): readonly CardForm[];
  /**
   * Explains why a set of card-number conversion rules is contradictory, or returns undefined if it is not.
   */
  formProblem(form: CardForm): CardFormProblem | undefined;
  /** Returns the number of cards presented at the terminal so far. */
  cards(terminal: TerminalName): number;
  /**
   * Sends key presses from a kiosk's touch screen to the terminal. The terminal counts the cards presented to
   * it, and `cards` is the count at the time when the touched screen was drawn. If another card has been
   * presented since, the key presses are ignored.
   */
  press(terminal: TerminalName, keys: string, cards?: number): Promise<Refusal | undefined>;
  /** Reports a touch on the terminal's screen. `cards` is as for `press`. */
  touch(terminal: TerminalName, touch: Touch, cards?: number): Promise<Refusal | undefined>;
  /** Notes that a linked screen has called this box, which it does every few seconds. */
  noteScreen(terminal: TerminalName): void;
  /** Lists the terminals that have a linked screen open at this box. */
  listScreensOpen(): readonly TerminalName[];
  /** Lists a terminal's devices, with the time of each one's last input. */
  devices(terminal: TerminalName): readonly TerminalDevice[];
  /** Checks whether the terminal has a simulated device of this kind (by default, a reader). */
  simulated(terminal: TerminalName, kind?: "reader" | "cash"): boolean;
  /** Lists the plugged-in devices that no terminal uses. */
  unused(): Promise<readonly PluggedInDevice[]>;
  /** Listens to unused devices until one reads a card. A newer search ends an older one. */
  findReader(
    candidates: readonly PluggedInDevice[],
    signal: AbortSignal,
  ): Promise<{ readonly device: PluggedInDevice; readonly number: string } | undefined>;
  /** Asks which coin devices are behind an unused serial adapter. Undefined if none answers. */
  surveyCoinLine(adapter: PluggedInDevice): Promise<CoinLine | undefined>;
}

/** A plugged-in device as its driver sees it. The USB ids are four hexadecimal digits, as in the settings. */
export type PluggedInDevice = DeepReadonly<Omit<PluggedInView, "box">>;

export interface DeviceCondition {
  readonly name: string;
  readonly kind: string;
  readonly state: (typeof deviceStates)[number];
  readonly fault?: DeviceFaultCode | "profile-missing" | "cards-empty" | "card-lost";
  /** Detail of the fault: the path concerned, or the system's error message. */
  readonly problem?: string;
  /** The Debian package whose installation fixes the fault. */
  readonly debianPackage?: string;
}

/**
 * A device's condition and recent activity. Times are in ms since 1970, and are lost when the box restarts.
 */
export interface TerminalDevice extends DeviceCondition {
  /** The reader profile that the device uses. */
  readonly profile?: string;
  /** When the device's state last changed. */
  readonly changedAt?: number;
  /** When the device last read a usable card or had a key pressed. */
  readonly heardAt?: number;
  /** When the reader last read something that was not a usable card. */
  readonly droppedAt?: number;
  readonly droppedAs?: DropReason;
}
