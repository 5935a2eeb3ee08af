// Puts the pictures of a scan into a PDF, without changing a pixel.
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { type PicturePage, writePicturesPdf } from "#printing/documents/convert/pictures/pictures-pdf.ts";
import {
  firstTagValue,
  readTiffPages,
  type TiffPage,
  tiffTags,
} from "#printing/documents/convert/pictures/tiff-pages.ts";
import { convertTiffToPdf, placeOnPage } from "#printing/documents/convert/pictures/tiff-pdf.ts";
import { type HeldDocument, holdDocument } from "#printing/documents/inspect/held-document.ts";
import { scratchFolder } from "#runtime/sandbox.ts";
import { maxRecognizedBytes, maxRecognizedPages } from "../rules/scan-recognition.ts";
import { toPicturePage } from "../scan-pdf.ts";
import { programLimits } from "./programs.ts";
import { NotRecognized, type PictureTools } from "./protocol.ts";

/** Collects a document in memory. */
export async function holdWhole(
  pieces: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): Promise<HeldDocument> {
  const held = await holdDocument(pieces, { maxBytes: maxRecognizedBytes, directory: scratchFolder });
  if (isRefusal(held)) throw toError(held);
  return held;
}

const toError = ({ refused }: Refusal): NotRecognized =>
  new NotRecognized(refused === "document-too-large" ? "too-large" : "failed", refused);

/** Returns a PDF as it is. A JPEG or TIFF is wrapped in one, and closed. */
export async function wrapInPdf(
  scan: HeldDocument,
  format: DocumentFormat,
  tools: PictureTools,
): Promise<HeldDocument> {
  if (format === "application/pdf") return scan;
  const pdf =
    format === "image/tiff"
      ? await wrapTiff(scan, tools)
      : await holdWhole(writePicturesPdf([toPicturePage(scan.slice(0, scan.length))]));
  scan.close();
  return pdf;
}

async function wrapTiff(scan: HeldDocument, { tiff2pdf, sandbox }: PictureTools): Promise<HeldDocument> {
  const pages = readTiffPages(scan, maxRecognizedPages) ?? [];
  if (pages.length > maxRecognizedPages) throw new NotRecognized("too-large");
  if (!pages.every(survivesConversion)) throw new NotRecognized("format");
  const faxPages = pages.flatMap((page) => toFaxPage(page, scan) ?? []);
  if (pages.length > 0 && faxPages.length === pages.length) return holdWhole(writePicturesPdf(faxPages));
  if (tiff2pdf === undefined) throw new NotRecognized("no-program", "tiff2pdf");
  const pdf = await convertTiffToPdf(scan, tiff2pdf, sandbox, {
    ...programLimits,
    maxPages: maxRecognizedPages,
  });
  if (isRefusal(pdf)) throw toError(pdf);
  return "append" in pdf ? pdf : holdWhole(pdf);
}

/** PhotometricInterpretation of grey (both ways round), RGB, a palette and YCbCr (TIFF 6.0). */
const screenColors = [0, 1, 2, 3, 6];

/** The conversion for printers reduces everything to 8 bits of grey or RGB, without transparency. */
const survivesConversion = (page: TiffPage): boolean =>
  firstTagValue(page, tiffTags.bits, 1) <= 8 &&
  page.numbers(tiffTags.extraSamples).length === 0 &&
  screenColors.includes(firstTagValue(page, tiffTags.photometric, 0));

const group4 = 4;
const fillOrderTag = 266;
const group4OptionsTag = 293;
/** The NewSubfileType of an only page, and of one among several. */
const pageKinds = [0, 2];

/** Takes over the bytes of a page that is one strip of CCITT Group 4, which PDF knows too. */
function toFaxPage(page: TiffPage, scan: HeldDocument): PicturePage | undefined {
  const [start, ...otherStrips] = page.numbers(tiffTags.stripOffsets);
  const length = firstTagValue(page, tiffTags.stripBytes, 0);
  const photometric = firstTagValue(page, tiffTags.photometric, 0);
  const isPlain =
    firstTagValue(page, tiffTags.compression, 1) === group4 &&
    firstTagValue(page, fillOrderTag, 1) === 1 &&
    firstTagValue(page, group4OptionsTag, 0) === 0 &&
    pageKinds.includes(firstTagValue(page, tiffTags.subfile, 0)) &&
    photometric <= 1;
  if (
    !isPlain ||
    start === undefined ||
    otherStrips.length > 0 ||
    length === 0 ||
    start + length > scan.length
  )
    return undefined;
  const width = firstTagValue(page, tiffTags.width, 0);
  const height = firstTagValue(page, tiffTags.height, 0);
  const coding = `/Filter/CCITTFaxDecode/DecodeParms<</K -1/Columns ${width}/Rows ${height}/BlackIs1 ${photometric === 1}>>`;
  return placeOnPage(page, {
    about: `/Type/XObject/Subtype/Image/Width ${width}/Height ${height}/ColorSpace/DeviceGray/BitsPerComponent 1${coding}`,
    bytes: scan.slice(start, start + length),
  });
}
