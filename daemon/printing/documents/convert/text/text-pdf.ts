// Typesets plain text on A4 in a monospaced font that has Latin, Greek, Cyrillic and box-drawing characters,
// which printers' own fonts lack. Lines in other scripts are shaped glyph by glyph with the machine's
// installed fonts.
import { readFileSync } from "node:fs";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Sandbox } from "#runtime/sandbox.ts";
import { usualPaperPoints } from "#words/place-usage.ts";
import { compressStream, formatNumbers, type PdfStream, writePdf } from "../write-pdf.ts";
import { buildUnicodeMap, GlyphFonts, toHex } from "./glyph-fonts.ts";
import { findFontsFor } from "./system-fonts.ts";
import { decodeText } from "./text-encoding.ts";
import { paginate } from "./text-lines.ts";
import type { ShapedGlyph, TextShaper } from "./text-shaping.ts";
import { alignColumns } from "./text-table.ts";

/**
 * The text on one page: 80 columns, like a terminal, and 62 lines. In the 10-point font a character is 6.02
 * points wide.
 */
const sheet = { columns: 80, lines: 62 };
const packetBytes = 10;
const leading = 12;
const left = 56.7;
/** The lines are centred on the paper, so a text has as many pages on Letter as on A4. */
const firstBaseline = (): number => Math.round(usualPaperPoints()[1] / 2) + 363;

/** Enough for thousands of full pages. The text is in memory three times during typesetting. */
const maxTextBytes = 32 * 1024 * 1024;

/** A text is refused as unreadable if more than one character in this many has no glyph. */
const missingGlyphRatio = 10;

/** Matches lines that need shaping: joined letters, combining marks or right-to-left text. */
const needsShaping = /[\p{M}\p{Cf}\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufeff]/u;

export async function convertTextToPdf(
  bytes: Uint8Array,
  fontFile: string,
  sandbox: Sandbox,
  maxPages: number,
): Promise<Iterable<Uint8Array> | Refusal> {
  if (bytes.length > maxTextBytes) return refuse("document-too-large", { limit: maxTextBytes });
  const text = await decodeText(bytes);
  const pages = paginate(alignColumns(text, sheet.columns), sheet, maxPages);
  if (pages === undefined) return refuse("document-too-large", { maxPages });
  if (pages.length === 0) return refuse("document-empty");
  const font = readFileSync(fontFile);
  const glyph = readGlyphMap(font);
  if (glyph === undefined) return refuse("document-unreadable");
  const setter = new TextSetter(glyph);
  // Load the shaping engine only when needed, because it takes megabytes.
  if (!pages.flat().every((line) => setter.isPlain(line))) {
    const { TextShaper } = await import("./text-shaping.ts");
    setter.shaper = new TextShaper(font, (codePoint, language) => findFontsFor(sandbox, codePoint, language));
    setter.shaper.detectLanguage(text);
  }
  const contents = pages.map((lines) => compressStream(Buffer.from(setter.page(lines))));
  if (setter.shaper && setter.shaper.missing > 0) return refuse("document-font-missing");
  return setter.missing * missingGlyphRatio > setter.signs
    ? refuse("document-unreadable")
    : writePdf(generateObjects(contents, font, setter));
}

class TextSetter {
  shaper: TextShaper | undefined;
  readonly others = new GlyphFonts();
  /** The character for each glyph of the main font that is in use. */
  readonly letters = new Map<number, string>();
  readonly #glyph: (codePoint: number) => number;
  signs = 0;
  missing = 0;

  constructor(glyph: (codePoint: number) => number) {
    this.#glyph = glyph;
  }

  page(lines: readonly string[]): string {
    const operators = lines.map((line, i) => {
      if (line === "") return "T*";
      return `${this.shaper && !this.isPlain(line) ? this.#shapedLine(this.shaper, line, firstBaseline() - i * leading) : this.#plainLine(line)} T*`;
    });
    return `BT /F ${packetBytes} Tf ${leading} TL ${left} ${firstBaseline()} Td\n${operators.join("\n")}\nET`;
  }

  /** Says whether a line needs no shaping and the main font has all its characters. */
  isPlain(line: string): boolean {
    return (
      !needsShaping.test(line) &&
      Array.from(line).every((character) => this.#glyph(character.codePointAt(0) ?? 0) !== 0)
    );
  }

  #plainLine(line: string): string {
    let out = "";
    for (const character of line) {
      const glyph = this.#glyph(character.codePointAt(0) ?? 0);
      this.letters.set(glyph, character);
      out += toHex(glyph, 2);
    }
    this.signs += line.length;
    return `<${out}> Tj`;
  }

