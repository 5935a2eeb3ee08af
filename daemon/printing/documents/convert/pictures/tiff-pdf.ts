// Converts TIFF scans, faxes and pictures to PDF. Faxes go through libtiff's `tiff2pdf`, and JPEG pages are
// embedded unchanged. Everything else is decoded to RGBA by libtiff, which supports every sample format, and
// compressed here.
import { closeSync, openSync, readSync, rmSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { inflateSync } from "node:zlib";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import {
  type HeldDocument,
  holdDocument,
  tmpfsDirectory,
} from "#printing/documents/inspect/held-document.ts";
import type { ByteSource } from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import { type Sandbox, scratchFolder } from "#runtime/sandbox.ts";
import { type ConverterLimits, runConverter } from "../converter-program.ts";
import { buildPlacementMatrix, isOnItsSide } from "../orientation.ts";
import { PackedLines } from "../raster/packed-lines.ts";
import type { PdfStream } from "../write-pdf.ts";
import { fitPictureOnSheet, maxPaperPoints } from "./picture-pdf.ts";
import { type PicturePage, writePicturesPdf } from "./pictures-pdf.ts";
import { joinJpegStrips } from "./tiff-jpeg.ts";
import { firstTagValue, readTiffPages, type TiffPage, tiffTags } from "./tiff-pages.ts";

type Limits = ConverterLimits & { readonly maxPages: number };

const decodedPath = join(scratchFolder, "plain.tiff");

/** The resolution assumed for a TIFF that states none. Such a picture is taken to be a scan. */
const defaultDpi = 300;

/** TIFFs with deeper samples hold measurement data, which libtiff cannot render. */
const maxBitsPerSample = 16;

/** Make `tiff2pdf` decode and recompress. In pass-through mode, anything not fax-coded comes out white. */
const faxArguments = ["-n", "-z", "-x", String(defaultDpi), "-y", String(defaultDpi), "/proc/self/fd/3"];
/**
 * Make `tiff2rgba` write compressed strips of 64 pixel rows. Without compression, its output would reach the
 * document size limit after seven pages. `-M 0` lifts its own limit of memory, which is below A3 at 600 dpi.
 */
const colourArguments = ["-M", "0", "-c", "zip", "-r", "64", "/proc/self/fd/3", decodedPath];

/** Enough for A4 at 1200 dpi and A0 at 300. `tiff2rgba` holds four bytes a pixel, and the strip that it reads. */
const maxDecodedPixels = 150_000_000;
const decodingLimits = { addressBytes: 1536 * 1024 * 1024, cpuSeconds: 120 };
/** `tiff2rgba` reports a strip that it cannot decode, but goes on and exits with 0. */
const brokenStrip = /not yet in table|Decoding error|Not enough data|Read error/;

export async function convertTiffToPdf(
  document: HeldDocument,
  program: string,
  sandbox: Sandbox,
  limits: Limits,
): Promise<Iterable<Uint8Array> | HeldDocument | Refusal> {
  const directories = readTiffPages(document, limits.maxPages);
  if (!directories?.every((page) => isWithinFile(page, document))) return refuse("document-damaged");
  const pages = directories.filter(isPage);
  if (pages.length === 0) return refuse("document-empty");
  if (pages.some((page) => firstTagValue(page, tiffTags.bits, 1) > maxBitsPerSample))
    return refuse("document-unreadable");
  if (pages.every(isFax)) {
    const pdf = await runConverter(sandbox, program, faxArguments, document, limits);
    if (!isRefusal(pdf)) return pdf;
  }
  if (pages.every((page) => joinJpegStrips(page, document) !== undefined))
    return writePicturesPdf(jpegPages(pages, document));
  const pixelsOf = (page: TiffPage): number =>
    firstTagValue(page, tiffTags.width, 0) * firstTagValue(page, tiffTags.height, 0);
  if (pages.some((page) => pixelsOf(page) > maxDecodedPixels))
    return refuse("document-too-large", { megapixels: maxDecodedPixels / 1e6 });
  let isBroken = false;
  try {
    const output = await runConverter(
      sandbox,
      join(dirname(program), "tiff2rgba"),
      colourArguments,
      document,
      { ...limits, ...decodingLimits, onStderr: (text) => (isBroken = brokenStrip.test(text)) },
    );
    if (isRefusal(output)) return output;
    output.close();
    return isBroken ? refuse("document-damaged") : await buildPdfFromDecoded(directories, document, limits);
  } finally {
    rmSync(decodedPath, { force: true });
  }
}

/** The NewSubfileType bits for thumbnails and masks, which are not pages (TIFF 6.0 §8). */
const thumbnail = 1;
const mask = 4;
const isPage = (page: TiffPage): boolean =>
  (firstTagValue(page, tiffTags.subfile, 0) & (thumbnail | mask)) === 0;

/** Says whether all of a page's strips lie within the file. A missing strip would print white. */
function isWithinFile(page: TiffPage, document: ByteSource): boolean {
  const offsets = page.numbers(tiffTags.stripOffsets);
  const lengths = page.numbers(tiffTags.stripBytes);
  return offsets.every((offset, i) => offset + (lengths[i] ?? 0) <= document.length);
}

/** A fax page is black and white, with one bit per pixel. */
const isFax = (page: TiffPage): boolean =>
  firstTagValue(page, tiffTags.bits, 1) === 1 &&
  firstTagValue(page, tiffTags.samples, 1) === 1 &&
  firstTagValue(page, tiffTags.photometric, 0) <= 1;

function* jpegPages(pages: Iterable<TiffPage>, document: ByteSource): Generator<PicturePage> {
  for (const page of pages) {
    const jpeg = joinJpegStrips(page, document);
    if (jpeg)
      yield placeOnPage(
        page,
        buildImageStream(page, isGray(page), { about: "/Filter/DCTDecode", bytes: jpeg }),
      );
  }
}

/** Builds the PDF from libtiff's decoded file. JPEG pages are embedded from the original instead. */
async function buildPdfFromDecoded(
  pages: readonly TiffPage[],
  document: ByteSource,
  limits: Limits,
): Promise<HeldDocument | Refusal> {
  const file = openSync(decodedPath, "r");
  const decodedFile: ByteSource = {
    length: statSync(decodedPath).size,
    slice(start, end) {
      const bytes = new Uint8Array(Math.max(0, end - start));
      return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, start));
    },
  };
  try {
    const decoded = readTiffPages(decodedFile, limits.maxPages) ?? [];
    if (decoded.length !== pages.length) return refuse("document-unreadable");
    return await holdDocument(writePicturesPdf(decodedPages(pages, decoded, document, decodedFile)), {
      maxBytes: limits.maxBytes,
      directory: tmpfsDirectory,
    });
  } finally {
    closeSync(file);
  }
}

