// Splits PCL 5 into its commands and characters (HP, PCL 5 Printer Language Technical Reference Manual, chapter 2).

/** A command or a run of characters. */
export interface Pcl5Token {
  /** Letters of a command, such as `&lA`; `E` for a reset; `text`, or a control character, for anything else. */
  readonly what: string;
  readonly value: number;
  /** The number had a sign: from where the cursor is. */
  readonly isRelative: boolean;
  /** Bytes of it, and bytes of data after it, which are no text. */
  readonly length: number;
  readonly data: number;
}

export const escapeByte = 0x1b;
const space = 0x20;
const zero = 0x30;
const nine = 0x39;
const plus = 0x2b;
const minus = 0x2d;
const point = 0x2e;

/** Numbers are short; what goes on is none. */
const longestNumber = 32;

/** ESC * b # V and W, ESC & p # X, and every other command that ends in W are followed by so many bytes. */
const carries = (command: string): boolean => command.endsWith("W") || command === "*bV" || command === "&pX";

const token = (what: string, length: number, value = 1): Pcl5Token => ({
  what,
  value,
  isRelative: false,
  length,
  data: 0,
});

/** Reads PCL 5 token by token, also where the bytes end amid an escape sequence. */
export class Pcl5Syntax {
  /** Between the commands of one escape: what they are about. */
  #group: string | undefined;

  /** The next byte belongs to a command that has begun. */
  get isWithin(): boolean {
    return this.#group !== undefined;
  }

  /** undefined: more bytes are needed. The first letters of an escape say nothing by themselves. */
  next(bytes: Buffer, at: number): Pcl5Token | undefined {
    const byte = bytes[at];
    if (byte === undefined) return undefined;
    if (byte === escapeByte) return this.#escape(bytes, at);
    return this.#group === undefined ? characters(bytes, at) : this.#command(bytes, at, this.#group);
  }

  /** Another language begins. */
  end(): void {
    this.#group = undefined;
  }

  #escape(bytes: Buffer, at: number): Pcl5Token | undefined {
    this.#group = undefined;
    const kind = bytes[at + 1];
    const about = bytes[at + 2];
    if (kind === undefined) return undefined;
    if (kind < 0x21 || kind > 0x2f) return token(String.fromCharCode(kind), 2);
    if (about === undefined) return undefined;
    const hasGroup = about >= 0x60 && about <= 0x7e;
    this.#group = bytes.toString("latin1", at + 1, at + (hasGroup ? 3 : 2));
    return token("", this.#group.length + 1);
  }

  /** A number and its letter. After a small letter comes another command about the same. */
  #command(bytes: Buffer, at: number, group: string): Pcl5Token | undefined {
    let end = at;
    while (end < at + longestNumber && isOfNumber(bytes[end])) end++;
    const letter = bytes[end];
    if (letter === undefined) return undefined;
    const isCommand = letter >= 0x40 && letter <= 0x7e;
    if (!isCommand || letter < 0x60) this.#group = undefined;
    if (!isCommand) return end > at ? token("", end - at) : characters(bytes, at);
    const number = bytes.toString("latin1", at, end);
    const what = group + String.fromCharCode(letter).toUpperCase();
    const value = Number(number) || 0;
    const data = carries(what) ? Math.max(0, Math.trunc(value)) : 0;
    return { what, value, isRelative: /^[+-]/.test(number), length: end + 1 - at, data };
  }
}

function characters(bytes: Buffer, at: number): Pcl5Token {
  let end = at;
  while ((bytes[end] ?? 0) > space) end++;
  return end > at ? token("text", end - at, end - at) : token(controls[bytes[at] ?? 0] ?? "", 1);
}

const controls: Readonly<Record<number, string>> = {
  9: "tab",
  10: "lineFeed",
  12: "formFeed",
  13: "return",
  [space]: "space",
};

const isOfNumber = (byte: number | undefined): boolean =>
  byte !== undefined && ((byte >= zero && byte <= nine) || byte === plus || byte === minus || byte === point);
