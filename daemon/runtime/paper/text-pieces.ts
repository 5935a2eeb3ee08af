// Splits a text into pieces of one font and one direction. PDFKit joins the letters within a piece, but knows
// neither fallback fonts nor the order of words that run from right to left.

import { bidi } from "../text-direction.ts";
import { mainFont, type PdfFonts } from "./fonts.ts";

interface Run {
  readonly font: string;
  readonly level: number;
  /** Set for letters that the layout reverses itself. It leaves signs and spaces as they come. */
  readonly isReversed: boolean;
  text: string;
}

export const graphemes = new Intl.Segmenter("en", { granularity: "grapheme" });
/** Roboto has all of these. */
const plainText = /^[\n\x20-\x7e\xa0-\u017e€…’–—]*$/;
const rightToLeftLetter = /(?=\p{L})[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{1e900}-\u{1e95f}]/u;
const directionMarks = /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

/** A character that no font has is written as its number, so that nothing is left out unseen. */
const spellOut = (cluster: string): string =>
  Array.from(cluster, (each) => `[U+${(each.codePointAt(0) ?? 0).toString(16).toUpperCase()}]`).join("");

export interface Piece {
  readonly text: string;
  readonly font: string;
  /** The embedding level of the Unicode bidirectional algorithm. An odd one runs from right to left. */
  readonly level: number;
}

/** Returns the pieces in reading order, because that is the order that line breaking needs. */
export function splitIntoPieces(fonts: PdfFonts, written: string): readonly Piece[] {
  // Roboto lacks the narrow no-break space of French numbers.
  const text = written.replaceAll("\u202f", "\u00a0").replaceAll("\t", " ").normalize("NFC");
  if (plainText.test(text)) return [{ text, font: mainFont, level: 0 }];
  return text
    .split("\n")
    .flatMap((line, i) => [
      ...(i === 0 ? [] : [{ text: "\n", font: mainFont, level: 0 }]),
      ...splitIntoRuns(fonts, line),
    ]);
}

function splitIntoRuns(fonts: PdfFonts, line: string): Run[] {
  // The pages are in English or French, so a line begins at the left even if a name in it does not.
  const { levels } = bidi.getEmbeddingLevels(line, "ltr");
  const runs: Run[] = [];
  for (const { segment, index } of graphemes.segment(line)) {
    const cluster = segment.replaceAll(directionMarks, "");
    if (cluster === "") continue;
    const level = levels[index] ?? 0;
    const isRightToLeft = level % 2 === 1;
    const last = runs.at(-1);
    // Letters are joined only within one font, so a word keeps the font in which it began.
    const keepsFont =
      last && last.font !== mainFont && !fonts.has(mainFont, cluster) && fonts.has(last.font, cluster);
    const found = keepsFont ? last.font : fonts.find(cluster);
    const font = found ?? mainFont;
    const isReversed = found !== undefined && isRightToLeft && rightToLeftLetter.test(cluster);
    const mirrored = isRightToLeft ? bidi.getMirroredCharacter(cluster) : undefined;
    const text = found === undefined ? spellOut(cluster) : (mirrored ?? cluster);
    const continues =
      last?.font === font && last.level === level && (!isRightToLeft || (isReversed && last.isReversed));
    if (continues) last.text += text;
    else runs.push({ font, level, isReversed, text });
  }
  return runs;
}