function* decodedPages(
  pages: readonly TiffPage[],
  decoded: readonly TiffPage[],
  document: ByteSource,
  decodedFile: ByteSource,
): Generator<PicturePage> {
  for (const [i, page] of pages.entries()) {
    const decodedPage = decoded[i];
    if (!decodedPage || !isPage(page)) continue;
    const isJpeg = joinJpegStrips(page, document) !== undefined;
    if (isJpeg) yield* jpegPages([page], document);
    else
      yield placeOnPage(
        page,
        buildImageStream(page, isGray(page), compressPage(page, decodedPage, decodedFile)),
        remainingOrientation,
      );
  }
}

const isGray = (page: TiffPage): boolean => firstTagValue(page, tiffTags.photometric, 0) <= 1;

const buildImageStream = (page: TiffPage, gray: boolean, { about, bytes }: PdfStream): PdfStream => {
  const width = firstTagValue(page, tiffTags.width, 0);
  const height = firstTagValue(page, tiffTags.height, 0);
  const space = gray ? "DeviceGray" : "DeviceRGB";
  return {
    about: `/Type/XObject/Subtype/Image/Width ${width}/Height ${height}/ColorSpace/${space}/BitsPerComponent 8${about}`,
    bytes,
  };
};

/**
 * Maps a TIFF page's orientation to the one that must still be applied to the output of `tiff2rgba`. That
 * program does the mirroring that an orientation asks for, but not the rotation.
 */
