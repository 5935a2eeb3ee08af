// Turns lines of text into glyphs in their places, for scripts in which a letter is more than its own picture: from right to left
// (Unicode's UAX #9, by bidi-js), joined, with marks above and below (HarfBuzz), each letter in the first font that has it.
import { readFileSync } from "node:fs";
import bidiFactory from "bidi-js";
import { Blob, Buffer as Letters, Direction, Face, Font, shape } from "harfbuzzjs";
import type { FontFile } from "./system-fonts.ts";
import { cellsOf, graphemes } from "./text-lines.ts";

export interface SetGlyph {
  /** Number of the font in the order in which they were opened; 0: the text's own. */
  readonly font: number;
  readonly glyph: number;
  /** Distance from the beginning of the line, in parts of the font's size. */
  readonly x: number;
  readonly y: number;
  /** To the next one. */
  readonly advance: number;
  /** Text of the glyph: empty where it is a part of the letter before. */
  readonly text: string;
}

export interface SetLine {
  readonly glyphs: readonly SetGlyph[];
  readonly width: number;
  /** The line begins at the right. */
  readonly isRightToLeft: boolean;
}

interface Run {
  readonly font: number;
  readonly script: string;
  readonly level: number;
  text: string;
}

/** Its types say that the function is a part of what the package exports; it is all of it. */
const bidi = (bidiFactory as unknown as typeof bidiFactory.default)();

/** Scripts whose letters depend on their neighbours: a run of glyphs is shaped by the rules of one. */
const shaped = [
  "Arabic",
  "Hebrew",
  "Syriac",
  "Thaana",
  "Nko",
  "Devanagari",
  "Bengali",
  "Gurmukhi",
  "Gujarati",
  "Oriya",
  "Tamil",
  "Telugu",
];
const alsoShaped = [
  "Kannada",
  "Malayalam",
  "Sinhala",
  "Thai",
  "Lao",
  "Tibetan",
  "Myanmar",
  "Georgian",
  "Ethiopic",
  "Khmer",
  "Mongolian",
];
const scripts = [...shaped, ...alsoShaped].map(
  (name) => [name, new RegExp(`\\p{Script=${name}}`, "u")] as const,
);
const scriptOf = (text: string): string => scripts.find(([, test]) => test.test(text))?.[0] ?? "";

/** Each costs a start of fontconfig's program. */
const mostSearches = 40;

/** Shapes the lines of one text, and loads further fonts for letters that its own lacks. */
export class TextShaper {
  readonly fonts: Font[] = [];
  readonly #find: (codePoint: number, language: string) => Iterable<FontFile>;
  readonly #tried = new Set<string>();
  readonly #fontOf = new Map<string, number | undefined>();
  #language = "zh-cn";
  #searches = 0;
  /** Letters that no font has. */
  missing = 0;

  constructor(own: Uint8Array, find: (codePoint: number, language: string) => Iterable<FontFile>) {
    this.fonts.push(new Font(new Face(new Blob(own))));
    this.#find = find;
  }

  /** The same Chinese letter is drawn otherwise in Japan and Korea: their own script tells where a text is from. */
  detectLanguage(text: string): void {
    if (/[\u3040-\u30ff]/.test(text)) this.#language = "ja";
    else if (/\p{Script=Hangul}/u.test(text)) this.#language = "ko";
  }