  #shapedLine(shaper: TextShaper, line: string, y: number): string {
    const { glyphs, width, isRightToLeft } = shaper.shapeLine(line);
    // Shrink the line if necessary, because glyphs from other fonts may be wider than a column.
    const [paperWidth] = usualPaperPoints();
    const scale = Math.min(1, (paperWidth - 2 * left) / (width * packetBytes));
    const start = isRightToLeft ? paperWidth - left - width * packetBytes * scale : left;
    let out = "";
    let run: { readonly name: string; codes: string; x: number } | undefined;
    const closeRun = (): string => (run ? `<${run.codes}> Tj ` : "");
    for (const each of glyphs) {
      this.signs++;
      if (each.glyph === 0) this.missing++;
      const { name, code, advance } = this.#place(shaper, each);
      const isNext = run?.name === name && each.y === 0 && Math.abs(run.x - each.x) < 0.001;
      if (!isNext || run === undefined) {
        out += `${closeRun()}/${name} ${packetBytes} Tf ${formatNumbers(scale, 0, 0, scale, start + each.x * packetBytes * scale, y + each.y * packetBytes * scale)} Tm `;
        run = { name, codes: "", x: each.x };
      }
      run.codes += code;
      // A glyph that is raised, or wider than its font says, ends the current run of glyphs.
      run.x = each.y === 0 ? run.x + advance : Number.NaN;
    }
    return `${out}${closeRun()}/F ${packetBytes} Tf 1 0 0 1 ${left} ${y} Tm`;
  }

  #place(
    shaper: TextShaper,
    { font, glyph, text }: ShapedGlyph,
  ): { readonly name: string; readonly code: string; readonly advance: number } {
    const shapedFont = shaper.fonts[font];
    const advance = shapedFont ? shapedFont.glyphHAdvance(glyph) / shapedFont.face.upem : 0;
    if (font === 0 || shapedFont === undefined) {
      if (text !== "" && !this.letters.has(glyph)) this.letters.set(glyph, text);
      return { name: "F", code: toHex(glyph, 2), advance };
    }
    return { ...this.others.place(shapedFont, font, glyph, text), advance };
  }
}

function* generateObjects(
  contents: readonly PdfStream[],
  font: Uint8Array,
  { others, letters }: TextSetter,
): Generator<string | PdfStream> {
  const firstPageObject = 8;
  const kids = contents.map((_, i) => `${firstPageObject + 2 * i} 0 R`).join(" ");
  const { names, objects } = others.objects(firstPageObject + 2 * contents.length);
  yield "<</Type/Catalog/Pages 2 0 R>>";
  yield `<</Type/Pages/Kids[${kids}]/Count ${contents.length}/MediaBox[0 0 ${usualPaperPoints().join(" ")}]/Resources<</Font<</F 3 0 R${names}>>>>>>`;
  yield "<</Type/Font/Subtype/Type0/BaseFont/DejaVuSansMono/Encoding/Identity-H/DescendantFonts[4 0 R]/ToUnicode 7 0 R>>";
  yield "<</Type/Font/Subtype/CIDFontType2/BaseFont/DejaVuSansMono/CIDSystemInfo<</Registry(Adobe)/Ordering(Identity)/Supplement 0>>/FontDescriptor 5 0 R/DW 602/CIDToGIDMap/Identity>>";
  yield "<</Type/FontDescriptor/FontName/DejaVuSansMono/Flags 5/FontBBox[-558 -375 718 1028]/ItalicAngle 0/Ascent 928/Descent -236/CapHeight 729/StemV 80/FontFile2 6 0 R>>";
  yield compressStream(font, `/Length1 ${font.length}`);
  yield compressStream(Buffer.from(buildUnicodeMap([...letters], 2)));
  for (const [i, content] of contents.entries()) {
    yield `<</Type/Page/Parent 2 0 R/Contents ${firstPageObject + 1 + 2 * i} 0 R>>`;
    yield content;
  }
  yield* objects;
}

/**
 * Returns a function that maps a code point to its glyph (0 if the font lacks it), or undefined if the font
 * cannot be parsed.
 */
function readGlyphMap(font: Buffer): ((codePoint: number) => number) | undefined {
  const table = findFontTable(font, "cmap");
  if (table === undefined) return undefined;
  const subtables = Array.from(
    { length: font.readUInt16BE(table + 2) },
    (_, i) => table + font.readUInt32BE(table + 8 + i * 8),
  );
  const at = subtables.find((subtable) => font.readUInt16BE(subtable) === 12);
  if (at === undefined) return undefined;
  const glyphs = new Map<number, number>();
  for (let group = at + 16; group < at + 16 + font.readUInt32BE(at + 12) * 12; group += 12) {
    const first = font.readUInt32BE(group);
    const last = font.readUInt32BE(group + 4);
    const glyph = font.readUInt32BE(group + 8);
    for (let code = first; code <= last; code++) glyphs.set(code, glyph + code - first);
  }
  return (codePoint) => glyphs.get(codePoint) ?? 0;
}

function findFontTable(font: Buffer, name: string): number | undefined {
  for (let i = 0; i < font.readUInt16BE(4); i++) {
    const record = 12 + i * 16;
    if (font.toString("latin1", record, record + 4) === name) return font.readUInt32BE(record + 8);
  }
  return undefined;
}
