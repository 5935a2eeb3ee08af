// Decodes readers that act as a keyboard and type the card's number: turns key presses into texts. Pure.
import {
  findKeyPresses,
  type KeyPress,
  nothingDown,
  type PressedKeys,
} from "#devices/transport/keyboard-report.ts";

/**
 * The keyboard layout that the card reader is set to. The reader sends key positions, not characters, so
 * decoding needs the layout.
 */
export type Layout = "us" | "fr";

export interface TypingState {
  readonly down: PressedKeys;
  readonly text: string;
  /** Whether the text is invalid: too long, or containing keys that no card produces. */
  readonly isInvalid: boolean;
}

export const nothingTyped: TypingState = { down: nothingDown, text: "", isInvalid: false };

/** The longest card we know is a magnetic track of 107 characters. */
export const maxTypedCharacters = 128;

export interface TypedTexts {
  readonly typing: TypingState;
  /** The completed texts, with undefined in place of an invalid one. */
  readonly texts: readonly (string | undefined)[];
}

/** Adds the key presses of one report to the text so far; Enter and Tab end a text. */
export function applyKeyReport(before: TypingState, report: Uint8Array, layout: Layout): TypedTexts {
  const { down, presses } = findKeyPresses(before.down, report);
  let { text, isInvalid } = before;
  const texts: (string | undefined)[] = [];
  for (const press of presses) {
    if (terminatorKeys.has(press.usage)) {
      if (isInvalid || text !== "") texts.push(isInvalid ? undefined : text);
      text = "";
      isInvalid = false;
      continue;
    }
    if (lockKeys.has(press.usage)) continue;
    const character = letterOf(press, layout);
    if (character === undefined || text.length >= maxTypedCharacters) isInvalid = true;
    else text += character;
  }
  return { typing: { down, text, isInvalid }, texts };
}

/** Ends the text after a pause, for readers that send no final key. */
export const endTextOnSilence = ({ down, text, isInvalid }: TypingState): TypedTexts => ({
  typing: { down, text: "", isInvalid: false },
  texts: isInvalid ? [undefined] : text === "" ? [] : [text],
});

/** Says whether a text has been started but not ended. */
export const isTyping = ({ text, isInvalid }: TypingState): boolean => isInvalid || text !== "";

const terminatorKeys: ReadonlySet<number> = new Set([0x28, 0x58, 0x2b]);
/** Lock keys, which are ignored: some readers toggle caps lock or num lock around a number. */
const lockKeys: ReadonlySet<number> = new Set([0x39, 0x47, 0x53]);

/** Letters from HID usage 0x04 on. French keyboards swap a with q and z with w, and have m elsewhere. */
const letters: Readonly<Record<Layout, string>> = {
  us: "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
  fr: "QBCDEFGHIJKL,NOPARSTUVZXYW",
};
/** Digits from HID usage 0x1e on. On French keyboards they need shift. */
const digits = "1234567890";
const signs: Readonly<Record<Layout, Readonly<Record<string, string>>>> = {
  us: {
    "2c": " ",
    "2d": "-",
    s22: "%",
    s23: "^",
    "2e": "=",
    s2e: "+",
    "33": ";",
    s33: ":",
    "37": ".",
    "38": "/",
    s38: "?",
  },
  fr: {
    "2c": " ",
    "23": "-",
    s34: "%",
    "2e": "=",
    s2e: "+",
    "36": ";",
    "37": ":",
    s36: ".",
    s37: "/",
    s10: "?",
    "33": "M",
    s33: "M",
  },
};
/** Keys from HID usage 0x54 on: the number pad, which is the same in every layout. */
const pad = "/*-+\n1234567890.";

function letterOf({ usage, shift }: KeyPress, layout: Layout): string | undefined {
  const sign = signs[layout][`${shift ? "s" : ""}${usage.toString(16)}`];
  if (sign !== undefined) return sign;
  if (usage >= 0x04 && usage <= 0x1d) return letters[layout][usage - 0x04];
  if (usage >= 0x1e && usage <= 0x27) return shift === (layout === "fr") ? digits[usage - 0x1e] : undefined;
  return usage >= 0x54 && usage <= 0x63 ? pad[usage - 0x54] : undefined;
}
