// Splits PCL 5 into its commands and characters (HP, PCL 5 Printer Language Technical Reference Manual,
// chapter 2).

/** A command or a run of characters. */
export interface Pcl5Token {
  /**
   * The token's name: a command such as `&lA`, `E` for a reset, `text` for printable characters, or the name
   * of a control character.
   */
  readonly what: string;
  readonly value: number;
  /** The number had a sign, so it is relative to the cursor. */
  readonly isRelative: boolean;
  /** `length` is the token's own size in bytes; `data` is the number of binary bytes that follow it. */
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

/** Real numbers are short, so a longer run of digits is not a command's parameter. */
const maxNumberLength = 32;

/**
 * Says whether a command is followed by as many binary bytes as its value: ESC * b # V, ESC & p # X, and
 * every command that ends in W.
 */
const hasBinaryData = (command: string): boolean =>
  command.endsWith("W") || command === "*bV" || command === "&pX";

const createToken = (name: string, length: number, value = 1): Pcl5Token => ({
  what: name,
  value,
  isRelative: false,
  length,
  data: 0,
});

/** Reads PCL 5 token by token, even if a chunk ends in the middle of an escape sequence. */
export class Pcl5Syntax {
  /** The prefix (such as `&l`) of the escape sequence being read, which its combined commands share. */
  #group: string | undefined;

  /** True in the middle of an escape sequence. */
  get isWithin(): boolean {
    return this.#group !== undefined;
  }

  /**
   * Returns the next token, or undefined if more bytes are needed. The prefix of an escape sequence is a
   * token with an empty name.
   */
  next(bytes: Buffer, at: number): Pcl5Token | undefined {
    const byte = bytes[at];
    if (byte === undefined) return undefined;
    if (byte === escapeByte) return this.#escape(bytes, at);
    return this.#group === undefined ? readCharacters(bytes, at) : this.#command(bytes, at, this.#group);
  }

  #escape(bytes: Buffer, at: number): Pcl5Token | undefined {
    this.#group = undefined;
    const kind = bytes[at + 1];
    const groupByte = bytes[at + 2];
    if (kind === undefined) return undefined;
    if (kind < 0x21 || kind > 0x2f) return createToken(String.fromCharCode(kind), 2);
    if (groupByte === undefined) return undefined;
    const hasGroup = groupByte >= 0x60 && groupByte <= 0x7e;
    this.#group = bytes.toString("latin1", at + 1, at + (hasGroup ? 3 : 2));
    return createToken("", this.#group.length + 1);
  }

  /**
   * Reads a number and its command letter. A lower-case letter means that another command with the same
   * prefix follows.
   */
  #command(bytes: Buffer, at: number, group: string): Pcl5Token | undefined {
    let end = at;
    while (end < at + maxNumberLength && isNumberByte(bytes[end])) end++;
    const letter = bytes[end];
    if (letter === undefined) return undefined;
    const isCommand = letter >= 0x40 && letter <= 0x7e;
    if (!isCommand || letter < 0x60) this.#group = undefined;
    if (!isCommand) return end > at ? createToken("", end - at) : readCharacters(bytes, at);
    const number = bytes.toString("latin1", at, end);
    const name = group + String.fromCharCode(letter).toUpperCase();
    const value = Number(number) || 0;
    const data = hasBinaryData(name) ? Math.max(0, Math.trunc(value)) : 0;
    return { what: name, value, isRelative: /^[+-]/.test(number), length: end + 1 - at, data };
  }
}

function readCharacters(bytes: Buffer, at: number): Pcl5Token {
  let end = at;
  while ((bytes[end] ?? 0) > space) end++;
  return end > at ? createToken("text", end - at, end - at) : createToken(controls[bytes[at] ?? 0] ?? "", 1);
}

const controls: Readonly<Record<number, string>> = {
  9: "tab",
  10: "lineFeed",
  12: "formFeed",
  13: "return",
  [space]: "space",
};

const isNumberByte = (byte: number | undefined): boolean =>
  byte !== undefined && ((byte >= zero && byte <= nine) || byte === plus || byte === minus || byte === point);
