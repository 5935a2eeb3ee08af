// Keeps a PDF from smuggling PostScript to the printer, where it could print pages that nobody paid for. poppler's
// pdftops copies some parts of a PDF into its output unread: Type 1 fonts, PostScript forms and functions, and the
// names of glyphs.
import type { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { PdfFile } from "#printing/documents/inspect/pdf/pdf-file.ts";
import { buildPdfUpdate } from "#printing/documents/inspect/pdf/pdf-repair.ts";
import {
  isArray,
  isDict,
  isName,
  isRef,
  PdfDamage,
  type PdfDict,
  PdfTooLarge,
  type PdfValue,
  serializePdfValue,
} from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import type { PdfStream } from "../write-pdf.ts";

const plainName = /^[\w.+-]*$/;
const fontKeys = ["FontFile", "FontFile2", "FontFile3"];
const maxFontBytes = 64 * 1024 * 1024;

/**
 * Says whether pdftops may convert this PDF, which the box has written. If so, its fonts are replaced by the
 * checked ones, so that pdftops cannot unpack them to something else. Its ICC profiles are emptied, because pdftops
 * copies their texts too, and turns grey ones into PostScript that fails.
 */
export function disarmForPdftops(pdf: HeldDocument): boolean {
  const file = new PdfFile(pdf);
  const fonts = new Map<number, PdfStream>();
  const profiles = listEmptyProfiles(file);
  let bytesLeft = maxFontBytes;
  try {
    for (const ref of file.xref.entries.keys())
      for (const dict of listDictionaries(file.resolve({ ref, gen: 0 }))) {
        if (carriesCode(file, dict)) return false;
        for (const font of fontKeys.map((key) => dict.get(key)).filter(isRef)) {
          if (fonts.has(font.ref)) continue;
          const bytes = Buffer.from(file.readContentStream(font.ref, bytesLeft));
          bytesLeft -= bytes.length;
          if (!isTrueType(bytes) && !cleanCompactFont(bytes)) return false;
          fonts.set(font.ref, { about: isTrueType(bytes) ? "" : describeFont(file, font), bytes });
        }
      }
  } catch (error) {
    if (error instanceof PdfDamage || error instanceof PdfTooLarge || error instanceof RangeError)
      return false;
    throw error;
  }
  if (fonts.size + profiles.length > 0)
    pdf.append(buildPdfUpdate(file, [], new Map([...fonts, ...profiles])));
  return true;
}

/** A profile is a stream with a number of components, `N`. Without its content, the device's colours apply. */
const listEmptyProfiles = (file: PdfFile): (readonly [number, PdfStream])[] =>
  [...file.xref.entries.keys()].flatMap((ref) => {
    const dict = file.lookUp({ ref, gen: 0 });
    if (!isDict(dict) || !dict.has("N") || !file.isStream(ref)) return [];
    const kept = new Map([...dict].filter(([key]) => !["Length", "Filter", "DecodeParms"].includes(key)));
    return [[ref, { about: serializePdfValue(kept).slice(2, -2), bytes: new Uint8Array(0) }] as const];
  });

function* listDictionaries(value: PdfValue): Generator<PdfDict> {
  if (isDict(value)) yield value;
  if (isDict(value) || isArray(value)) for (const item of value.values()) yield* listDictionaries(item);
}

function carriesCode(file: PdfFile, dict: PdfDict): boolean {
  const glyphs = file.lookUp(dict, "Differences");
  const isOdd = (glyph: PdfValue): boolean => isName(glyph) && !plainName.test(glyph.name);
  return (
    ["Subtype", "Subtype2"].some((key) => isName(file.lookUp(dict, key), "PS")) ||
    file.lookUp(dict, "FunctionType") === 4 ||
    (isArray(glyphs) && glyphs.some((glyph) => isOdd(file.lookUp(glyph))))
  );
}

const describeFont = (file: PdfFile, font: PdfValue): string =>
  isName(file.lookUp(font, "Subtype"), "CIDFontType0C") ? "/Subtype/CIDFontType0C" : "/Subtype/Type1C";

const isTrueType = (font: Buffer): boolean => ["\0\x01\0\0", "true"].includes(font.toString("latin1", 0, 4));

/**
 * Replaces by `_` each character of a CFF font's strings that could end a PostScript name. Returns false for any
 * other kind of font. The header is followed by three indexes: names, top dictionaries and strings (Adobe's
 * Technical Note 5176).
 */
function cleanCompactFont(font: Buffer): boolean {
  if (font[0] !== 1 || font[1] !== 0) return false;
  let at = font.readUInt8(2);
  for (const hasText of [true, false, true]) {
    const count = font.readUInt16BE(at);
    at += 2;
    if (count === 0) continue;
    const size = font.readUInt8(at);
    const offsets = Array.from({ length: count + 1 }, (_, i) => font.readUIntBE(at + 1 + i * size, size));
    if (offsets.some((offset, i) => offset < (offsets[i - 1] ?? 1))) return false;
    const start = at + 1 + (count + 1) * size;
    at = start + (offsets.at(-1) ?? 1) - 1;
    if (hasText) font.write(font.toString("latin1", start, at).replaceAll(/[^\w.+-]/g, "_"), start, "latin1");
  }
  return true;
}