  shapeLine(line: string): SetLine {
    const { levels, paragraphs } = bidi.getEmbeddingLevels(line, "auto");
    const glyphs: SetGlyph[] = [];
    let pen = 0;
    for (const run of visually(this.#runsOf(line, levels))) pen = this.#shape(run, pen, glyphs);
    return { glyphs, width: pen, isRightToLeft: (paragraphs[0]?.level ?? 0) % 2 === 1 };
  }

  #runsOf(line: string, levels: Uint8Array): Run[] {
    const runs: Run[] = [];
    let at = 0;
    for (const cluster of graphemes(line)) {
      const level = levels[at] ?? 0;
      at += cluster.length;
      const last = runs.at(-1);
      // Spaces and signs that any font has stay with the joined letters before them. Beside others they are as wide as a column.
      const isCommon = /^[\p{Script=Common}\p{Script=Inherited}]+$/u.test(cluster);
      const script = isCommon && last ? last.script : scriptOf(cluster);
      const stays =
        isCommon &&
        last !== undefined &&
        last.script !== "" &&
        last.level === level &&
        this.#has(last.font, cluster);
      const font = stays ? last.font : this.#fontFor(cluster);
      if (last && last.font === font && last.script === script && last.level === level) last.text += cluster;
      else runs.push({ font, script, level, text: cluster });
    }
    return runs;
  }

  #shape({ font, level, text }: Run, start: number, into: SetGlyph[]): number {
    const own = this.fonts[font] as Font;
    const buffer = new Letters();
    buffer.addText(text);
    buffer.setDirection(level % 2 === 1 ? Direction.RTL : Direction.LTR);
    buffer.guessSegmentProperties();
    shape(own, buffer);
    const set = buffer.getGlyphInfosAndPositions();
    const clusters = [...new Set(set.map(({ cluster }) => cluster))].toSorted((a, b) => a - b);
    let pen = start;
    let before: number | undefined;
    for (const { codepoint: glyph, cluster, xAdvance = 0, xOffset = 0, yOffset = 0 } of set) {
      const next = clusters[clusters.indexOf(cluster) + 1];
      const letters = text.slice(cluster, next).replaceAll(/\p{Cf}/gu, "");
      const itself = Array.from(letters).find((sign) => own.glyph(sign.codePointAt(0) ?? 0) === glyph);
      const isFirst = cluster !== before;
      before = cluster;
      const size = 1 / own.face.upem;
      // East Asian letters fill two columns, so that what follows them in a table is in its place.
      const advance = isFirst && cellsOf(letters) === 2 ? 2 * this.#cell : xAdvance * size;
      into.push({
        font,
        glyph,
        x: pen + xOffset * size,
        y: yOffset * size,
        advance,
        text: itself ?? (isFirst ? letters : ""),
      });
      pen += advance;
    }
    return pen;
  }

  get #cell(): number {
    const own = this.fonts[0] as Font;
    return own.glyphHAdvance(own.glyph(0x20) ?? 0) / own.face.upem;
  }

  #fontFor(cluster: string): number {
    const found = this.#fontOf.has(cluster) ? this.#fontOf.get(cluster) : this.#search(cluster);
    this.#fontOf.set(cluster, found);
    if (found === undefined && /[\p{L}\p{N}]/u.test(cluster)) this.missing++;
    return found ?? 0;
  }

  #search(cluster: string): number | undefined {
    const opened = this.fonts.findIndex((_, font) => this.#has(font, cluster));
    if (opened >= 0) return opened;
    const lacking = Array.from(cluster).find(
      (sign) => !this.fonts.some((font) => font.glyph(sign.codePointAt(0) ?? 0)),
    );
    if (++this.#searches > mostSearches) return undefined;
    const code = (lacking ?? cluster).codePointAt(0) ?? 0;
    for (const { path, index } of this.#find(code, this.#language)) {
      if (this.#tried.has(`${path}#${index}`)) continue;
      this.#tried.add(`${path}#${index}`);
      const font = new Font(new Face(new Blob(readFileSync(path)), index));
      // Emoji are often pictures instead of outlines: those are passed over.
      if (font.glyphToPath(font.glyph(code) ?? 0) === "") continue;
      this.fonts.push(font);
      if (this.#has(this.fonts.length - 1, cluster)) return this.fonts.length - 1;
    }
    return undefined;
  }

  /** Signs without a picture of their own (joiners, marks of direction) are in no font, and need not be. */
  #has(font: number, cluster: string): boolean {
    return Array.from(cluster).every(
      (sign) =>
        /[\p{Cf}\p{Variation_Selector}]/u.test(sign) || this.fonts[font]?.glyph(sign.codePointAt(0) ?? 0),
    );
  }
}

/** Orders runs from left to right as they are drawn (UAX #9, rule L2). */
function visually(runs: readonly Run[]): readonly Run[] {
  const order = [...runs];
  const highest = Math.max(0, ...runs.map(({ level }) => level));
  for (let level = highest; level > 0; level--) {
    for (let from = 0; from < order.length; from++) {
      let to = from;
      while (to < order.length && (order[to] as Run).level >= level) to++;
      if (to > from) order.splice(from, to - from, ...order.slice(from, to).toReversed());
      from = to;
    }
  }
  return order;
}
