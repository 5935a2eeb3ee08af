// Sets plain text on A4, in a monospaced font with Latin, Greek and Cyrillic letters and the lines of tables, which printers' own fonts
// lack. Lines with other scripts are set letter by letter, in the fonts that the machine has for them.
import { readFileSync } from "node:fs";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Sandbox } from "../../../runtime/sandbox.ts";
import { GlyphFonts, unicodeMap } from "./glyph-fonts.ts";
import { fontsFor } from "./system-fonts.ts";
import { decodeText } from "./text-encoding.ts";
import { paginate } from "./text-lines.ts";
import { withColumns } from "./text-table.ts";
import type { SetGlyph, TextShaper } from "./text-shaping.ts";
import { packed, paper, type PdfStream, writePdf } from "./write-pdf.ts";

/** 80 columns, as text for terminals has; 10 points are 6.02 wide. */
const sheet = { columns: 80, lines: 62 };
const size = 10;
const leading = 12;
const left = 56.7;
const top = 784;
const lineWidth = paper.width - 2 * left;

/** Thousands of full pages. Held three times while it is set. */
const mostBytes = 32 * 1024 * 1024;

/** Limit of missing signs, one in so many: beyond, the text cannot be read. */
const oneInMissing = 10;

/** Lines whose letters join, carry marks or run from the right. */
const shaped = /[\p{M}\p{Cf}\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufeff]/u;

export async function textPdf(
  bytes: Uint8Array,
  fontFile: string,
  sandbox: Sandbox,
  mostPages: number,
): Promise<Iterable<Uint8Array> | Refusal> {
  if (bytes.length > mostBytes) return refuse("document-too-large", { bytes: bytes.length });
  const text = await decodeText(bytes);
  const pages = paginate(withColumns(text, sheet.columns), sheet, mostPages);
  if (pages === undefined) return refuse("document-too-large");
  if (pages.length === 0) return refuse("document-empty");
  const font = readFileSync(fontFile);
  const glyph = glyphsOf(font);
  if (glyph === undefined) return refuse("document-unreadable");
  const setter = new TextSetter(glyph);
  // Most texts need no engine for scripts, which has megabytes.
  if (!pages.flat().every((line) => setter.isPlain(line))) {
    const { TextShaper } = await import("./text-shaping.ts");
    setter.shaper = new TextShaper(font, (codePoint, language) => fontsFor(sandbox, codePoint, language));
    setter.shaper.detectLanguage(text);
  }
  const contents = pages.map((lines) => packed(Buffer.from(setter.page(lines))));
  if (setter.shaper && setter.shaper.missing > 0) return refuse("document-font-missing");
  return setter.missing * oneInMissing > setter.signs
    ? refuse("document-unreadable")
    : writePdf(objectsOf(contents, font, setter));
}

class TextSetter {
  shaper: TextShaper | undefined;
  readonly others = new GlyphFonts();
  /** Letters of the glyphs in the text's own font. */
  readonly letters = new Map<number, string>();
  readonly #glyph: (codePoint: number) => number;
  signs = 0;
  missing = 0;

  constructor(glyph: (codePoint: number) => number) {
    this.#glyph = glyph;
  }

  page(lines: readonly string[]): string {
    const shown = lines.map((line, i) => {
      if (line === "") return "T*";
      return `${this.shaper && !this.isPlain(line) ? this.#shapedLine(this.shaper, line, top - i * leading) : this.#plainLine(line)} T*`;
    });
    return `BT /F ${size} Tf ${leading} TL ${left} ${top} Td\n${shown.join("\n")}\nET`;
  }

  /** There is no more to it than a glyph for each letter. */
  isPlain(line: string): boolean {
    return (
      !shaped.test(line) && Array.from(line).every((sign) => this.#glyph(sign.codePointAt(0) ?? 0) !== 0)
    );
  }

  #plainLine(line: string): string {
    let out = "";
    for (const sign of line) {
      const glyph = this.#glyph(sign.codePointAt(0) ?? 0);
      this.letters.set(glyph, sign);
      out += hex(glyph, 2);
    }
    this.signs += line.length;
    return `<${out}> Tj`;
  }

