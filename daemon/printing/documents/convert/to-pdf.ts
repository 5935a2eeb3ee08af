// Converts a document to PDF. The code runs in a sandboxed inspector process, which has no network and little
// memory. Each converter program that it starts gets tighter limits, and can write only to the inspector's
// in-memory folder.

import { type DocumentFormat, officeFormats, xpsFormat } from "#domain/jobs/document.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { type HeldDocument, holdDocument, tmpfsDirectory } from "../inspect/held-document.ts";
import { inspectDefaults } from "../inspect/inspection-limits.ts";
import { inspectJpeg } from "../inspect/pictures/jpeg.ts";
import { createPwgDecoder } from "../inspect/raster/pwg.ts";
import { createUrfDecoder } from "../inspect/raster/urf.ts";
import { refuseFormat } from "../unprintable-kinds.ts";
import type { Converter, PdfLimits } from "./converter-interface.ts";
import { convertOfficeToPdf } from "./office/office-pdf.ts";
import type { PdfConverters } from "./pdf-converters.ts";
import { convertBitmapToPdf, convertBmpToPdf } from "./pictures/bitmap-pdf.ts";
import { convertHeicToPdf } from "./pictures/heic-pdf.ts";
import { convertTiffToPdf } from "./pictures/tiff-pdf.ts";
import { convertPostScript } from "./postscript-pdf.ts";
import { convertRasterToPdf } from "./raster/raster-pdf.ts";
import { convertTextToPdf } from "./text/text-pdf.ts";
import { convertXpsToPdf } from "./xps-pdf.ts";

const readAll = (document: HeldDocument): Uint8Array => document.slice(0, document.length);

const converters: Readonly<Partial<Record<DocumentFormat, Converter>>> = {
  ...Object.fromEntries(officeFormats.map((format) => [format, convertOfficeToPdf])),
  "application/postscript": convertPostScript,
  "image/tiff": (document, _program, _sandbox, limits) => convertTiffToPdf(document, limits),
  "image/heic": convertHeicToPdf,
  "image/jpeg": async (document) => {
    const jpeg = await inspectJpeg(readAll(document), inspectDefaults);
    return isRefusal(jpeg) ? jpeg : jpeg.pdf;
  },
  "image/pwg-raster": (document) =>
    convertRasterToPdf(document, (drawing) => createPwgDecoder(inspectDefaults, drawing)),
  "image/urf": (document) =>
    convertRasterToPdf(document, (drawing) => createUrfDecoder(inspectDefaults, drawing)),
  "image/png": convertBitmapToPdf,
  "image/gif": convertBitmapToPdf,
  "image/webp": convertBitmapToPdf,
  "image/bmp": convertBmpToPdf,
  [xpsFormat]: convertXpsToPdf,
  "text/plain": (document, font, sandbox, { maxPages }) =>
    convertTextToPdf(readAll(document), font, sandbox, maxPages),
};

/** Converts a document to a PDF, which the caller must close. A PDF is returned itself. */
export async function toPdf(
  format: DocumentFormat,
  document: HeldDocument,
  installed: PdfConverters,
  limits: PdfLimits,
): Promise<HeldDocument | Refusal> {
  if (format === "application/pdf") return document;
  const path = installed.found[format];
  const converter = converters[format];
  if (path === undefined || converter === undefined) return refuseFormat(format);
  const output = await converter(document, path, installed.sandbox, limits, installed);
  if (isRefusal(output) || "append" in output) return output;
  return holdDocument(output, { maxBytes: limits.maxBytes, directory: tmpfsDirectory });
}
