// Converts scans, faxes and pictures in TIFF to PDF. Faxes by libtiff's own converter; JPEG as it is; everything else is decoded to plain
// colours by libtiff, which knows every kind of sample, and packed here.
import { closeSync, openSync, readSync, rmSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { inflateSync } from "node:zlib";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { type Sandbox, scratchFolder } from "../../../runtime/sandbox.ts";
import { type HeldDocument, holdDocument, memoryFiles } from "../inspect/held-document.ts";
import type { ByteSource } from "../inspect/pdf-syntax.ts";
import { type MakerLimits, runMaker } from "./maker-program.ts";
import { isOnItsSide, placement } from "./orientation.ts";
import { PackedLines } from "./packed-lines.ts";
import { largestPaper, pictureBox } from "./picture-pdf.ts";
import { type PicturePage, picturesPdf } from "./pictures-pdf.ts";
import { joinedJpeg } from "./tiff-jpeg.ts";
import { first, type TiffPage, tags, tiffPages } from "./tiff-pages.ts";
import type { PdfStream } from "./write-pdf.ts";

type Limits = MakerLimits & { readonly mostPages: number };

const plain = join(scratchFolder, "plain.tiff");

/** Without a resolution of its own a picture is taken for a scan. */
const usualDpi = 300;

/** Measurements have more, and are no pictures to libtiff. */
const mostBits = 16;

/** Decoded and packed: handed on as it is, what is not coded as a fax comes out white. */
const faxArguments = ["-n", "-z", "-x", String(usualDpi), "-y", String(usualDpi), "/proc/self/fd/3"];
/** Packed, in strips of so many rows: seven plain pages are as much as a document may be. */
const colourArguments = ["-c", "zip", "-r", "64", "/proc/self/fd/3", plain];

export async function tiffPdf(
  document: HeldDocument,
  program: string,
  sandbox: Sandbox,
  limits: Limits,
): Promise<Iterable<Uint8Array> | HeldDocument | Refusal> {
  const all = tiffPages(document, limits.mostPages);
  if (!all?.every((page) => isInside(page, document))) return refuse("document-damaged");
  const pages = all.filter(isPage);
  if (pages.length === 0) return refuse("document-empty");
  if (pages.some((page) => first(page, tags.bits, 1) > mostBits)) return refuse("document-unreadable");
  if (pages.every(isFax)) {
    const made = await runMaker(sandbox, program, faxArguments, document, limits);
    if (!isRefusal(made)) return made;
  }
  if (pages.every((page) => joinedJpeg(page, document) !== undefined))
    return picturesPdf(jpegPages(pages, document));
  try {
    const said = await runMaker(
      sandbox,
      join(dirname(program), "tiff2rgba"),
      colourArguments,
      document,
      limits,
    );
    if (isRefusal(said)) return said;
    said.close();
    return await decodedPdf(all, document, limits);
  } finally {
    rmSync(plain, { force: true });
  }
}

/** Bits of NewSubfileType (TIFF 6.0 §8): small versions for previews, and masks, are no pages. */
const smaller = 1;
const mask = 4;
const isPage = (page: TiffPage): boolean => (first(page, tags.subfile, 0) & (smaller | mask)) === 0;

/** A part that lies outside would come out white. */
function isInside(page: TiffPage, document: ByteSource): boolean {
  const offsets = page.numbers(tags.stripOffsets);
  const lengths = page.numbers(tags.stripBytes);
  return offsets.every((offset, i) => offset + (lengths[i] ?? 0) <= document.length);
}

/** One bit a pixel, in white and black. */
const isFax = (page: TiffPage): boolean =>
  first(page, tags.bits, 1) === 1 &&
  first(page, tags.samples, 1) === 1 &&
  first(page, tags.photometric, 0) <= 1;

function* jpegPages(pages: Iterable<TiffPage>, document: ByteSource): Generator<PicturePage> {
  for (const page of pages) {
    const jpeg = joinedJpeg(page, document);
    if (jpeg) yield placed(page, pictureOf(page, isGray(page), { about: "/Filter/DCTDecode", bytes: jpeg }));
  }
}

/** PDF of decoded pages: JPEG as it is, all others as libtiff decoded them. */
async function decodedPdf(
  pages: readonly TiffPage[],
  document: ByteSource,
  limits: Limits,
): Promise<HeldDocument | Refusal> {
  const file = openSync(plain, "r");
  const colours: ByteSource = {
    length: statSync(plain).size,
    slice(start, end) {
      const bytes = new Uint8Array(Math.max(0, end - start));
      return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, start));
    },
  };
  try {
    const decoded = tiffPages(colours, limits.mostPages) ?? [];
    if (decoded.length !== pages.length) return refuse("document-damaged");
    return await holdDocument(picturesPdf(decodedPages(pages, decoded, document, colours)), {
      mostBytes: limits.mostBytes,
      directory: memoryFiles,
    });
  } finally {
    closeSync(file);
  }
}

