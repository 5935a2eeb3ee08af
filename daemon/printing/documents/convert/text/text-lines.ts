// Breaks plain text into lines and pages as a printer would: long lines wrap, tabs stop at every eighth
// column, and a form feed starts a new page.

export interface TextGrid {
  readonly columns: number;
  readonly lines: number;
}

/**
 * Splits text into pages of lines. Blank pages at the start and end are dropped, so that they are not
 * charged. Returns undefined if there are more than `maxPages` pages.
 */
export function paginate(
  text: string,
  { columns, lines }: TextGrid,
  maxPages: number,
): string[][] | undefined {
  const pages: string[][] = [];
  for (const part of text.replaceAll(/\r\n?/g, "\n").split("\f")) {
    let page: string[] = [];
    for (const line of part.replace(/\n$/, "").split("\n")) {
      for (const piece of wrapLine(normalizeLine(line), columns)) {
        if (page.length === lines) {
          pages.push(page);
          page = [];
          if (pages.length > maxPages) return undefined;
        }
        page.push(piece);
      }
    }
    pages.push(page);
  }
  const hasText = (page: readonly string[]): boolean => page.some((line) => line.trim() !== "");
  return pages.slice(Math.max(0, pages.findIndex(hasText)), pages.findLastIndex(hasText) + 1);
}

const tabWidth = 8;

/**
 * Matches what is not printed: terminal colour codes (ECMA-48 §5.4), overstrikes for bold, and control
 * characters. Joiners and direction marks are kept, because they affect their neighbours.
 */
const invisiblePattern =
  /\x1b\[[\d;]*[A-Za-z]|.\x08|(?!\t)\p{Cc}|(?![\u200c-\u200f\u202a-\u202e\u2066-\u2069])\p{Cf}/gu;

function normalizeLine(line: string): string {
  const visible = line.replaceAll(invisiblePattern, "").normalize("NFC");
  if (!visible.includes("\t")) return visible;
  const [first = "", ...rest] = visible.split("\t");
  let out = first;
  let column = textWidthOf(first);
  for (const part of rest) {
    const padding = tabWidth - (column % tabWidth);
    out += " ".repeat(padding) + part;
    column += padding + textWidthOf(part);
  }
  return out;
}

/** Matches text in which every character is one column wide and needs no shaping. */
const narrowPattern =
  /^[ -\u02ff\u0370-\u0482\u048a-\u058f\u1e00-\u1fff\u2010-\u2027\u2030-\u205f\u2070-\u20cf\u2100-\u2bff]*$/;
/** Matches double-width characters: East Asian scripts and emoji (Unicode's UAX #11). */
const widePattern =
  /^[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{1f300}-\u{1f64f}\u{1f680}-\u{1f6ff}\u{1f900}-\u{1f9ff}\u{20000}-\u{3fffd}]/u;
const zeroWidthPattern = /^[\p{M}\p{Cf}]/u;

const segmenter = new Intl.Segmenter("en", { granularity: "grapheme" });

/** Splits text into graphemes: characters together with their combining marks. */
export const splitGraphemes = (text: string): string[] =>
  Array.from(segmenter.segment(text), ({ segment }) => segment);

/** Number of columns that a letter takes. */
export const graphemeWidthOf = (letter: string): number =>
  widePattern.test(letter) ? 2 : zeroWidthPattern.test(letter) ? 0 : 1;

/** Number of columns that a line takes. */
export const textWidthOf = (text: string): number =>
  narrowPattern.test(text)
    ? text.length
    : splitGraphemes(text).reduce((columns, letter) => columns + graphemeWidthOf(letter), 0);

/**
 * `rightToLeftStart` matches the start of a right-to-left paragraph. When such a paragraph is wrapped,
 * `rightToLeftMark` goes before each further line (Unicode's UAX #9, rules P2 and P3).
 */
const rightToLeftStart = /^[^\p{L}\u200e\u200f]*(?:\u200f|[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufeff])/u;
const rightToLeftMark = "\u200f";

/** Wraps a line to `columns`, breaking at a space if there is one in the second half of the width. */
export function wrapLine(line: string, columns: number): string[] {
  if (line.length * 2 <= columns || textWidthOf(line) <= columns) return [line];
  const letters = narrowPattern.test(line) ? Array.from(line) : splitGraphemes(line);
  const mark = rightToLeftStart.test(line) ? rightToLeftMark : "";
  const pieces: string[] = [];
  for (let at = 0; at < letters.length;) {
    let end = at;
    for (let column = 0; end < letters.length; end++) {
      column += graphemeWidthOf(letters[end] as string);
      if (column > columns && end > at) break;
    }
    // Search only this piece for a space, because a line of megabytes may have none at all.
    const space = end < letters.length ? at + letters.slice(at, end + 1).lastIndexOf(" ") : -1;
    const isBetweenWords = space > at + (end - at) / 2;
    const piece = letters.slice(at, isBetweenWords ? space : end).join("");
    pieces.push(at === 0 ? piece : mark + piece);
    at = isBetweenWords ? space + 1 : end;
  }
  return pieces;
}
