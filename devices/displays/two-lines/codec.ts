// Encodes two lines of text for a character display, in either common command set, using only letters that
// every display has. Pure.

/**
 * The command sets of two-line displays. "esc-pos" is used by the customer displays of cash registers.
 * "matrix-orbital" is used by modules with HD44780 characters behind a serial adapter.
 */
export type DisplayCommands = "esc-pos" | "matrix-orbital";

/** Bytes that put the cursor at the start of a line. */
const cursorToLine: Readonly<Record<DisplayCommands, (line: number) => readonly number[]>> = {
  "esc-pos": (line) => [0x1f, 0x24, 1, line],
  "matrix-orbital": (line) => [0xfe, 0x47, 1, line],
};

/** Bytes that initialise the display: they reset its settings and hide its cursor. */
export const displayInitBytes: Readonly<Record<DisplayCommands, Uint8Array>> = {
  "esc-pos": Uint8Array.of(0x1b, 0x40, 0x0c, 0x1f, 0x43, 0),
  "matrix-orbital": Uint8Array.of(0xfe, 0x58, 0xfe, 0x4b, 0xfe, 0x54, 0xfe, 0x42, 0),
};

/** Encodes both lines, padded with spaces so that the previous text is overwritten without flicker. */
export function encodeDisplayLines(
  lines: readonly [string, string],
  columns: number,
  commands: DisplayCommands,
): Uint8Array {
  return Uint8Array.from(
    lines.flatMap((text, at) => [
      ...cursorToLine[commands](at + 1),
      ...[...toDisplayAscii(text).slice(0, columns).padEnd(columns)].map(codeOf),
    ]),
  );
}

const codeOf = (letter: string): number => letter.charCodeAt(0);

const asciiReplacements: Readonly<Record<string, string>> = {
  "€": "E",
  "£": "L",
  "•": "*",
  "·": "-",
  "–": "-",
  "—": "-",
  "’": "'",
  "‘": "'",
  "“": '"',
  "”": '"',
  "„": '"',
  "¿": "",
  "¡": "",
  "«": '"',
  "»": '"',
  œ: "oe",
  Œ: "OE",
  æ: "ae",
  Æ: "AE",
  ß: "ss",
  ø: "o",
  Ø: "O",
  "›": ">",
  "→": ">",
  "×": "x",
};

/** Reduces a text to ASCII, because the code pages for other letters differ between makers. */
export const toDisplayAscii = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/\p{M}+/gu, "")
    .replace(/[^\x20-\x7e]/gu, (letter) => asciiReplacements[letter] ?? (/\s/.test(letter) ? " " : "?"));
