// Fits text into the fixed character cells of a display: sanitises, measures, truncates and wraps the titles
// that clients send. Pure.
import { sumBy } from "#domain/sum.ts";

/** The width of a text screen. */
export const textColumns = 80;

/** The width of a two-line display. */
export const padColumns = 16;

/**
 * Sanitises an untrusted title: removes control characters (and so escape sequences), direction overrides and
 * invisible joiners.
 */
export const sanitizeText = (text: string): string =>
  text
    .replace(/[\t\n\r\u2028\u2029]+/g, " ")
    .replace(/[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Cn}]/gu, "")
    .trim();

/**
 * Matches text whose characters all take one cell. Nearly every line does, and its width is then its length.
 */
const singleCellPattern =
  /^[\u0020-\u007e\u00a0-\u00ac\u00ae-\u02ff\u2010-\u2027\u202f-\u205e\u20a0-\u20bf\u2500-\u257f]*$/;

const segments = new Intl.Segmenter(undefined, { granularity: "grapheme" });

/**
 * Limit of combining marks on one letter. More than this is an attempt to spill into the line above, not a
 * word.
 */
const maxMarks = 3;

const splitGraphemes = (text: string): string[] =>
  singleCellPattern.test(text)
    ? [...text]
    : [...segments.segment(text)].map(({ segment }) =>
        Array.from(segment)
          .slice(0, 1 + maxMarks)
          .join(""),
      );

/** East Asian letters, full-width forms and emoji take two cells. */
const widePattern =
  /^[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Emoji_Presentation}\u3000-\u303e\uff01-\uff60\uffe0-\uffe6]/u;

const cellsOf = (letter: string): number => (widePattern.test(letter) ? 2 : /^\p{M}+$/u.test(letter) ? 0 : 1);

/** Measures a text in cells of a display. */
export const cellWidth = (text: string): number =>
  singleCellPattern.test(text) ? text.length : sumBy(splitGraphemes(text), cellsOf);

/** Truncates a text to at most `maxCells` cells, with an ellipsis if it was too long. */
export function truncateToCells(text: string, maxCells: number): string {
  const clean = sanitizeText(text);
  if (cellWidth(clean) <= maxCells) return splitGraphemes(clean).join("");
  return `${takeCells(clean, maxCells - 1)}…`;
}

function takeCells(text: string, maxCells: number): string {
  let taken = "";
  let room = maxCells;
  for (const letter of splitGraphemes(text)) {
    room -= cellsOf(letter);
    if (room < 0) break;
    taken += letter;
  }
  return taken;
}

/**
 * Wraps a text into lines of at most `maxCells` cells. Breaks at spaces but not at no-break spaces, and
 * splits a word that is longer than a line.
 */
export function wrapToCells(text: string, maxCells: number): string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of sanitizeText(text).split(/ +/)) {
    if (line !== "" && cellWidth(line) + 1 + cellWidth(word) <= maxCells) {
      line = `${line} ${word}`;
      continue;
    }
    if (line !== "") lines.push(line);
    let rest = word;
    while (cellWidth(rest) > maxCells) {
      const start = takeCells(rest, maxCells);
      lines.push(start);
      rest = rest.slice(start.length);
    }
    line = rest;
  }
  return line === "" && lines.length > 0 ? lines : [...lines, line];
}

/** Truncates a text to `room` cells and aligns it on the left. */
export const alignLeft = (text: string, room: number): string =>
  pad(truncateToCells(text, room), room, false);
/** Truncates a text to `room` cells and aligns it on the right. */
export const alignRight = (text: string, room: number): string =>
  pad(truncateToCells(text, room), room, true);

function pad(text: string, maxCells: number, padsLeft: boolean): string {
  const space = " ".repeat(Math.max(0, maxCells - cellWidth(text)));
  return padsLeft ? space + text : text + space;
}

/** Replaces no-break spaces, because displays have only the plain space. */
export const toPlainSpaces = (line: string): string => line.replace(/[\u00a0\u202f]/g, " ");
