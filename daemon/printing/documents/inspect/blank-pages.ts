// Finds pages that were drawn white though the picture on them is not: an engine, and so a printer, cannot read the converted document.
import { inflateSync } from "node:zlib";
import { isRefusal } from "../../../domain/refusal.ts";
import { isWhiteJpeg, specks, white } from "./jpeg.ts";
import { PdfFile } from "./pdf-file.ts";
import {
  type ByteSource,
  isDict,
  isName,
  isRef,
  PdfDamage,
  type PdfDict,
  PdfTooLarge,
} from "./pdf-syntax.ts";
import type { ColorRule } from "./settings.ts";

/** Backs of scanned sheets are white; more of them than this say nothing new. */
const mostPages = 20;

/** A4 at 1200 dpi in colour. */
const mostPixelBytes = 420_000_000;

/**
 * Says whether one of these white pages has a picture that is not white.
 * `pages`: each from 1, in a PDF that was made here of pictures, whose pages are in one list.
 */
export function hidesPicture(pdf: ByteSource, pages: readonly number[], rule: ColorRule): boolean {
  if (pages.length === 0) return false;
  const file = new PdfFile(pdf);
  const kids = file.resolve(file.pages()?.get("Kids"));
  return pages.slice(0, mostPages).some((page) => {
    const dict = Array.isArray(kids) ? file.resolve(kids[page - 1]) : null;
    const resources = isDict(dict) ? file.resolve(dict.get("Resources")) : null;
    const drawn = isDict(resources) ? file.resolve(resources.get("XObject")) : null;
    return (
      isDict(drawn) && [...drawn.values()].some((value) => isRef(value) && !isWhite(file, value.ref, rule))
    );
  });
}

/** Says whether a page is white; also where that cannot be told: faxes keep their own coding. */
function isWhite(file: PdfFile, ref: number, rule: ColorRule): boolean {
  const picture = file.resolve({ ref, gen: 0 });
  if (!isDict(picture)) return true;
  const filter = file.resolve(picture.get("Filter"));
  try {
    if (isName(filter, "DCTDecode")) {
      const white = isWhiteJpeg(file.readEncodedStream(ref), rule);
      return !isRefusal(white) && white;
    }
    if (!isName(filter, "FlateDecode") || !isLight(file, picture)) return true;
    const samples = inflateSync(file.readEncodedStream(ref), { maxOutputLength: mostPixelBytes });
    let dark = 0;
    for (const sample of samples) if (sample < white) dark += 1;
    return dark * specks <= samples.length;
  } catch (error) {
    if (error instanceof PdfDamage || error instanceof PdfTooLarge) return true;
    if (error instanceof Error && "code" in error) return false; // zlib's: not even unpacked
    throw error;
  }
}

/** Whole bytes that say how much light there is. */
function isLight(file: PdfFile, picture: PdfDict): boolean {
  const space = file.resolve(picture.get("ColorSpace"));
  return (
    file.resolve(picture.get("BitsPerComponent")) === 8 &&
    !picture.has("Decode") &&
    (isName(space, "DeviceRGB") || isName(space, "DeviceGray"))
  );
}
