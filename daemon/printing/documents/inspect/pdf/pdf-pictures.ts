// Finds pictures of a PDF that PDFium cannot unpack. It leaves out a picture for which its memory is too small, and
// reports nothing, so the page would be priced and printed without it.

import { measureJpegCoefficients } from "#runtime/formats/picture-size.ts";
import { mebibyte } from "#runtime/free-memory.ts";
import type { PdfFile } from "./pdf-file.ts";
import { isArray, isName, type PdfDict, unlessDamaged } from "./pdf-syntax.ts";

/** The largest unpacked picture that fits into PDFium's memory limit. */
export const maxPictureBytes = 672 * mebibyte;

/** Only a progressive JPEG is unpacked whole. */
export function isPictureTooLarge(file: PdfFile, ref: number, picture: PdfDict): boolean {
  const jpeg = readJpegStream(file, ref, picture);
  return jpeg !== undefined && measureJpegCoefficients(jpeg) > maxPictureBytes;
}

/** Returns undefined if the picture is no JPEG, or if it is damaged. PDFium may still read it then. */
export function readJpegStream(file: PdfFile, ref: number, picture: PdfDict): Buffer | undefined {
  const filters = file.lookUp(picture, "Filter");
  if (!isName(isArray(filters) ? file.lookUp(filters.at(-1)) : filters, "DCTDecode")) return undefined;
  const jpeg = unlessDamaged(() => file.readEncodedStream(ref));
  return jpeg && Buffer.from(jpeg.buffer, jpeg.byteOffset, jpeg.length);
}