const remainingOrientation: Readonly<Record<number, number>> = { 5: 5, 6: 7, 7: 5, 8: 7 };

/** Gives a picture the size and orientation that its TIFF page states. */
export function placeOnPage(
  page: TiffPage,
  picture: PdfStream,
  remaining?: Readonly<Record<number, number>>,
): PicturePage {
  const orientation = firstTagValue(page, tiffTags.orientation, 1);
  const across =
    (firstTagValue(page, tiffTags.width, 1) * 72) /
    dpiOf(page, tiffTags.resolutionAcross, tiffTags.resolutionDown);
  const down =
    (firstTagValue(page, tiffTags.height, 1) * 72) /
    dpiOf(page, tiffTags.resolutionDown, tiffTags.resolutionAcross);
  const [width, height] = isOnItsSide(orientation) ? [down, across] : [across, down];
  const turn = remaining ? (remaining[orientation] ?? 1) : orientation;
  // Cameras state 72 dpi, which would make a photo two metres wide, so fit oversized pictures onto a normal
  // sheet.
  if (Math.max(width, height) > maxPaperPoints) {
    const { sheet, box } = fitPictureOnSheet(width, height);
    return { picture, width: sheet[0], height: sheet[1], matrix: buildPlacementMatrix(turn, box) };
  }
  return {
    picture,
    width,
    height,
    matrix: buildPlacementMatrix(turn, { left: 0, bottom: 0, width, height }),
  };
}

/**
 * The factor that converts a TIFF resolution to dots per inch, by the value of the ResolutionUnit tag: 2 is
 * inch (the default), 3 is cm. Unit 1 has no factor, because it gives only the aspect ratio of a pixel.
 */
const perInch: Readonly<Record<number, number>> = { 2: 1, 3: 2.54 };

function dpiOf(page: TiffPage, tag: number, other: number): number {
  const dots =
    (page.numbers(tag)[0] || page.numbers(other)[0] || 0) *
    (perInch[firstTagValue(page, tiffTags.resolutionUnit, 2)] ?? 0);
  return dots >= 1 && Number.isFinite(dots) ? dots : defaultDpi;
}

/**
 * ExtraSamples values for premultiplied and for straight alpha. Any other extra sample is not transparency.
 */
const premultipliedAlpha = 1;
const straightAlpha = 2;

/** Blends a decoded page onto white and compresses it, as grey or RGB. */
function compressPage(page: TiffPage, decoded: TiffPage, decodedFile: ByteSource): PdfStream {
  const gray = isGray(page);
  const width = firstTagValue(decoded, tiffTags.width, 0);
  const height = firstTagValue(decoded, tiffTags.height, 0);
  const extra = page.numbers(tiffTags.extraSamples)[0] ?? 0;
  const hasAlpha = extra === premultipliedAlpha || extra === straightAlpha;
  // libtiff premultiplies colour pixels by their alpha, but not grey ones.
  const needsPremultiply = gray && extra === straightAlpha;
  const lengths = decoded.numbers(tiffTags.stripBytes);
  const lines = new PackedLines(width * (gray ? 1 : 3));
  const line = new Uint8Array(width * (gray ? 1 : 3));
  let rows = 0;
  for (const [i, offset] of decoded.numbers(tiffTags.stripOffsets).entries()) {
    const rgba = inflateSync(decodedFile.slice(offset, offset + (lengths[i] ?? 0)));
    for (let at = 0; at + width * 4 <= rgba.length && rows < height; rows++) {
      for (let to = 0; to < line.length; at += 4) {
        const alpha = hasAlpha ? (rgba[at + 3] as number) : 255;
        for (let sample = 0; sample < (gray ? 1 : 3); sample++) {
          const value = rgba[at + sample] as number;
          line[to++] = Math.min(
            255,
            (needsPremultiply ? Math.round((value * alpha) / 255) : value) + 255 - alpha,
          );
        }
      }
      lines.add(line);
    }
  }
  return { about: "/Filter/FlateDecode", bytes: lines.end() };
}
