// Splits the bytes of a reader that writes one line of ASCII for each card. Pure.

export interface PartialLine {
  readonly text: string;
  /** When the line's last byte arrived, in ms. */
  readonly at: number;
  /**
   * Whether the line is invalid: too long, or containing bytes that are not text. The rest of it is discarded
   * too.
   */
  readonly isInvalid: boolean;
}

export const emptyLine: PartialLine = { text: "", at: 0, isInvalid: false };

/** The longest card we know is a magnetic track of 107 characters. */
export const maxLineCharacters = 128;

/**
 * After a pause of this many ms, a partial line of text is discarded. It is noise, or comes from a card that
 * was pulled away, and must not be joined to the next line. A working reader never pauses this long between
 * two bytes, although a whole line of 128 characters takes 1.1 s at 1200 baud, the slowest speed in use.
 */
export const silenceMs = 500;

const lineFeed = 0x0a;
const carriageReturn = 0x0d;
const startOfText = 0x02;
const endOfText = 0x03;
/** The NUL byte, which arrives when a serial cable is plugged in or at a serial break condition. */
const nul = 0x00;

export interface DecodedLines {
  readonly line: PartialLine;
  /** The completed lines, with undefined in place of an invalid one. */
  readonly lines: readonly (string | undefined)[];
}

/**
 * Splits a reader's bytes into lines. CR, LF, both, or ETX end a line; STX restarts it. Empty lines are
 * skipped.
 */
export function splitReaderLines(line: PartialLine, bytes: Uint8Array, now: number): DecodedLines {
  let { text, isInvalid } = now - line.at > silenceMs ? emptyLine : line;
  const lines: (string | undefined)[] = [];
  for (const byte of bytes) {
    if (byte === lineFeed || byte === carriageReturn || byte === endOfText) {
      if (isInvalid) lines.push(undefined);
      else if (text !== "") lines.push(text);
      text = "";
      isInvalid = false;
    } else if (byte === startOfText) {
      text = "";
      isInvalid = false;
    } else if (byte === nul) continue;
    else if (byte < 0x20 || byte > 0x7e || text.length >= maxLineCharacters) isInvalid = true;
    else if (!isInvalid) text += String.fromCharCode(byte);
  }
  return { line: { text, at: now, isInvalid }, lines };
}
