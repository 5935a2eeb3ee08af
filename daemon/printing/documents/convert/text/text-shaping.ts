// Shapes lines of text into positioned glyphs, for complex scripts: right-to-left order (Unicode's UAX #9, by
// bidi-js), joined letters and combining marks (HarfBuzz). Each character uses the first font that has it.
import { readFileSync } from "node:fs";
import { Blob, Direction, Face, Font, Buffer as Letters, shape } from "harfbuzzjs";
import { bidi, reorderVisually } from "#runtime/text-direction.ts";
import type { FontFile } from "./system-fonts.ts";
import { graphemeWidthOf, splitGraphemes } from "./text-lines.ts";

export interface ShapedGlyph {
  /** Index into the shaper's fonts, in the order they were loaded; 0 is the main font. */
  readonly font: number;
  readonly glyph: number;
  /** Distance from the start of the line, in em. */
  readonly x: number;
  readonly y: number;
  /** Distance to the next glyph, in em. */
  readonly advance: number;
  /** The text that this glyph stands for; empty if the glyph is part of the previous character. */
  readonly text: string;
}

export interface ShapedLine {
  readonly glyphs: readonly ShapedGlyph[];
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

/**
 * Writing systems in which a letter's shape depends on its neighbours. Each stretch of text is shaped by the
 * rules of a single writing system.
 */
const shapedScripts = [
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
const scripts = shapedScripts.map((name) => [name, new RegExp(`\\p{Script=${name}}`, "u")] as const);
const scriptOf = (text: string): string => scripts.find(([, test]) => test.test(text))?.[0] ?? "";

/** Limit on font searches per text, because each one starts `fc-list`. */
const maxFontSearches = 40;

/** Shapes the lines of one text, and loads more fonts for characters that the main font lacks. */
export class TextShaper {
  readonly fonts: Font[] = [];
  readonly #find: (codePoint: number, language: string) => Iterable<FontFile>;
  readonly #tried = new Set<string>();
  readonly #fontOf = new Map<string, number | undefined>();
  readonly #hasColumns: boolean;
  #language = "zh-cn";
  #searches = 0;
  /** Number of characters that no font has. */
  missing = 0;

  constructor(
    mainFont: Uint8Array,
    find: (codePoint: number, language: string) => Iterable<FontFile>,
    hasColumns = true,
  ) {
    this.fonts.push(new Font(new Face(new Blob(mainFont))));
    this.#find = find;
    this.#hasColumns = hasColumns;
  }

  /**
   * Han characters are drawn differently in Japan and Korea, so detect the language from any kana or Hangul
   * in the text.
   */
  detectLanguage(text: string): void {
    if (/[\u3040-\u30ff]/.test(text)) this.#language = "ja";
    else if (/\p{Script=Hangul}/u.test(text)) this.#language = "ko";
  }

  shapeLine(line: string): ShapedLine {
    const { levels, paragraphs } = bidi.getEmbeddingLevels(line, "auto");
    const glyphs: ShapedGlyph[] = [];
    let pen = 0;
    for (const run of reorderVisually(this.#splitIntoRuns(line, levels))) pen = this.#shape(run, pen, glyphs);
    return { glyphs, width: pen, isRightToLeft: (paragraphs[0]?.level ?? 0) % 2 === 1 };
  }

  #splitIntoRuns(line: string, levels: Uint8Array): Run[] {
    const runs: Run[] = [];
    let at = 0;
    for (const cluster of splitGraphemes(line)) {
      const level = levels[at] ?? 0;
      at += cluster.length;
      const last = runs.at(-1);
      // Spaces and punctuation after a complex script stay in that script's font. Elsewhere they use the main
      // font and are one column wide.
      const isCommon = /^[\p{Script=Common}\p{Script=Inherited}]+$/u.test(cluster);
      const script = isCommon && last ? last.script : scriptOf(cluster);
      const keepsFont =
        isCommon &&
        last !== undefined &&
        last.script !== "" &&
        last.level === level &&
        this.#hasGlyphs(last.font, cluster);
      const font = keepsFont ? last.font : this.#fontFor(cluster);
      if (last && last.font === font && last.script === script && last.level === level) last.text += cluster;
      else runs.push({ font, script, level, text: cluster });
    }
    return runs;
  }

  #shape({ font, level, text }: Run, start: number, glyphs: ShapedGlyph[]): number {
    const runFont = this.fonts[font] as Font;
    const buffer = new Letters();
    buffer.addText(text);
    buffer.setDirection(level % 2 === 1 ? Direction.RTL : Direction.LTR);
    buffer.guessSegmentProperties();
    shape(runFont, buffer);
    const positions = buffer.getGlyphInfosAndPositions();
    const clusters = [...new Set(positions.map(({ cluster }) => cluster))].toSorted((a, b) => a - b);
    let pen = start;
    let previousCluster: number | undefined;
    for (const { codepoint: glyph, cluster, xAdvance = 0, xOffset = 0, yOffset = 0 } of positions) {
      const next = clusters[clusters.indexOf(cluster) + 1];
      const letters = text.slice(cluster, next).replaceAll(/\p{Cf}/gu, "");
      const ownCharacter = Array.from(letters).find(
        (character) => runFont.glyph(character.codePointAt(0) ?? 0) === glyph,
      );
      const isFirst = cluster !== previousCluster;
      previousCluster = cluster;
      const size = 1 / runFont.face.upem;
      // East Asian characters take exactly two columns, so that tables stay aligned.
      const advance =
        this.#hasColumns && isFirst && graphemeWidthOf(letters) === 2
          ? 2 * this.#columnWidth
          : xAdvance * size;
      glyphs.push({
        font,
        glyph,
        x: pen + xOffset * size,
        y: yOffset * size,
        advance,
        text: ownCharacter ?? (isFirst ? letters : ""),
      });
      pen += advance;
    }
    return pen;
  }

  get #columnWidth(): number {
    const mainFont = this.fonts[0] as Font;
    return mainFont.glyphHAdvance(mainFont.glyph(0x20) ?? 0) / mainFont.face.upem;
  }

  #fontFor(cluster: string): number {
    const found = this.#fontOf.getOrInsertComputed(cluster, () => this.#search(cluster));
    if (found === undefined && /[\p{L}\p{N}]/u.test(cluster)) this.missing++;
    return found ?? 0;
  }

