// Converts any document that is not PDF or raster to PDF: before it is inspected, and once more when it is printed. Called by an inspector,
// which has no network and little memory; each program gets less, and files of its own only in the inspector's folder in memory.
import { type DocumentFormat, officeFormats } from "../../../domain/document.ts";
import type { PaperSize } from "../../../domain/paper.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Sandbox } from "../../../runtime/sandbox.ts";
import type { FileSettings } from "../driver-files/header-settings.ts";
import {
  recordRequests,
  reportRequests,
  runWithoutPrinter,
  settingsInReport,
} from "../driver-files/postscript-run.ts";
import { type HeldDocument, holdDocument, memoryFiles } from "../inspect/held-document.ts";
import { createPwgDecoder } from "../inspect/pwg.ts";
import { inspectDefaults } from "../inspect/settings.ts";
import { createUrfDecoder } from "../inspect/urf.ts";
import { heicPdf } from "./heic-pdf.ts";
import { jpegPdf } from "./jpeg-pdf.ts";
import { type MakerLimits, runMaker } from "./maker-program.ts";
import { officePdf } from "./office-pdf.ts";
import type { PdfMakers } from "./pdf-makers.ts";
import { picturePdf } from "./picture-pdf.ts";
import { rasterPdf } from "./raster-pdf.ts";
import { readPng } from "./read-png.ts";
import { textPdf } from "./text-pdf.ts";
import { tiffPdf } from "./tiff-pdf.ts";
import { packed } from "./write-pdf.ts";

export type PdfLimits = Omit<MakerLimits, "hear"> & {
  readonly mostPages: number;
  /** Called with what the document asks for itself, where that is not in the PDF. */
  readonly asks?: (settings: FileSettings) => void;
  /** Width and height in points of pages that name no size themselves. Default: A4. */
  readonly paper?: PaperSize;
};

type ConversionOutput = Iterable<Uint8Array> | HeldDocument | Refusal;

type Maker = (
  document: HeldDocument,
  found: string,
  sandbox: Sandbox,
  limits: PdfLimits,
  others: PdfMakers["found"],
) => ConversionOutput | Promise<ConversionOutput>;

const wholeOf = (document: HeldDocument): Uint8Array => document.slice(0, document.length);

/** Exit code for a document that draws nothing. Ghostscript ends with 1 for every other number but -1. */
const emptyCode = 255;

const input = "/proc/self/fd/3";

const ghostscript = (run: readonly string[]): readonly string[] => [
  // -dSAFER: a document reads and writes nothing but the inspector's folder, where temporary files are.
  ..."-q -dSAFER -dBATCH -dNOPAUSE -sDEVICE=pdfwrite -dAutoRotatePages=/None -dPDFSETTINGS=/prepress".split(
    " ",
  ),
  // Messages that it prints to its standard output must not get into the PDF.
  ..."-sstdout=%stderr -sOutputFile=%stdout%".split(" "),
  `--permit-file-read=${input}`,
  "-c",
  recordRequests,
  ...run,
  // Without this, pdfwrite makes one empty page of a document without pages.
  "-c",
  "currentpagedevice /PageCount get 0 eq { null -1 .quit } if",
  reportRequests,
];

/** A file that fails may only have called a procedure of its printer, so it runs once more without those. */
const postScript: Maker = async (document, gs, sandbox, limits) => {
  const hear = (report: string): void => limits.asks?.(settingsInReport(report));
  const [width, height] = limits.paper ?? [];
  const paper =
    width && height ? [`-dDEVICEWIDTHPOINTS=${width}`, `-dDEVICEHEIGHTPOINTS=${height}`] : ["-sPAPERSIZE=a4"];
  const run = (...args: string[]): Promise<HeldDocument | Refusal> =>
    runMaker(
      sandbox,
      gs,
      [...paper, ...ghostscript(args)],
      document,
      { ...limits, hear },
      { [emptyCode]: "document-empty" },
    );
  const made = await run("-f", input);
  return isRefusal(made) && made.refused === "document-damaged" ? run("-c", runWithoutPrinter(input)) : made;
};

const office: Maker = (document, soffice, sandbox, limits, others) =>
  officePdf(document, soffice, sandbox, limits, (format) => others[format] !== undefined);

const makers: Readonly<Partial<Record<DocumentFormat, Maker>>> = {
  ...Object.fromEntries(officeFormats.map((format) => [format, office])),
  "application/postscript": postScript,
  "image/tiff": tiffPdf,
  "image/heic": heicPdf,
  "image/jpeg": (document) => jpegPdf(wholeOf(document)),
  "image/pwg-raster": (document) =>
    rasterPdf(document, (drawing) => createPwgDecoder(inspectDefaults, drawing)),
  "image/urf": (document) => rasterPdf(document, (drawing) => createUrfDecoder(inspectDefaults, drawing)),
  "image/png": (document) => {
    const pixels = readPng(wholeOf(document));
    return isRefusal(pixels)
      ? pixels
      : picturePdf({ ...pixels, stream: packed(pixels.rgb, "/ColorSpace/DeviceRGB") });
  },
  "text/plain": (document, font, sandbox, { mostPages }) =>
    textPdf(wholeOf(document), font, sandbox, mostPages),
};

/** Converts a document to a PDF, which the caller closes. The document stays as it is. */
export async function toPdf(
  format: DocumentFormat,
  document: HeldDocument,
  { sandbox, found }: PdfMakers,
  limits: PdfLimits,
): Promise<HeldDocument | Refusal> {
  // A copy, to which the inspection appends its corrections.
  if (format === "application/pdf")
    return holdDocument([wholeOf(document)], { mostBytes: limits.mostBytes, directory: memoryFiles });
  const path = found[format];
  const maker = makers[format];
  if (path === undefined || maker === undefined) return refuse("document-format-not-supported");
  const made = await maker(document, path, sandbox, limits, found);
  if (isRefusal(made) || "append" in made) return made;
  return holdDocument(made, { mostBytes: limits.mostBytes, directory: memoryFiles });
}
