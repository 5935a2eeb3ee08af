// Finds pictures of a PDF that PDFium cannot unpack. It leaves out a picture for which its memory is too small, and
// reports nothing, so the page would be priced and printed without it.

import { measureJpegCoefficients } from "#runtime/formats/picture-size.ts";
import { mebibyte } from "#runtime/free-memory.ts";
import type { PdfFile } from "./pdf-file.ts";
import { isArray, isName, PdfDamage, type PdfDict } from "./pdf-syntax.ts";

/** The largest unpacked picture that fits into PDFium's memory limit. */
export const maxPictureBytes = 672 * mebibyte;

/** Only a progressive JPEG is unpacked whole. */
export function isPictureTooLarge(file: PdfFile, ref: number, picture: PdfDict): boolean {
  try {
    const filters = file.resolve(picture.get("Filter"));
    if (!isName(isArray(filters) ? file.resolve(filters.at(-1)) : filters, "DCTDecode")) return false;
    const jpeg = file.readEncodedStream(ref);
    return measureJpegCoefficients(Buffer.from(jpeg.buffer, jpeg.byteOffset, jpeg.length)) > maxPictureBytes;
  } catch (error) {
    if (error instanceof PdfDamage) return false; // PDFium may still read it
    throw error;
  }
}