  #search(cluster: string): number | undefined {
    const opened = this.fonts.findIndex((_, font) => this.#hasGlyphs(font, cluster));
    if (opened >= 0) return opened;
    const lacking = Array.from(cluster).find(
      (character) => !this.fonts.some((font) => font.glyph(character.codePointAt(0) ?? 0)),
    );
    if (++this.#searches > maxFontSearches) return undefined;
    const code = (lacking ?? cluster).codePointAt(0) ?? 0;
    for (const { path, index } of this.#find(code, this.#language)) {
      if (this.#tried.has(`${path}#${index}`)) continue;
      this.#tried.add(`${path}#${index}`);
      const font = new Font(new Face(new Blob(readFileSync(path)), index));
      // Skip fonts without an outline for this character, such as bitmap emoji fonts.
      if (font.glyphToPath(font.glyph(code) ?? 0) === "") continue;
      this.fonts.push(font);
      if (this.#hasGlyphs(this.fonts.length - 1, cluster)) return this.fonts.length - 1;
    }
    return undefined;
  }

  /**
   * Says whether the font has every character of the cluster. Invisible ones, such as joiners and direction
   * marks, need no glyph.
   */
  #hasGlyphs(font: number, cluster: string): boolean {
    return Array.from(cluster).every(
      (character) =>
        /[\p{Cf}\p{Variation_Selector}]/u.test(character) ||
        this.fonts[font]?.glyph(character.codePointAt(0) ?? 0),
    );
  }
}
