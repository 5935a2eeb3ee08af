// The running terminals of this box and their devices, as the API uses them.
import type { TerminalName } from "../../domain/ids.ts";
import type { CardForm } from "../../domain/reader-profile.ts";
import type { Refusal } from "../../domain/refusal.ts";
import type { Language } from "../../words/index.ts";

/** Rendered in the box, so that every face that shows text shows the same. */
export interface Screen {
  /** The session's state, by its own name. */
  readonly state: string;
  readonly lines: readonly string[];
  readonly twoLines: readonly [string, string];
}

export interface Terminals {
  /** undefined: no such terminal is running. */
  screen(terminal: TerminalName, language: Language): Screen | undefined;
  /** The session as data, for a page to draw; JSON. undefined: no such terminal is running. */
  view(terminal: TerminalName): object | undefined;
  /** Calls `changed` whenever the screen, or a printer, is another; the answer stops it. undefined: no such terminal is running. */
  follow(terminal: TerminalName, changed: () => void): (() => void) | undefined;
  /** Only simulated readers and pads take these; refused where config enables none. Resolves once the session has moved. */
  card(terminal: TerminalName, number: string): Promise<Refusal | undefined>;
  /** Only simulated coin acceptors take these. */
  insert(terminal: TerminalName, cents: number): Promise<Refusal | undefined>;
  /** Gives the coins of the visit back. */
  giveBack(terminal: TerminalName): Refusal | undefined;
  /** `0` to `9`; `#` is enter, `*` is back. */
  keys(terminal: TerminalName, keys: string): Promise<Refusal | undefined>;
  /** Typed on a bound screen: a login, and a password or PIN. Whether they fit, the screen says. */
  signIn(terminal: TerminalName, login: string, secret: string): Promise<Refusal | undefined>;
  /** Typed there too: what opens the job that the screen asks about. */
  unlock(terminal: TerminalName, secret: string): Promise<Refusal | undefined>;
  /** Typed there too: a word of the activity that the screen asks for. */
  searchActivity(terminal: TerminalName, search: string): Promise<Refusal | undefined>;
  /** The message that the screen shows was read. */
  read(terminal: TerminalName, message: string): Promise<Refusal | undefined>;
  /** Takes the next card of its reader from the session; undefined: none came before the signal. */
  nextCard(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined>;
  /** The same, as its reader writes it: how, is being learnt. */
  nextText(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined>;
  /** Forms that make this text a number that is known. */
  formsOf(text: string, isKnown: (number: string) => boolean): readonly CardForm[];
  /** Reason why these rules contradict each other. */
  formProblem(form: CardForm): string | undefined;
  /** Number of cards that were shown there so far. */
  cards(terminal: TerminalName): number;
  /** A bound screen was touched: the same keys, from no keypad. Ignored where a card was shown since the screen that was touched. */
  press(terminal: TerminalName, keys: string, cards?: number): Promise<Refusal | undefined>;
  /** Devices connected there, and when each was last heard. */
  devices(terminal: TerminalName): readonly TerminalDevice[];
  /** Says whether there is a simulated reader, or another device. */
  simulated(terminal: TerminalName, kind?: "reader" | "cash"): boolean;
  /** Plugged in, and named by no setting. */
  unused(): Promise<readonly PluggedInDevice[]>;
}

/** A reader or keypad as its driver knows it. The ids as settings have them: four hexadecimal digits. */
export interface PluggedInDevice {
  readonly driver: string;
  readonly kind: "reader" | "keypad" | "display" | "cash" | "card-terminal" | "vending" | "dispenser";
  readonly vendorId: string;
  readonly productId: string;
  readonly serialNumber?: string;
  /** Socket or name of a PC/SC reader that nothing else tells from others. */
  readonly port?: string;
  /** Its maker's name for it. */
  readonly name?: string;
  /** A driver knows its ids; else it only seems to be one. */
  readonly known?: true;
  /** Other things that it could be. */
  readonly could?: readonly { readonly driver: string; readonly kind: PluggedInDevice["kind"] }[];
}

export interface DeviceCondition {
  readonly name: string;
  readonly kind: string;
  readonly state: "ready" | "absent" | "failed";
  /** Fault of the device, by its code in `devices/faults.ts`. */
  readonly fault?: string;
  /** The path that is meant, or the system's own words. */
  readonly problem?: string;
  /** Package that repairs it. */
  readonly debianPackage?: string;
}

/** Times are ms since 1970, of this life of the box. */
export interface TerminalDevice extends DeviceCondition {
  /** Reader profile that it follows. */
  readonly profile?: string;
  /** Since when it is as it is. */
  readonly changedAt?: number;
  /** A card of ours was read, a key was pressed. */
  readonly heardAt?: number;
  /** Time at which something was read that is no card of ours. */
  readonly droppedAt?: number;
  readonly droppedAs?: "unreadable" | "payment-card" | "random-number" | "no-number";
}
