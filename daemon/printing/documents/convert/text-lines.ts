// Breaks plain text into lines and pages, as people expect it of a printer: long lines go on below, tabs stop at every eighth column, a
// form feed begins a page.

export interface Sheet {
  readonly columns: number;
  readonly lines: number;
}

/** Pages of lines, without empty ones at the beginning or the end: white paper is not charged. Undefined: more than `most` pages. */
export function paginate(text: string, { columns, lines }: Sheet, most: number): string[][] | undefined {
  const pages: string[][] = [];
  for (const part of text.replaceAll(/\r\n?/g, "\n").split("\f")) {
    let page: string[] = [];
    for (const line of part.replace(/\n$/, "").split("\n")) {
      for (const piece of wrap(plain(line), columns)) {
        if (page.length === lines) {
          pages.push(page);
          page = [];
          if (pages.length > most) return undefined;
        }
        page.push(piece);
      }
    }
    pages.push(page);
  }
  const isWritten = (page: readonly string[]): boolean => page.some((line) => line.trim() !== "");
  return pages.slice(Math.max(0, pages.findIndex(isWritten)), pages.findLastIndex(isWritten) + 1);
}

const tab = 8;

/** Colours of a terminal (ECMA-48 §5.4), signs struck twice to look bold, and what has no shape. Joiners and marks of direction change their neighbours. */
const unseen =
  /\x1b\[[\d;]*[A-Za-z]|.\x08|(?!\t)\p{Cc}|(?![\u200c-\u200f\u202a-\u202e\u2066-\u2069])\p{Cf}/gu;

function plain(line: string): string {
  const seen = line.replaceAll(unseen, "").normalize("NFC");
  if (!seen.includes("\t")) return seen;
  const [first = "", ...rest] = seen.split("\t");
  let out = first;
  let column = columnsOf(first);
  for (const part of rest) {
    const wide = tab - (column % tab);
    out += " ".repeat(wide) + part;
    column += wide + columnsOf(part);
  }
  return out;
}

/** Letters that are as wide as one column each, and need no shaping. */
const narrow =
  /^[ -\u02ff\u0370-\u0482\u048a-\u058f\u1e00-\u1fff\u2010-\u2027\u2030-\u205f\u2070-\u20cf\u2100-\u2bff]*$/;
/** East Asian letters and emoji (Unicode's UAX #11). */
const wide =
  /^[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{1f300}-\u{1f64f}\u{1f680}-\u{1f6ff}\u{1f900}-\u{1f9ff}\u{20000}-\u{3fffd}]/u;
const unspaced = /^[\p{M}\p{Cf}]/u;

const segmenter = new Intl.Segmenter("en", { granularity: "grapheme" });

/** Letters as a reader sees them, with their marks. */
export const graphemes = (text: string): string[] =>
  Array.from(segmenter.segment(text), ({ segment }) => segment);

/** Number of columns that a letter takes. */
export const cellsOf = (letter: string): number => (wide.test(letter) ? 2 : unspaced.test(letter) ? 0 : 1);

/** Number of columns that a line takes. */
export const columnsOf = (text: string): number =>
  narrow.test(text) ? text.length : graphemes(text).reduce((columns, letter) => columns + cellsOf(letter), 0);

/** Beginning of a paragraph from right to left, and the mark that its other lines get (Unicode's UAX #9, rules P2 and P3). */
const fromRight = /^[^\p{L}\u200e\u200f]*(?:\u200f|[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufeff])/u;
const rightMark = "\u200f";

/** Breaks a line between words, where one ends in its second half. */
export function wrap(line: string, columns: number): string[] {
  if (line.length * 2 <= columns || columnsOf(line) <= columns) return [line];
  const letters = narrow.test(line) ? Array.from(line) : graphemes(line);
  const mark = fromRight.test(line) ? rightMark : "";
  const pieces: string[] = [];
  for (let at = 0; at < letters.length; ) {
    let end = at;
    for (let column = 0; end < letters.length; end++) {
      column += cellsOf(letters[end] as string);
      if (column > columns && end > at) break;
    }
    // Only here: a line of megabytes may have no space at all.
    const space = end < letters.length ? at + letters.slice(at, end + 1).lastIndexOf(" ") : -1;
    const isBetweenWords = space > at + (end - at) / 2;
    const piece = letters.slice(at, isBetweenWords ? space : end).join("");
    pieces.push(at === 0 ? piece : mark + piece);
    at = isBetweenWords ? space + 1 : end;
  }
  return pieces;
}
