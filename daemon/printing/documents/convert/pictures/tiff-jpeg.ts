// Joins the JPEG strips of a TIFF page (compression 7, TIFF Technical Note 2) into one JPEG without decoding
// them, so that a colour scan does not grow. Each strip becomes a restart interval (ITU T.81 §B.2.4.4).
import type { ByteSource } from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import { jpegBits, jpegMarkers, listJpegSegments, readJpegPicture } from "./jpeg-header.ts";
import type { Picture } from "./picture-pdf.ts";
import type { TiffPage } from "./tiff-pages.ts";

const oldJpegCompression = 6;
const jpegCompression = 7;
/** Maps TIFF's PhotometricInterpretation to the samples per pixel and Adobe's colour transform code. */
const colorLayouts: Readonly<Record<number, readonly [samples: number, transform: number]>> = {
  1: [1, 0],
  2: [3, 0],
  6: [3, 1],
};

const { baseline, extended, huffman, quantization, restart, scan } = jpegMarkers;

const maxRestartInterval = 65_535;

interface Strip {
  /** The strip's quantisation and Huffman table segments. */
  readonly tables: Buffer;
  readonly frame: Buffer;
  /** The scan's header and its data, up to the end of the image. */
  readonly header: Buffer;
  readonly data: Buffer;
}

/** Returns a page as one JPEG, or undefined if that is impossible and the page must be decoded. */
export function readJpegPage(page: TiffPage, document: ByteSource): Picture | undefined {
  const isOld = page.first("compression", 1) === oldJpegCompression;
  const jpeg = isOld ? cutOldJpeg(page, document) : joinJpegStrips(page, document);
  return jpeg && readJpegPicture(jpeg);
}

/** In the obsolete scheme of TIFF 6.0 §22, which sharp lacks, a JPEG file runs to the end of the only strip. */
function cutOldJpeg(page: TiffPage, document: ByteSource): Uint8Array | undefined {
  const [strip = 0, ...others] = page.numbers("stripOffsets");
  const end = strip + page.first("stripBytes", 0);
  return others.length > 0 ? undefined : document.slice(page.first("oldJpegOffset", strip), end);
}

function joinJpegStrips(page: TiffPage, document: ByteSource): Uint8Array | undefined {
  const [samples, transform] = colorLayouts[page.first("photometric", 0)] ?? [0, 0];
  if (
    page.first("compression", 1) !== jpegCompression ||
    page.first("samples", 1) !== samples ||
    page.first("planes", 1) !== 1
  )
    return undefined;
  const offsets = page.numbers("stripOffsets");
  const lengths = page.numbers("stripBytes");
  if (offsets.length === 0 || offsets.length !== lengths.length) return undefined;

  const strips: Strip[] = [];
  for (const [i, offset] of offsets.entries()) {
    const strip = readStrip(Buffer.from(document.slice(offset, offset + (lengths[i] ?? 0))));
    const [firstStrip = strip] = strips;
    // All strips must have the same tables, because a printer reads them only once.
    if (
      !strip ||
      !firstStrip?.tables.equals(strip.tables) ||
      !firstStrip.header.equals(strip.header) ||
      !isSameFrame(firstStrip.frame, strip.frame)
    )
      return undefined;
    strips.push(strip);
  }
  const [firstStrip] = strips;
  if (!firstStrip) return undefined;

  const width = page.first("width", 0);
  const height = page.first("height", 0);
  const rows = Math.min(height, page.first("rowsPerStrip", height));
  const interval = restartIntervalOf(firstStrip.frame, width, rows);
  if (strips.length !== Math.ceil(height / rows) || firstStrip.frame.readUInt16BE(7) !== width)
    return undefined;
  if (strips.length > 1 && (interval === undefined || interval > maxRestartInterval)) return undefined;
  const frame = Buffer.from(firstStrip.frame);
  frame.writeUInt16BE(height, 5);
  return Buffer.concat([
    Buffer.from([0xff, 0xd8]),
    Buffer.from([0xff, 0xee, 0, 14, ...Buffer.from("Adobe"), 0, 100, 0, 0, 0, 0, transform]),
    extractTables(Buffer.from(page.bytes("jpegTables"))),
    firstStrip.tables,
    frame,
    strips.length > 1
      ? Buffer.from([0xff, restart, 0, 4, (interval ?? 0) >> 8, (interval ?? 0) & 255])
      : Buffer.alloc(0),
    firstStrip.header,
    ...strips.flatMap(({ data }, i) =>
      i === 0 ? [data] : [Buffer.from([0xff, 0xd0 + ((i - 1) % 8)]), data],
    ),
    Buffer.from([0xff, 0xd9]),
  ]);
}

/** Compares two frame headers except for the height, because the last strip has fewer rows. */
const isSameFrame = (frame: Buffer, other: Buffer): boolean =>
  frame.subarray(0, 5).equals(other.subarray(0, 5)) && frame.subarray(7).equals(other.subarray(7));

/** The number of minimum coded units (MCUs) in a strip; undefined if a strip ends in the middle of one. */
function restartIntervalOf(frame: Buffer, width: number, rows: number): number | undefined {
  const factors = Array.from({ length: frame[9] ?? 0 }, (_, i) => frame[11 + i * 3] ?? 0x11);
  // A single component is coded block by block, whatever its factors say (T.81 §A.2.2).
  const [across, down] =
    factors.length === 1
      ? [8, 8]
      : [
          Math.max(...factors.map((each) => each >> 4)) * 8,
          Math.max(...factors.map((each) => each & 15)) * 8,
        ];
  return rows % down === 0 ? Math.ceil(width / across) * (rows / down) : undefined;
}

const extractTables = (jpeg: Buffer): Buffer =>
  Buffer.concat(
    [...listJpegSegments(jpeg)]
      .filter(({ marker }) => marker === quantization || marker === huffman)
      .map(({ segment }) => segment),
  );

function readStrip(jpeg: Buffer): Strip | undefined {
  let frame: Buffer | undefined;
  for (const { marker, segment, end } of listJpegSegments(jpeg)) {
    if (marker === baseline || marker === extended) frame = segment;
    else if (marker === restart && (segment[4] || segment[5]))
      return undefined; // the strip has its own restart intervals
    else if (marker === scan) {
      const last = endOfScan(jpeg, end);
      const isWhole =
        frame !== undefined && frame.length >= 11 && frame[4] === jpegBits && segment[4] === frame[9];
      return isWhole && frame && last !== undefined
        ? { tables: extractTables(jpeg), frame, header: segment, data: jpeg.subarray(end, last) }
        : undefined;
    }
  }
  return undefined;
}

/** Finds the end of a scan's data; undefined if another scan follows. */
function endOfScan(jpeg: Buffer, from: number): number | undefined {
  for (let at = jpeg.indexOf(0xff, from); at >= 0 && at + 1 < jpeg.length; at = jpeg.indexOf(0xff, at + 1)) {
    const marker = jpeg[at + 1] ?? 0;
    if (marker !== 0 && marker !== 0xff) return marker === 0xd9 ? at : undefined;
  }
  return jpeg.length; // some programs omit the end-of-image marker
}
