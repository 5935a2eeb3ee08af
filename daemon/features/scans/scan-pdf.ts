// Makes one PDF of scanned pages while they arrive. Two of them are in memory at most.
import { jpegPicture } from "../../printing/documents/convert/jpeg-pdf.ts";
import { placement } from "../../printing/documents/convert/orientation.ts";
import { type PicturePage, picturesPdf } from "../../printing/documents/convert/pictures-pdf.ts";
import { ScanCutOff } from "./scan-cut-off.ts";

/** Points in an inch. */
const inch = 72;
/** Resolution of a picture that does not say its own. */
const usualDpi = 300;

/** Dots per inch that a JPEG's JFIF header gives (JFIF 1.02). */
function dpiOf(jpeg: Uint8Array): number {
  const head = Buffer.from(jpeg.buffer, jpeg.byteOffset, Math.min(jpeg.length, 20));
  const density = head.toString("latin1", 6, 10) === "JFIF" ? head.readUInt16BE(14) : 0;
  const unit = head[13];
  return density < 50 ? usualDpi : unit === 2 ? density * 2.54 : density;
}

/** Markers of ITU T.81, table B.1. Inside a scan's data, 0xff is followed by none of them. */
const startOfScan = Buffer.from([0xff, 0xda]);
const endOfImage = Buffer.from([0xff, 0xd9]);
const numberOfLines = Buffer.from([0xff, 0xdc, 0, 4]);

/** A feeder may learn a sheet's length only at its end, and give it there (T.81 §B.2.5). PDF readers need it in the frame header. */
function moveHeightToHeader(jpeg: Buffer): void {
  const linesAt = jpeg.indexOf(numberOfLines, jpeg.lastIndexOf(startOfScan));
  if (linesAt < 0) return;
  for (let at = 2; at + 10 < linesAt; at += 2 + jpeg.readUInt16BE(at + 2)) {
    const marker = jpeg[at + 1] ?? 0;
    if (marker >= 0xc0 && marker <= 0xc2)
      return void jpeg.writeUInt16BE(jpeg.readUInt16BE(linesAt + numberOfLines.length), at + 5);
  }
}

function pageOf(bytes: Uint8Array): PicturePage {
  const jpeg = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  if (jpeg.lastIndexOf(endOfImage) <= jpeg.lastIndexOf(startOfScan))
    throw new Error("a scanned page has no end");
  moveHeightToHeader(jpeg);
  const picture = jpegPicture(jpeg);
  if (!picture) throw new Error("a scanned page is no JPEG");
  const { width, height, stream, orientation = 1 } = picture;
  const scale = inch / dpiOf(jpeg);
  const wide = width * scale;
  const high = height * scale;
  const about = `/Type/XObject/Subtype/Image/Width ${width}/Height ${height}/BitsPerComponent 8${stream.about}`;
  return {
    picture: { about, bytes: stream.bytes },
    width: wide,
    height: high,
    ...(orientation === 1
      ? {}
      : { matrix: placement(orientation, { left: 0, bottom: 0, width: wide, height: high }) }),
  };
}

export interface ScanPdfOptions {
  /** Called for each page. */
  readonly counted: () => void;
  /** Called where the pages break off. */
  readonly broken: (error: unknown) => void;
  /** Says whether a document of `totalBytes` can be kept, of which `moreBytes` are still to be written. */
  readonly hasRoom: (totalBytes: number, moreBytes: number) => Promise<boolean>;
}

/** More than the PDF needs for a page beside its picture. */
const pageOverheadBytes = 1024;

/** Writes the PDF. Where the pages break off, or there is no room for the next one, those that came are a whole PDF. */
export async function* scanPdf(
  pages: AsyncIterable<Uint8Array>,
  options: ScanPdfOptions,
): AsyncGenerator<Uint8Array> {
  const iterator = pages[Symbol.asyncIterator]();
  try {
    yield* writePages(iterator, options);
  } finally {
    // Cancels the job of a scanner that has pages left.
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
  const fetch = async (): Promise<PicturePage | "end"> => {
    try {
      const next = await pages.next();
      if (next.done) return "end";
      const page = pageOf(next.value);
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
  let next: PicturePage | "end" | undefined = await fetch();
  if (next === "end") return;
  const given = function* (): Generator<PicturePage> {
    while (next !== undefined && next !== "end") {
      const page: PicturePage = next;
      next = undefined;
      yield page;
    }
  };
  // The PDF writer asks for the next page only after the pieces of the one before: until then that page has come.
  for (const piece of picturesPdf(given())) {
    yield piece;
    writtenBytes += piece.length;
    next ??= await fetch();
  }
}
