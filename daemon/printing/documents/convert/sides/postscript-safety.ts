// Keeps a PDF from smuggling PostScript to the printer, where it could print pages that nobody paid for. poppler's
// pdftops copies some parts of a PDF unread: Type 1 fonts, PostScript forms, comments in functions, texts of ICC
// profiles, and names of glyphs.
import type { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { PdfFile } from "#printing/documents/inspect/pdf/pdf-file.ts";
import { buildPdfUpdate, type Correction } from "#printing/documents/inspect/pdf/pdf-repair.ts";
import {
  isArray,
  isDict,
  isName,
  isRef,
  PdfDamage,
  type PdfDict,
  type PdfValue,
} from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import { writePdf } from "../write-pdf.ts";

/** Has Ghostscript write a PDF anew. */
type Distil = (pdf: Iterable<Uint8Array>) => Promise<Buffer>;

const fontKeys = ["FontFile", "FontFile2", "FontFile3"];
const maxFontBytes = 64 * 1024 * 1024;
const nothing = Buffer.alloc(0);

/** Replaces each character that could end a PostScript name or string. */
const cleanName = (name: string): string => name.replaceAll(/[^!-~]|[()<>[\]{}/%\\]/g, "_");

/** Makes those parts harmless, in a PDF that the box has written. Throws PdfTooLarge. */
export async function disarmForPdftops(pdf: HeldDocument, distil: Distil): Promise<void> {
  const file = new PdfFile(pdf);
  const objects: Correction[] = [];
  const fonts = new Map<number, Buffer>();
  let bytesLeft = maxFontBytes;
  const unpack = (ref: number): Buffer => {
    const bytes = ignoreDamage(() => Buffer.from(file.readContentStream(ref, bytesLeft))) ?? nothing;
    bytesLeft -= bytes.length;
    return bytes;
  };
  for (const ref of file.xref.entries.keys()) {
    const value = file.resolve({ ref, gen: 0 });
    let isChanged = false;
    for (const dict of [...listDictionaries(value)]) {
      if (cleanEncoding(file, dict as Map<string, PdfValue>)) isChanged = true;
      for (const font of fontKeys.map((key) => dict.get(key)).filter(isRef))
        fonts.getOrInsertComputed(font.ref, unpack);
    }
    if (!isDict(value) || !file.isStream(ref)) {
      if (isChanged) objects.push({ ref, value });
    } else if (isName(file.lookUp(value, "Subtype"), "PS")) objects.push({ ref, value: null });
    // A profile has `N` components. pdftops also turns grey ones into PostScript that fails.
    else if (value.has("N")) objects.push({ ref, value: withoutFilters(value), bytes: nothing });
    else if (file.lookUp(value, "FunctionType") === 4) {
      const code = unpack(ref).toString("latin1").replaceAll(/%.*/g, "");
      objects.push({ ref, value: withoutFilters(value), bytes: Buffer.from(code) });
    } else if (isChanged) objects.push({ ref, value, bytes: file.readEncodedStream(ref) });
  }
  // Fonts come last, because an object may also pose as something else. Those that stay unsafe are removed.
  const replaceFont = (ref: number, font: Buffer = nothing): boolean => {
    const bytes = ignoreDamage(() => cleanFont(font));
    objects.push(
      bytes ? { ref, value: new Map([["Subtype", { name: "Type1C" }]]), bytes } : { ref, value: null },
    );
    return bytes !== undefined;
  };
  const programs = new Map([...fonts].filter(([ref, font]) => !replaceFont(ref, font)));
  const converted = await convertToCff([...programs.values()], distil);
  for (const ref of programs.keys()) replaceFont(ref, converted.shift());
  if (objects.length > 0) pdf.append(buildPdfUpdate(file, objects));
}

function ignoreDamage<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof PdfDamage || error instanceof RangeError) return undefined;
    throw error;
  }
}

const withoutFilters = (dict: PdfDict): PdfDict =>
  new Map([...dict].filter(([key]) => key !== "Filter" && key !== "DecodeParms"));

