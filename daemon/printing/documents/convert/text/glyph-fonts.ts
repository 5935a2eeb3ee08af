// Converts glyphs from any kind of font to Type 3 outlines, which every PDF reader can draw (ISO 32000-1
// §9.6.5). Only the glyphs in use are embedded, 256 per font.
import type { Font } from "harfbuzzjs";
import { compressStream, type PdfStream } from "../write-pdf.ts";

interface Glyph {
  readonly font: Font;
  readonly glyph: number;
  readonly text: string;
}

const glyphsPerFont = 256;

export const toHex = (value: number, bytes: number): string => value.toString(16).padStart(2 * bytes, "0");

/** Collects the glyphs that a text uses, and writes them as Type 3 fonts. */
export class GlyphFonts {
  readonly #glyphs: Glyph[] = [];
  readonly #codes = new Map<string, number>();

  /** Registers a glyph, and returns the font name and character code, in hex, that draw it. */
  place(
    font: Font,
    number: number,
    glyph: number,
    text: string,
  ): { readonly name: string; readonly code: string } {
    const key = `${number}.${glyph}`;
    const at = this.#codes.getOrInsertComputed(key, () => this.#glyphs.push({ font, glyph, text }) - 1);
    return { name: `G${Math.floor(at / glyphsPerFont)}`, code: toHex(at % glyphsPerFont, 1) };
  }

  /**
   * Returns the entries for the pages' font dictionary and the PDF objects that they refer to, numbered from
   * `first`.
   */
  objects(first: number): { readonly names: string; readonly objects: readonly (string | PdfStream)[] } {
    const objects: (string | PdfStream)[] = [];
    const names: string[] = [];
    for (let from = 0; from < this.#glyphs.length; from += glyphsPerFont) {
      const glyphs = this.#glyphs.slice(from, from + glyphsPerFont);
      const outlines = glyphs
        .map((glyph, i) => `/${nameGlyph(glyph, i)} ${first + objects.length + i} 0 R`)
        .join("");
      const widths = glyphs
        .map(({ font, glyph }) => toThousandthsOfEm(font, font.glyphHAdvance(glyph)))
        .join(" ");
      objects.push(
        ...glyphs.map(({ font, glyph }) => compressStream(Buffer.from(buildGlyphStream(font, glyph)))),
      );
      objects.push(
        compressStream(
          Buffer.from(
            buildUnicodeMap(
              glyphs.map(({ text }, code) => [code, text]),
              1,
            ),
          ),
        ),
      );
      const map = first + objects.length - 1;
      names.push(`/G${names.length} ${first + objects.length} 0 R`);
      const codes = `/FirstChar 0/LastChar ${glyphs.length - 1}/Widths[${widths}]/ToUnicode ${map} 0 R`;
      const encoding = `/Encoding<</Type/Encoding/Differences[0${glyphs.map((glyph, i) => `/${nameGlyph(glyph, i)}`).join("")}]>>`;
      objects.push(
        `<</Type/Font/Subtype/Type3/FontBBox[-2000 -2000 4000 2000]/FontMatrix[0.001 0 0 0.001 0 0]/Resources<<>>/CharProcs<<${outlines}>>${encoding}${codes}>>`,
      );
    }
    return { names: names.join(""), objects };
  }
}

/** PostScript has no ToUnicode map, so a glyph's name says which letters it stands for (Adobe Glyph List). */
const nameGlyph = ({ text }: Glyph, code: number): string =>
  /^[ -\ud7ff]{1,8}$/.test(text)
    ? `uni${Buffer.from(text, "utf16le").swap16().toString("hex").toUpperCase()}.${code}`
    : `g${code}`;

const toThousandthsOfEm = (font: Font, value: number): number => Math.round((value * 1000) / font.face.upem);

const scalerFor =
  (font: Font) =>
  (values: readonly number[]): string =>
    values.map((value) => toThousandthsOfEm(font, value)).join(" ");

/** Builds a glyph's content stream: its width and bounding box, then its outline. */
function buildGlyphStream(font: Font, glyph: number): string {
  const scaled = scalerFor(font);
  const { xBearing = 0, yBearing = 0, width = 0, height = 0 } = font.glyphExtents(glyph) ?? {};
  const box = scaled([xBearing, yBearing + height, xBearing + width, yBearing]);
  return [`${scaled([font.glyphHAdvance(glyph)])} 0 ${box} d1`, ...buildGlyphPath(font, glyph), "f"].join(
    "\n",
  );
}

/** Returns the operators of a glyph's outline, in thousandths of an em. */
export function buildGlyphPath(font: Font, glyph: number): readonly string[] {
  const scaled = scalerFor(font);
  const lines: string[] = [];
  let x = 0;
  let y = 0;
  for (const { type, values } of font.glyphToJson(glyph)) {
    const [a = 0, b = 0, c = 0, d = 0] = values;
    if (type === "M") lines.push(`${scaled(values)} m`);
    else if (type === "L") lines.push(`${scaled(values)} l`);
    else if (type === "C") lines.push(`${scaled(values)} c`);
    // PDF has only cubic curves, so convert quadratic ones.
    else if (type === "Q")
      lines.push(
        `${scaled([x + ((a - x) * 2) / 3, y + ((b - y) * 2) / 3, c + ((a - c) * 2) / 3, d + ((b - d) * 2) / 3, c, d])} c`,
      );
    else lines.push("h");
    [x = x, y = y] = values.slice(-2);
  }
  return lines;
}

/**
 * Builds the ToUnicode map, which makes text searchable and copyable (ISO 32000-1 §9.10.3). Each code is
 * `bytes` bytes long.
 */
export function buildUnicodeMap(
  letters: readonly (readonly [code: number, text: string])[],
  bytes: 1 | 2,
): string {
  const known = letters.filter(([, text]) => text !== "");
  const lines = known.map(
    ([code, text]) => `<${toHex(code, bytes)}> <${Buffer.from(text, "utf16le").swap16().toString("hex")}>`,
  );
  const maxEntries = 100; // PDF's limit for one `bfchar` list
  const lists = Array.from({ length: Math.ceil(lines.length / maxEntries) }, (_, i) =>
    lines.slice(i * maxEntries, (i + 1) * maxEntries),
  );
  return [
    "/CIDInit/ProcSet findresource begin 12 dict begin begincmap/CMapName/letters def/CMapType 2 def",
    `1 begincodespacerange <${toHex(0, bytes)}> <${"ff".repeat(bytes)}> endcodespacerange`,
    ...lists.map((list) => `${list.length} beginbfchar\n${list.join("\n")}\nendbfchar`),
    "endcmap end end",
  ].join("\n");
}
