// Checks a PDF that the box made from pictures for pages that render blank although their picture is not
// blank. Such a page means that the renderer cannot read the PDF, so the printer probably cannot either.
import { inflateSync } from "node:zlib";
import { isRefusal } from "#domain/refusal.ts";
import type { ColorRule } from "./inspection-limits.ts";
import { PdfFile } from "./pdf/pdf-file.ts";
import {
  type ByteSource,
  isDict,
  isName,
  isRef,
  PdfDamage,
  type PdfDict,
  PdfTooLarge,
} from "./pdf/pdf-syntax.ts";
import { isWhiteJpeg, pixelsPerSpeck, whiteLevel } from "./pictures/jpeg.ts";

/**
 * The most blank pages that are checked. The backs of scanned sheets are often blank, and checking more of
 * them adds nothing.
 */
const maxPages = 20;

/** Size limit of a decompressed picture, enough for A4 in colour at 1200 dpi. */
const maxPixelBytes = 420_000_000;

/**
 * Says whether any of `pages`, which all rendered blank, contains a picture that is not blank. Pages are
 * numbered from 1. The PDF must be one that the box made from pictures, so that its page tree is a flat list.
 */
export function hasUnrenderedPicture(pdf: ByteSource, pages: readonly number[], rule: ColorRule): boolean {
  if (pages.length === 0) return false;
  const file = new PdfFile(pdf);
  const kids = file.resolve(file.pages()?.get("Kids"));
  return pages.slice(0, maxPages).some((page) => {
    const dict = Array.isArray(kids) ? file.resolve(kids[page - 1]) : null;
    const resources = isDict(dict) ? file.resolve(dict.get("Resources")) : null;
    const images = isDict(resources) ? file.resolve(resources.get("XObject")) : null;
    return (
      isDict(images) && [...images.values()].some((value) => isRef(value) && !isWhite(file, value.ref, rule))
    );
  });
}

/** Says whether a picture is blank. Also true when that cannot be determined, as for fax-coded pictures. */
function isWhite(file: PdfFile, ref: number, rule: ColorRule): boolean {
  const picture = file.resolve({ ref, gen: 0 });
  if (!isDict(picture)) return true;
  const filter = file.resolve(picture.get("Filter"));
  try {
    if (isName(filter, "DCTDecode")) {
      const white = isWhiteJpeg(file.readEncodedStream(ref), rule);
      return !isRefusal(white) && white;
    }
    if (!isName(filter, "FlateDecode") || !hasBrightnessSamples(file, picture)) return true;
    const samples = inflateSync(file.readEncodedStream(ref), { maxOutputLength: maxPixelBytes });
    let dark = 0;
    for (const sample of samples) if (sample < whiteLevel) dark += 1;
    return dark * pixelsPerSpeck <= samples.length;
  } catch (error) {
    if (error instanceof PdfDamage || error instanceof PdfTooLarge) return true;
    // a zlib error: the picture cannot even be decompressed
    if (error instanceof Error && "code" in error) return false;
    throw error;
  }
}

/** Says whether the picture's samples are plain 8-bit brightness values. */
function hasBrightnessSamples(file: PdfFile, picture: PdfDict): boolean {
  const space = file.resolve(picture.get("ColorSpace"));
  return (
    file.resolve(picture.get("BitsPerComponent")) === 8 &&
    !picture.has("Decode") &&
    (isName(space, "DeviceRGB") || isName(space, "DeviceGray"))
  );
}