function* listDictionaries(value: PdfValue): Generator<PdfDict> {
  if (isDict(value)) yield value;
  if (isDict(value) || isArray(value)) for (const item of value.values()) yield* listDictionaries(item);
}

/** Says whether it changed the font. pdftops itself escapes the names of a Type 3 font that has no file. */
function cleanEncoding(file: PdfFile, font: Map<string, PdfValue>): boolean {
  const encoding = file.lookUp(font, "Encoding");
  const listed = file.lookUp(encoding, "Differences");
  if (!isDict(encoding) || !isArray(listed)) return false;
  if (isName(file.lookUp(font, "Subtype"), "Type3")) return font.delete("FontDescriptor");
  const glyphs = listed.map((glyph) => file.lookUp(glyph));
  const cleaned = glyphs.map((glyph) => (isName(glyph) ? { name: cleanName(glyph.name) } : glyph));
  font.set("Encoding", new Map(encoding).set("Differences", cleaned));
  return true;
}

/** Ghostscript stores Type 1 fonts as CFF. Each gets a page with all 256 codes, so that it keeps its encoding. */
async function convertToCff(fonts: readonly Buffer[], distil: Distil): Promise<Buffer[]> {
  if (fonts.length === 0) return [];
  const codes = Uint8Array.from({ length: 256 }, (_, code) => code).toHex();
  const samples = writePdf([
    "<</Type/Catalog/Pages 2 0 R>>",
    `<</Type/Pages/MediaBox[0 0 999 9]/Count ${fonts.length}/Kids[${fonts.map((_, i) => `${4 + 3 * i} 0 R`).join(" ")}]>>`,
    { about: "", bytes: Buffer.from(`BT/F 1 Tf<${codes}>Tj ET`) },
    ...fonts.flatMap((bytes, i) => [
      `<</Type/Page/Parent 2 0 R/Contents 3 0 R/Resources<</Font<</F ${5 + 3 * i} 0 R>>>>>>`,
      `<</Type/Font/Subtype/Type1/BaseFont/F${i}/FontDescriptor<</Flags 4/FontFile ${6 + 3 * i} 0 R>>>>`,
      { about: "", bytes },
    ]),
  ]);
  const file = new PdfFile(await distil(samples));
  return [file.lookUp(file.pages(), "Kids")].flat().map((page) => {
    const used = file.lookUp(page, "Resources", "Font");
    const descriptor = isDict(used) ? file.lookUp([...used.values()][0], "FontDescriptor") : null;
    const font = isDict(descriptor) ? descriptor.get("FontFile3") : null;
    return isRef(font) ? Buffer.from(file.readContentStream(font.ref, maxFontBytes)) : nothing;
  });
}

/** Returns a TrueType font as it is, a CFF font with clean strings, and undefined for any other kind. */
function cleanFont(whole: Buffer): Buffer | undefined {
  const tag = whole.toString("latin1", 0, 4);
  if (["\0\x01\0\0", "true", "ttcf"].includes(tag)) return whole;
  // OpenType lists each table's tag, checksum and offset.
  const font = tag === "OTTO" ? whole.subarray(whole.readUInt32BE(whole.indexOf("CFF ") + 8)) : whole;
  if (font[0] !== 1 || font[1] !== 0) return undefined;
  // A CFF font's header is followed by three lists: font names, top dictionaries and strings (Adobe's Note 5176).
  let at = font.readUInt8(2);
  for (const hasText of [true, false, true]) {
    const count = font.readUInt16BE(at);
    at += 2;
    if (count === 0) continue;
    const size = font.readUInt8(at);
    const offsets = Array.from({ length: count + 1 }, (_, i) => font.readUIntBE(at + 1 + i * size, size));
    if (offsets.some((offset, i) => offset < (offsets[i - 1] ?? 1))) return undefined;
    const start = at + 1 + (count + 1) * size;
    at = start + (offsets.at(-1) ?? 1) - 1;
    if (hasText) font.write(cleanName(font.toString("latin1", start, at)), start, "latin1");
  }
  return font;
}
