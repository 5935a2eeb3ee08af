// Breaks a text into lines where Unicode allows it (UAX #14), before its words are ordered by their direction.
import { LineBreaker } from "linebreak";
import type { Paper, StyledPiece } from "./paper.ts";
import { graphemes } from "./text-pieces.ts";

type Text = readonly StyledPiece[];

/** Keeps rounding errors from breaking a text in a column that was measured for it. */
const tolerance = 0.01;

const join = (pieces: Text): string => pieces.map(({ text }) => text).join("");

/** Returns the pieces of `part`, which begins at `from`, without the spaces at its end. */
function cutOut(pieces: Text, from: number, part: string): Text {
  const to = from + part.trimEnd().length;
  let start = 0;
  return pieces.flatMap((piece) => {
    const text = piece.text.slice(Math.max(0, from - start), Math.max(0, to - start));
    start += piece.text.length;
    return text === "" ? [] : [{ ...piece, text }];
  });
}

export const splitIntoWords = (pieces: Text): Text[] =>
  Array.from(new LineBreaker(join(pieces)), ({ position, substring }) =>
    cutOut(pieces, position - substring.length, substring),
  );

/** Returns at least one line. A word that is wider than a line is broken between its letters. */
export function breakIntoLines(paper: Paper, pieces: Text, width: number): Text[] {
  const lines: Text[] = [];
  let from = 0;
  let line = "";
  const fits = (start: number, part: string): boolean =>
    paper.measure(cutOut(pieces, start, part)) <= width + tolerance;
  const endLine = (): void => {
    lines.push(cutOut(pieces, from, line));
    from += line.length;
    line = "";
  };
  for (const { substring: word, required } of new LineBreaker(join(pieces))) {
    const parts = fits(from + line.length, word)
      ? [word]
      : Array.from(graphemes.segment(word), ({ segment }) => segment);
    for (const part of parts) {
      if (line !== "" && !fits(from, line + part)) endLine();
      line += part;
    }
    if (required) endLine();
  }
  if (line !== "" || lines.length === 0) endLine();
  return lines;
}
