// Draws a watermark on one side of paper. It uses only black and white in DeviceGray, and no transparency, so
// that a printer has no reason to count the side as colour.
import type { Font } from "harfbuzzjs";
import { buildGlyphPath, GlyphFonts } from "../text/glyph-fonts.ts";
import type { ShapedLine, TextShaper } from "../text/text-shaping.ts";
import { formatNumbers } from "../write-pdf.ts";

export interface WatermarkText {
  /** The parts of the line at the foot of each side. A line that is too long breaks between two parts. */
  readonly footer: readonly string[];
  /** The lines that are drawn in outline from corner to corner. */
  readonly diagonal: readonly string[];
}

/** Font sizes in points. Below the smallest, a printer of 300 dpi makes the number illegible. */
const footerSize = 8;
const minFooterSize = 4;
const maxDiagonalSize = 54;
/** In em: the height of a line, the room below its baseline, and the gap between two parts. */
const lineHeight = 1.5;
const descent = 0.42;
const gap = 1.5;
const outlinePoints = 0.25;

const widthOf = (parts: readonly ShapedLine[]): number =>
  parts.reduce((sum, { width }) => sum + width + gap, 0);

export class WatermarkDrawing {
  readonly fonts = new GlyphFonts();
  readonly #shaper: TextShaper;
  readonly #footer: readonly ShapedLine[];
  readonly #diagonal: readonly ShapedLine[];

  constructor(shaper: TextShaper, { footer, diagonal }: WatermarkText) {
    this.#shaper = shaper;
    shaper.detectLanguage(footer.join(""));
    // Each part is shaped alone, so that a name written from right to left cannot reorder the number.
    this.#footer = footer.map((part) => shaper.shapeLine(part));
    this.#diagonal = diagonal.map((line) => shaper.shapeLine(line));
  }

  /** Returns the PDF operators for a printable area of this size, or undefined if the footer does not fit. */
  draw(width: number, height: number): string | undefined {
    const size = Math.min(footerSize, ...this.#footer.map((part) => width / widthOf([part])));
    const lines = this.#breakFooter(width / size);
    if (size < minFooterSize || lines.length * lineHeight * size > height) return undefined;
    const footer = lines.map((parts, i) => {
      const left = (width - widthOf(parts) * size) / 2;
      const bottom = (lines.length - 1 - i) * lineHeight * size;
      return this.#drawFooterLine(parts, size, left, bottom);
    });
    return [this.#drawDiagonal(width, height), ...footer].join("\n");
  }

  #breakFooter(maxWidth: number): ShapedLine[][] {
    const lines: ShapedLine[][] = [];
    for (const part of this.#footer) {
      const last = lines.at(-1);
      if (last && widthOf([...last, part]) <= maxWidth) last.push(part);
      else lines.push([part]);
    }
    return lines;
  }

  /** The text stands on a white strip, so that a dark page cannot hide it. */
  #drawFooterLine(parts: readonly ShapedLine[], size: number, left: number, bottom: number): string {
    const letters = parts.flatMap(({ glyphs }, i) => {
      const start = gap / 2 + widthOf(parts.slice(0, i));
      return glyphs.map(({ font, glyph, text, x, y }) => {
        const { name, code } = this.fonts.place(this.#shaper.fonts[font] as Font, font, glyph, text);
        const at = formatNumbers(left + (start + x) * size, bottom + (descent + y) * size);
        return `/${name} ${formatNumbers(size)} Tf 1 0 0 1 ${at} Tm <${code}> Tj`;
      });
    });
    const strip = formatNumbers(left, bottom, widthOf(parts) * size, lineHeight * size);
    return `1 g ${strip} re f 0 g 0 G BT\n${letters.join("\n")}\nET`;
  }

  #drawDiagonal(width: number, height: number): string {
    const lines = this.#diagonal;
    if (lines.length === 0) return "";
    const cos = width / Math.hypot(width, height);
    const sin = height / Math.hypot(width, height);
    const long = Math.max(...lines.map((line) => widthOf([line])));
    const tall = lines.length * lineHeight;
    const size = Math.min(
      maxDiagonalSize,
      width / (long * cos + tall * sin),
      height / (long * sin + tall * cos),
    );
    // Glyph outlines are in thousandths of an em.
    const scale = size / 1000;
    const outlines = lines.flatMap((line, i) =>
      line.glyphs.map(({ font, glyph, x, y }) => {
        const baseline = tall / 2 - (i + 1) * lineHeight + descent;
        const at = formatNumbers((x - line.width / 2) * 1000, (baseline + y) * 1000);
        const path = buildGlyphPath(this.#shaper.fonts[font] as Font, glyph);
        return path.length === 0 ? "" : `q 1 0 0 1 ${at} cm ${path.join(" ")} S Q`;
      }),
    );
    const matrix = formatNumbers(cos * scale, sin * scale, -sin * scale, cos * scale, width / 2, height / 2);
    return `q ${matrix} cm 0 G 1 j ${formatNumbers(outlinePoints / scale)} w\n${outlines.join("\n")}\nQ`;
  }
}
