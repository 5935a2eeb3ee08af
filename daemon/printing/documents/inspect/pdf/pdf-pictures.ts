// Says which engine can unpack the pictures of a PDF. An engine leaves out a picture for which its memory limit is too
// low, and reports nothing, so a colour page would be priced as black.

import { measureJpegCoefficients } from "#runtime/formats/picture-size.ts";
import { mebibyte } from "#runtime/free-memory.ts";
import type { PdfEngineName } from "./pdf-engine.ts";
import type { PdfFile } from "./pdf-file.ts";
import { isArray, isName, PdfDamage, type PdfDict, type PdfValue } from "./pdf-syntax.ts";

/** The largest unpacked picture that fits into each engine's memory limit. */
export const maxPictureBytes = { poppler: 672 * mebibyte, pdfium: 288 * mebibyte };
/** Poppler keeps up to four numbers for each pixel of a JPEG 2000 picture. PDFium decodes it small. */
const jpxPixelBytes = 16;

/** Lists the engines that would leave out the picture in object `ref`. */
export function listUnfitEngines(file: PdfFile, ref: number, picture: PdfDict): PdfEngineName[] {
  const read = (key: string): PdfValue => file.resolve(picture.get(key));
  try {
    const filters = read("Filter");
    const filter = isArray(filters) ? file.resolve(filters.at(-1)) : filters;
    if (isName(filter, "JPXDecode")) {
      const bytes = Number(read("Width")) * Number(read("Height")) * jpxPixelBytes;
      return bytes > maxPictureBytes.poppler ? ["poppler"] : [];
    }
    if (!isName(filter, "DCTDecode")) return [];
    const jpeg = file.readEncodedStream(ref);
    const bytes = measureJpegCoefficients(Buffer.from(jpeg.buffer, jpeg.byteOffset, jpeg.length));
    return (["poppler", "pdfium"] as const).filter((engine) => bytes > maxPictureBytes[engine]);
  } catch (error) {
    if (error instanceof PdfDamage) return []; // an engine may still read it
    throw error;
  }
}
