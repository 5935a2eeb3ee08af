// Writes two lines on a character display: the commands of both common families, and letters that every display has. PURE.

/** esc-pos: customer displays of cash registers; matrix-orbital: modules with HD44780 characters behind a serial adapter. */
export type DisplayCommands = "esc-pos" | "matrix-orbital";

/** Bytes that put the cursor at the start of a line. */
const starts: Readonly<Record<DisplayCommands, (line: number) => readonly number[]>> = {
  "esc-pos": (line) => [0x1f, 0x24, 1, line],
  "matrix-orbital": (line) => [0xfe, 0x47, 1, line],
};

/** Bytes that begin a session: the display's own settings from before are undone, its cursor is hidden. */
export const beginning: Readonly<Record<DisplayCommands, Uint8Array>> = {
  "esc-pos": Uint8Array.of(0x1b, 0x40, 0x0c, 0x1f, 0x43, 0),
  "matrix-orbital": Uint8Array.of(0xfe, 0x58, 0xfe, 0x4b, 0xfe, 0x54, 0xfe, 0x42, 0),
};

/** Encodes both lines for a display, padded: the former text is overwritten without a flicker. */
export function written(
  lines: readonly [string, string],
  columns: number,
  commands: DisplayCommands,
): Uint8Array {
  return Uint8Array.from(
    lines.flatMap((text, at) => [
      ...starts[commands](at + 1),
      ...[...plainLetters(text).slice(0, columns).padEnd(columns)].map(codeOf),
    ]),
  );
}

const codeOf = (letter: string): number => letter.charCodeAt(0);

const instead: Readonly<Record<string, string>> = {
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

/** Reduces a text to ASCII, whose letters are the same everywhere: code pages differ from maker to maker. */
export const plainLetters = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/\p{M}+/gu, "")
    .replace(/[^\x20-\x7e]/gu, (letter) => instead[letter] ?? (/\s/.test(letter) ? " " : "?"));
