// Puts the pictures of a scan into a PDF, without changing a pixel.
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { runConverter } from "#printing/documents/convert/converter-program.ts";
import type { Picture } from "#printing/documents/convert/pictures/picture-pdf.ts";
import { writePicturesPdf } from "#printing/documents/convert/pictures/pictures-pdf.ts";
import { readFaxPage } from "#printing/documents/convert/pictures/tiff-fax.ts";
import { readJpegPage } from "#printing/documents/convert/pictures/tiff-jpeg.ts";
import {
  defaultDpi,
  isPage,
  isWithinFile,
  placeOnPage,
} from "#printing/documents/convert/pictures/tiff-layout.ts";
import { readTiffPages, type TiffPage } from "#printing/documents/convert/pictures/tiff-pages.ts";
import { type HeldDocument, holdDocument } from "#printing/documents/inspect/held-document.ts";
import { scratchFolder } from "#runtime/sandbox.ts";
import { maxRecognizedBytes, maxRecognizedPages } from "../rules/scan-recognition.ts";
import { toPicturePage } from "../scan-pdf.ts";
import { openDecodedPages } from "./decoded-pages.ts";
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

/** Make `tiff2pdf` decode and recompress. In pass-through mode, anything not fax-coded comes out white. */
const tiff2pdfArguments = ["-n", "-z", "-x", String(defaultDpi), "-y", String(defaultDpi), "/proc/self/fd/3"];

async function wrapTiff(scan: HeldDocument, { tiff2pdf, sandbox }: PictureTools): Promise<HeldDocument> {
  const pages = readTiffPages(scan, maxRecognizedPages) ?? [];
  if (pages.length > maxRecognizedPages) throw new NotRecognized("too-large");
  if (!pages.every(survivesConversion)) throw new NotRecognized("format");
  if (!pages.some(isPage) || !pages.every((page) => isWithinFile(page, scan)))
    throw new NotRecognized("failed", "document-damaged");
  const sheets = pages.filter(isPage);
  const copied = sheets.map((page) => readFaxPage(page, scan) ?? readJpegPage(page, scan));
  const write = (pictures: readonly Picture[]): Promise<HeldDocument> =>
    holdWhole(writePicturesPdf(pictures.map((picture, i) => placeOnPage(sheets[i] as TiffPage, picture))));
  if (copied.every((picture) => picture !== undefined)) return write(copied);
  if (tiff2pdf === undefined) throw new NotRecognized("no-program", "tiff2pdf");
  const pdf = await runConverter(sandbox, tiff2pdf, tiff2pdfArguments, scan, programLimits);
  if (isRefusal(pdf)) throw toError(pdf);
  if (!copied.some(Boolean)) return pdf;
  const readDecoded = openDecodedPages(pdf, sheets);
  const mixed = copied.map((picture, i) => picture ?? readDecoded(i));
  return mixed.every((picture) => picture !== undefined) ? write(mixed).finally(() => pdf.close()) : pdf;
}

/** PhotometricInterpretation of grey (both ways round), RGB, a palette and YCbCr (TIFF 6.0). */
const screenColors = [0, 1, 2, 3, 6];

/** The PDF gets at most 8 bits of grey or RGB, without transparency. */
const survivesConversion = (page: TiffPage): boolean =>
  page.first("bits", 1) <= 8 &&
  page.numbers("extraSamples").length === 0 &&
  screenColors.includes(page.first("photometric", 0));
