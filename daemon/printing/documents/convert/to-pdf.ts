// Converts a document to PDF, once for inspection and again for printing. Runs in an inspector process, which
// has no network and little memory. Each converter it starts gets tighter limits and can write only to the
// inspector's in-memory folder.
import { type DocumentFormat, officeFormats } from "../../../domain/document.ts";
import type { PaperSize } from "../../../domain/paper.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Sandbox } from "../../../runtime/sandbox.ts";
import type { FileSettings } from "../driver-files/header-settings.ts";
import {
  buildTolerantRun,
  readReportedSettings,
  recordRequests,
  reportRequests,
} from "../driver-files/postscript-run.ts";
import { type HeldDocument, holdDocument, tmpfsDirectory } from "../inspect/held-document.ts";
import { createPwgDecoder } from "../inspect/pwg.ts";
import { inspectDefaults } from "../inspect/settings.ts";
import { createUrfDecoder } from "../inspect/urf.ts";
import { type ConverterLimits, runConverter } from "./converter-program.ts";
import { convertHeicToPdf } from "./heic-pdf.ts";
import { convertJpegToPdf } from "./jpeg-pdf.ts";
import { convertOfficeToPdf } from "./office-pdf.ts";
import type { PdfConverters } from "./pdf-converters.ts";
import { writePicturePdf } from "./picture-pdf.ts";
import { convertRasterToPdf } from "./raster-pdf.ts";
import { readPng } from "./read-png.ts";
import { convertTextToPdf } from "./text-pdf.ts";
import { convertTiffToPdf } from "./tiff-pdf.ts";
import { compressStream } from "./write-pdf.ts";

export type PdfLimits = Omit<ConverterLimits, "onStderr"> & {
  readonly mostPages: number;
  /** Called with the print settings that the document itself requests and that the PDF does not carry. */
  readonly asks?: (settings: FileSettings) => void;
  /** Width and height in points of pages that name no size themselves. Default: A4. */
  readonly paper?: PaperSize;
};

type ConversionOutput = Iterable<Uint8Array> | HeldDocument | Refusal;

type Converter = (
  document: HeldDocument,
  path: string,
  sandbox: Sandbox,
  limits: PdfLimits,
  converterPaths: PdfConverters["found"],
) => ConversionOutput | Promise<ConversionOutput>;

const readAll = (document: HeldDocument): Uint8Array => document.slice(0, document.length);

/**
 * The exit code that signals a document without pages. It must be -1 (255), because Ghostscript turns every
 * other code into 1.
 */
const emptyExitCode = 255;

const inputPath = "/proc/self/fd/3";

const ghostscriptArguments = (run: readonly string[]): readonly string[] => [
  // With -dSAFER, a document can access only the inspector's temporary folder.
  ..."-q -dSAFER -dBATCH -dNOPAUSE -sDEVICE=pdfwrite -dAutoRotatePages=/None -dPDFSETTINGS=/prepress".split(
    " ",
  ),
  // Redirect the document's own messages, so that they do not end up in the PDF on stdout.
  ..."-sstdout=%stderr -sOutputFile=%stdout%".split(" "),
  `--permit-file-read=${inputPath}`,
  "-c",
  recordRequests,
  ...run,
  // Without this check, pdfwrite turns a document without pages into one blank page.
  "-c",
  "currentpagedevice /PageCount get 0 eq { null -1 .quit } if",
  reportRequests,
];

/**
 * Converts PostScript to PDF. A failure may only mean that the file called printer-specific procedures, so
 * the conversion is retried with those calls skipped.
 */
const convertPostScript: Converter = async (document, gs, sandbox, limits) => {
  const onStderr = (report: string): void => limits.asks?.(readReportedSettings(report));
  const [width, height] = limits.paper ?? [];
  const paper =
    width && height ? [`-dDEVICEWIDTHPOINTS=${width}`, `-dDEVICEHEIGHTPOINTS=${height}`] : ["-sPAPERSIZE=a4"];
  const run = (...args: string[]): Promise<HeldDocument | Refusal> =>
    runConverter(
      sandbox,
      gs,
      [...paper, ...ghostscriptArguments(args)],
      document,
      { ...limits, onStderr: onStderr },
      { [emptyExitCode]: "document-empty" },
    );
  const output = await run("-f", inputPath);
  return isRefusal(output) && output.refused === "document-damaged"
    ? run("-c", buildTolerantRun(inputPath))
    : output;
};

const convertOffice: Converter = (document, soffice, sandbox, limits, converterPaths) =>
  convertOfficeToPdf(document, soffice, sandbox, limits, (format) => converterPaths[format] !== undefined);

const converters: Readonly<Partial<Record<DocumentFormat, Converter>>> = {
  ...Object.fromEntries(officeFormats.map((format) => [format, convertOffice])),
  "application/postscript": convertPostScript,
  "image/tiff": convertTiffToPdf,
  "image/heic": convertHeicToPdf,
  "image/jpeg": (document) => convertJpegToPdf(readAll(document)),
  "image/pwg-raster": (document) =>
    convertRasterToPdf(document, (drawing) => createPwgDecoder(inspectDefaults, drawing)),
  "image/urf": (document) =>
    convertRasterToPdf(document, (drawing) => createUrfDecoder(inspectDefaults, drawing)),
  "image/png": (document) => {
    const pixels = readPng(readAll(document));
    return isRefusal(pixels)
      ? pixels
      : writePicturePdf({ ...pixels, stream: compressStream(pixels.rgb, "/ColorSpace/DeviceRGB") });
  },
  "text/plain": (document, font, sandbox, { mostPages }) =>
    convertTextToPdf(readAll(document), font, sandbox, mostPages),
};

/** Converts a document to a PDF, which the caller must close. The input is not changed. */
export async function toPdf(
  format: DocumentFormat,
  document: HeldDocument,
  { sandbox, found }: PdfConverters,
  limits: PdfLimits,
): Promise<HeldDocument | Refusal> {
  // Copy the PDF, because inspection appends its corrections to it.
  if (format === "application/pdf")
    return holdDocument([readAll(document)], { mostBytes: limits.mostBytes, directory: tmpfsDirectory });
  const path = found[format];
  const converter = converters[format];
  if (path === undefined || converter === undefined) return refuse("document-format-not-supported");
  const output = await converter(document, path, sandbox, limits, found);
  if (isRefusal(output) || "append" in output) return output;
  return holdDocument(output, { mostBytes: limits.mostBytes, directory: tmpfsDirectory });
}
