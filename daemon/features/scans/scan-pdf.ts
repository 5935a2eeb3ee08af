// Streams scanned pages into one PDF as they arrive, holding at most two pages in memory.

import { readJpegPicture } from "#printing/documents/convert/pictures/jpeg-header.ts";
import { placePicture, turnUpright } from "#printing/documents/convert/pictures/picture-pdf.ts";
import { type PicturePage, streamPicturesPdf } from "#printing/documents/convert/pictures/pictures-pdf.ts";
import { ScanCutOff } from "./incomplete-scans.ts";

/** Points in an inch. */
const pointsPerInch = 72;
/** The resolution assumed for an image that does not state its own. */
const defaultDpi = 300;

/** Dots per inch that a JPEG's JFIF header gives (JFIF 1.02). */
function dpiOf(jpeg: Uint8Array): number {
  const head = Buffer.from(jpeg.buffer, jpeg.byteOffset, Math.min(jpeg.length, 20));
  const density = head.toString("latin1", 6, 10) === "JFIF" ? head.readUInt16BE(14) : 0;
  const unit = head[13];
  return density < 50 ? defaultDpi : unit === 2 ? density * 2.54 : density;
}

/** JPEG markers (ITU T.81, table B.1). These byte pairs never occur inside compressed image data. */
const startOfScan = Buffer.from([0xff, 0xda]);
const endOfImage = Buffer.from([0xff, 0xd9]);
const numberOfLines = Buffer.from([0xff, 0xdc, 0, 4]);

/**
 * Copies a JPEG's height into its frame header, where PDF readers need it. A scanner with a document feeder
 * sometimes states the height only after the image data, once it has reached the end of the sheet (T.81
 * §B.2.5).
 */
function moveHeightToHeader(jpeg: Buffer): void {
  const linesAt = jpeg.indexOf(numberOfLines, jpeg.lastIndexOf(startOfScan));
  if (linesAt < 0) return;
  for (let at = 2; at + 10 < linesAt; at += 2 + jpeg.readUInt16BE(at + 2)) {
    const marker = jpeg[at + 1] ?? 0;
    if (marker >= 0xc0 && marker <= 0xc2)
      return void jpeg.writeUInt16BE(jpeg.readUInt16BE(linesAt + numberOfLines.length), at + 5);
  }
}

/** Makes a page of a JPEG, at the size that it was scanned from. Throws if it is incomplete. */
export function toPicturePage(bytes: Uint8Array): PicturePage {
  const jpeg = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  if (jpeg.lastIndexOf(endOfImage) <= jpeg.lastIndexOf(startOfScan))
    throw new Error("a scanned page has no end");
  moveHeightToHeader(jpeg);
  const picture = readJpegPicture(jpeg);
  if (!picture) throw new Error("a scanned page is no JPEG");
  const { width, height } = turnUpright(picture);
  const scale = pointsPerInch / dpiOf(jpeg);
  return placePicture(picture, { width: width * scale, height: height * scale });
}

export interface ScanPdfOptions {
  /** Called for each page. */
  readonly counted: () => void;
  /** Called if the page stream fails. */
  readonly broken: (error: unknown) => void;
  /** Says whether there is room for a document of `totalBytes`, of which `moreBytes` are not written yet. */
  readonly hasRoom: (totalBytes: number, moreBytes: number) => Promise<boolean>;
}

/** An upper bound on a page's PDF overhead, apart from its image. */
const pageOverheadBytes = 1024;

/** Streams the PDF. If the scan fails or space runs out, the pages received so far still form a valid PDF. */
export async function* streamScanPdf(
  pages: AsyncIterable<Uint8Array>,
  options: ScanPdfOptions,
): AsyncGenerator<Uint8Array> {
  const iterator = pages[Symbol.asyncIterator]();
  try {
    yield* writePages(iterator, options);
  } finally {
    // Closing the page iterator cancels the scanner's job if it still has pages.
    await iterator.return?.();
  }
}

async function* writePages(
  pages: AsyncIterator<Uint8Array>,
  { counted, broken, hasRoom }: ScanPdfOptions,
): AsyncGenerator<Uint8Array> {
  let pictureBytes = 0;
  let overheadBytes = pageOverheadBytes;
  let writtenBytes = 0;
  const fetchPage = async (): Promise<PicturePage | "end"> => {
    try {
      const next = await pages.next();
      if (next.done) return "end";
      const page = toPicturePage(next.value);
      pictureBytes += next.value.length;
      overheadBytes += pageOverheadBytes;
      const totalBytes = pictureBytes + overheadBytes;
      if (!(await hasRoom(totalBytes, totalBytes - writtenBytes)))
        throw new ScanCutOff("limit", "there is no room for another page");
      counted();
      return page;
    } catch (error) {
      broken(error);
      return "end";
    }
  };
  const fetchPages = async function* (): AsyncGenerator<PicturePage> {
    for (let page = await fetchPage(); page !== "end"; page = await fetchPage()) yield page;
  };
  for await (const piece of streamPicturesPdf(fetchPages())) {
    yield piece;
    writtenBytes += piece.length;
  }
}