  #shapedLine(shaper: TextShaper, line: string, y: number): string {
    const { glyphs, width, isRightToLeft } = shaper.shapeLine(line);
    // Letters of other fonts may be wider than a column.
    const scale = Math.min(1, lineWidth / (width * size));
    const start = isRightToLeft ? paper.width - left - width * size * scale : left;
    let out = "";
    let open: { readonly name: string; codes: string; x: number } | undefined;
    const close = (): string => (open ? `<${open.codes}> Tj ` : "");
    for (const each of glyphs) {
      this.signs++;
      if (each.glyph === 0) this.missing++;
      const { name, code, advance } = this.#place(shaper, each);
      const isNext = open?.name === name && each.y === 0 && Math.abs(open.x - each.x) < 0.001;
      if (!isNext || open === undefined) {
        out += `${close()}/${name} ${size} Tf ${fixed(scale)} 0 0 ${fixed(scale)} ${fixed(start + each.x * size * scale)} ${fixed(y + each.y * size * scale)} Tm `;
        open = { name, codes: "", x: each.x };
      }
      open.codes += code;
      // A letter that is raised, or wider than its font says, ends the run.
      open.x = each.y === 0 ? open.x + advance : Number.NaN;
    }
    return `${out}${close()}/F ${size} Tf 1 0 0 1 ${left} ${fixed(y)} Tm`;
  }

  #place(
    shaper: TextShaper,
    { font, glyph, text }: SetGlyph,
  ): { readonly name: string; readonly code: string; readonly advance: number } {
    const own = shaper.fonts[font];
    const advance = own ? own.glyphHAdvance(glyph) / own.face.upem : 0;
    if (font === 0 || own === undefined) {
      if (text !== "" && !this.letters.has(glyph)) this.letters.set(glyph, text);
      return { name: "F", code: hex(glyph, 2), advance };
    }
    const { name, code } = this.others.place(own, font, glyph, text);
    return { name, code: hex(code, 1), advance };
  }
}

const hex = (value: number, bytes: number): string => value.toString(16).padStart(2 * bytes, "0");
const fixed = (value: number): string => String(Number(value.toFixed(3)));

function* objectsOf(
  contents: readonly PdfStream[],
  font: Uint8Array,
  { others, letters }: TextSetter,
): Generator<string | PdfStream> {
  const before = 8;
  const kids = contents.map((_, i) => `${before + 2 * i} 0 R`).join(" ");
  const { names, objects } = others.objects(before + 2 * contents.length);
  yield "<</Type/Catalog/Pages 2 0 R>>";
  yield `<</Type/Pages/Kids[${kids}]/Count ${contents.length}/MediaBox[0 0 ${paper.width} ${paper.height}]/Resources<</Font<</F 3 0 R${names}>>>>>>`;
  yield "<</Type/Font/Subtype/Type0/BaseFont/DejaVuSansMono/Encoding/Identity-H/DescendantFonts[4 0 R]/ToUnicode 7 0 R>>";
  yield "<</Type/Font/Subtype/CIDFontType2/BaseFont/DejaVuSansMono/CIDSystemInfo<</Registry(Adobe)/Ordering(Identity)/Supplement 0>>/FontDescriptor 5 0 R/DW 602/CIDToGIDMap/Identity>>";
  yield "<</Type/FontDescriptor/FontName/DejaVuSansMono/Flags 5/FontBBox[-558 -375 718 1028]/ItalicAngle 0/Ascent 928/Descent -236/CapHeight 729/StemV 80/FontFile2 6 0 R>>";
  yield packed(font, `/Length1 ${font.length}`);
  yield packed(Buffer.from(unicodeMap([...letters], 2)));
  for (const [i, content] of contents.entries()) {
    yield `<</Type/Page/Parent 2 0 R/Contents ${before + 1 + 2 * i} 0 R>>`;
    yield content;
  }
  yield* objects;
}

/** Glyph of a code point; 0: the font has none. Undefined: not a font that we can read. */
function glyphsOf(font: Buffer): ((codePoint: number) => number) | undefined {
  const table = tableOf(font, "cmap");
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

function tableOf(font: Buffer, name: string): number | undefined {
  for (let i = 0; i < font.readUInt16BE(4); i++) {
    const record = 12 + i * 16;
    if (font.toString("latin1", record, record + 4) === name) return font.readUInt32BE(record + 8);
  }
  return undefined;
}