function* decodedPages(
  pages: readonly TiffPage[],
  decoded: readonly TiffPage[],
  document: ByteSource,
  colours: ByteSource,
): Generator<PicturePage> {
  for (const [i, page] of pages.entries()) {
    const plainPage = decoded[i];
    if (!plainPage || !isPage(page)) continue;
    const isKept = joinedJpeg(page, document) !== undefined;
    if (isKept) yield* jpegPages([page], document);
    else yield placed(page, pictureOf(page, isGray(page), packedOf(page, plainPage, colours)), leftToTurn);
  }
}

const isGray = (page: TiffPage): boolean => first(page, tags.photometric, 0) <= 1;

const pictureOf = (page: TiffPage, gray: boolean, { about, bytes }: PdfStream): PdfStream => {
  const width = first(page, tags.width, 0);
  const height = first(page, tags.height, 0);
  const space = gray ? "DeviceGray" : "DeviceRGB";
  return {
    about: `/Type/XObject/Subtype/Image/Width ${width}/Height ${height}/ColorSpace/${space}/BitsPerComponent 8${about}`,
    bytes,
  };
};

/** The turn that is left to do, by a page's orientation: tiff2rgba mirrors what lies mirrored, and turns nothing. */
const leftToTurn: Readonly<Record<number, number>> = { 5: 5, 6: 7, 7: 5, 8: 7 };

function placed(page: TiffPage, picture: PdfStream, left?: Readonly<Record<number, number>>): PicturePage {
  const orientation = first(page, tags.orientation, 1);
  const across = (first(page, tags.width, 1) * 72) / dpiOf(page, tags.resolutionAcross, tags.resolutionDown);
  const down = (first(page, tags.height, 1) * 72) / dpiOf(page, tags.resolutionDown, tags.resolutionAcross);
  const [width, height] = isOnItsSide(orientation) ? [down, across] : [across, down];
  const turn = left ? (left[orientation] ?? 1) : orientation;
  // A camera's 72 dots an inch are a screen's: pictures of two metres are not meant.
  if (Math.max(width, height) > largestPaper) {
    const { sheet, box } = pictureBox(width, height);
    return { picture, width: sheet[0], height: sheet[1], matrix: placement(turn, box) };
  }
  return { picture, width, height, matrix: placement(turn, { left: 0, bottom: 0, width, height }) };
}

/** ResolutionUnit: inches where it is not said. Without a unit the numbers are a pixel's shape only. */
const perInch: Readonly<Record<number, number>> = { 2: 1, 3: 2.54 };

function dpiOf(page: TiffPage, tag: number, other: number): number {
  const dots =
    (page.numbers(tag)[0] || page.numbers(other)[0] || 0) *
    (perInch[first(page, tags.resolutionUnit, 2)] ?? 0);
  return dots >= 1 && Number.isFinite(dots) ? dots : usualDpi;
}

/** ExtraSamples: colours that were multiplied with their coverage, and others; a mask beside the picture is neither. */
const multiplied = 1;
const separate = 2;

/** The picture on white paper, in one or three colours. */
function packedOf(page: TiffPage, decoded: TiffPage, colours: ByteSource): PdfStream {
  const gray = isGray(page);
  const width = first(decoded, tags.width, 0);
  const height = first(decoded, tags.height, 0);
  const extra = page.numbers(tags.extraSamples)[0] ?? 0;
  const isSeenThrough = extra === multiplied || extra === separate;
  // libtiff multiplies colours, and leaves greys as they are.
  const isToMultiply = gray && extra === separate;
  const lengths = decoded.numbers(tags.stripBytes);
  const lines = new PackedLines(width * (gray ? 1 : 3));
  const line = new Uint8Array(width * (gray ? 1 : 3));
  let rows = 0;
  for (const [i, offset] of decoded.numbers(tags.stripOffsets).entries()) {
    const rgba = inflateSync(colours.slice(offset, offset + (lengths[i] ?? 0)));
    for (let at = 0; at + width * 4 <= rgba.length && rows < height; rows++) {
      for (let to = 0; to < line.length; at += 4) {
        const alpha = isSeenThrough ? (rgba[at + 3] as number) : 255;
        for (let sample = 0; sample < (gray ? 1 : 3); sample++) {
          const value = rgba[at + sample] as number;
          line[to++] = Math.min(
            255,
            (isToMultiply ? Math.round((value * alpha) / 255) : value) + 255 - alpha,
          );
        }
      }
      lines.add(line);
    }
  }
  return { about: "/Filter/FlateDecode", bytes: lines.end() };
}
