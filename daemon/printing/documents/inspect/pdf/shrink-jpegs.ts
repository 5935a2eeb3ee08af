// Speeds up the inspection of scans and photographs. PDFium unpacks a JPEG at its full size, however small it is
// drawn, which takes five times as long as sharp needs to shrink it.
import { isRefusal } from "#domain/refusal.ts";
import { decodePicture } from "#printing/documents/convert/pictures/decode-picture.ts";
import { readJpegPicture } from "#printing/documents/convert/pictures/jpeg-header.ts";
import { measureJpegCoefficients } from "#runtime/formats/picture-size.ts";
import type { PdfTools } from "./pdf.ts";
import type { PdfFile } from "./pdf-file.ts";
import { readJpegStream } from "./pdf-pictures.ts";
import { buildPdfUpdate, type Correction } from "./pdf-repair.ts";
import { isArray, isDict, isRef } from "./pdf-syntax.ts";
import type { PreparedPdf } from "./prepare-pdf.ts";

/** PDFium unpacks fewer pixels sooner than sharp is loaded. */
const minPixels = 2_000_000;
/** A progressive JPEG is unpacked whole. Two of this size fit into an inspection's memory. */
const maxUnpackedBytes = 64 * 1024 * 1024;

/** Until the result is disposed of, the pages' large JPEGs have the resolution of the inspection. */
export async function shrinkJpegs(
  { document, file, pages }: PreparedPdf,
  { settings, onPage }: PdfTools,
): Promise<Disposable> {
  const sides = new Map<number, number>();
  for (const { resources, width, height } of pages) {
    const pictures = file.lookUp(resources, "XObject");
    const side = Math.ceil((Math.max(width, height) * settings.dpi) / 72);
    for (const { ref } of isDict(pictures) ? pictures.values().filter(isRef) : [])
      sides.set(ref, Math.max(side, sides.get(ref) ?? 0));
  }
  const shrunk: Correction[] = [];
  const waiting = sides.entries();
  const shrinkWaiting = async (): Promise<void> => {
    for (const [ref, side] of waiting) {
      const picture = await shrinkJpeg(file, ref, side);
      if (picture) onPage(shrunk.push(picture));
    }
  };
  await Promise.all([shrinkWaiting(), shrinkWaiting()]); // sharp works in threads, so this uses two cores
  const { length } = document;
  if (shrunk.length > 0) document.append(buildPdfUpdate(file, shrunk));
  return { [Symbol.dispose]: () => document.truncate(length) };
}

/** Returns undefined for any picture that is unusual or damaged, so that PDFium judges it. */
async function shrinkJpeg(file: PdfFile, ref: number, side: number): Promise<Correction | undefined> {
  const dict = file.lookUp({ ref, gen: 0 });
  const pixels = Number(file.lookUp(dict, "Width")) * Number(file.lookUp(dict, "Height"));
  if (!isDict(dict) || !(pixels >= Math.max(minPixels, 4 * side ** 2))) return undefined;
  const isPlain = [dict.get("Filter")].flat().length === 1 && !dict.has("DecodeParms");
  const jpeg = isPlain && !isArray(file.lookUp(dict, "Mask")) ? readJpegStream(file, ref, dict) : undefined;
  const stated = jpeg && readJpegPicture(jpeg);
  if (!stated || stated.width !== dict.get("Width") || stated.height !== dict.get("Height")) return undefined;
  if (measureJpegCoefficients(jpeg) > maxUnpackedBytes) return undefined;
  const small = await decodePicture(
    jpeg,
    { maxPixels: pixels, isStrict: true },
    async (picture, { space }) =>
      space === "cmyk"
        ? undefined
        : picture
            .resize(side, side, { fit: "inside", kernel: "linear" })
            .toColourspace(space)
            .jpeg({ quality: 95, chromaSubsampling: "4:4:4", optimiseCoding: false })
            .toBuffer({ resolveWithObject: true }),
  );
  if (!small || isRefusal(small)) return undefined;
  const value = new Map(dict).set("Width", small.info.width).set("Height", small.info.height);
  return { ref, value, bytes: small.data };
}
