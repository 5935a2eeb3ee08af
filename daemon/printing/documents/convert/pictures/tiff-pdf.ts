// Converts TIFF scans, faxes and pictures to PDF. JPEG and Group 4 pages are embedded unchanged, and the others decoded.
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { type HeldDocument, holdDocument } from "#printing/documents/inspect/held-document.ts";
import type { PdfLimits } from "../converter-interface.ts";
import { decodePicture } from "./decode-picture.ts";
import { packPicture } from "./pack-picture.ts";
import type { Picture } from "./picture-pdf.ts";
import { type PicturePage, streamPicturesPdf } from "./pictures-pdf.ts";
import { readFaxPage } from "./tiff-fax.ts";
import { readJpegPage } from "./tiff-jpeg.ts";
import { isPage, isWithinFile, placeOnPage } from "./tiff-layout.ts";
import { readTiffPages, type TiffPage } from "./tiff-pages.ts";

/** TIFFs with deeper samples hold measurement data. */
const maxBitsPerSample = 16;
const cmyk = 5;
/** Enough for A4 at 1200 dpi and A0 at 300. At one bit a pixel, a page may have eight times as many. */
const maxPixels = 150_000_000;

export async function convertTiffToPdf(
  document: HeldDocument,
  { maxBytes, maxPages }: PdfLimits,
): Promise<HeldDocument | Refusal> {
  const directories = readTiffPages(document, maxPages);
  if (!directories?.every((page) => isWithinFile(page, document))) return refuse("document-damaged");
  if (!directories.some(isPage)) return refuse("document-empty");
  let refusal: Refusal | undefined;
  const readPages = async function* (): AsyncGenerator<PicturePage> {
    for (const [index, page] of directories.entries()) {
      if (!isPage(page)) continue;
      const picture =
        readFaxPage(page, document) ??
        readJpegPage(page, document) ??
        (await decodePage(document, page, index));
      if (isRefusal(picture)) return void (refusal = picture);
      yield placeOnPage(page, picture);
    }
  };
  const pdf = await holdDocument(streamPicturesPdf(readPages()), { maxBytes, directory: document.directory });
  if (refusal && !isRefusal(pdf)) pdf.close();
  return refusal ?? pdf;
}

async function decodePage(document: HeldDocument, page: TiffPage, index: number): Promise<Picture | Refusal> {
  const bits = page.first("bits", 1);
  const photometric = page.first("photometric", 0);
  if (bits > (photometric === cmyk ? 8 : maxBitsPerSample)) return refuse("document-unreadable");
  // Only these two kinds of extra sample are transparency: premultiplied and straight alpha.
  const hasAlpha = [1, 2].includes(page.first("extraSamples", 0));
  const isBilevel = bits === 1 && page.first("samples", 1) === 1 && photometric <= 1;
  return decodePicture(
    document,
    { page: index, maxPixels: maxPixels * (isBilevel ? 8 : 1) },
    (picture, header) =>
      packPicture(hasAlpha ? picture.flatten({ background: "white" }) : picture.removeAlpha(), header),
  );
}
