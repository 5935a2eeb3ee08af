// Joins the JPEG strips of a TIFF page (compression 7, TIFF Technical Note 2) to one JPEG without decoding them: each strip becomes a
// restart interval (ITU T.81 §B.2.4.4). A colour scan stays as small as it came.
import type { ByteSource } from "../inspect/pdf-syntax.ts";
import { first, type TiffPage, tags } from "./tiff-pages.ts";

const jpegCompression = 7;
/** PhotometricInterpretation → samples of a pixel, and Adobe's number for how colours were transformed. */
const kinds: Readonly<Record<number, readonly [samples: number, transform: number]>> = {
  1: [1, 0],
  2: [3, 0],
  6: [3, 1],
};

const tables = 0xdb;
const huffman = 0xc4;
const restart = 0xdd;
const scan = 0xda;
/** Sequential frames with Huffman coding, of which a strip has one scan. */
const baseline = 0xc0;
const extended = 0xc1;

const mostInterval = 65_535;

/** Bits of a sample; hardly any reader knows JPEG of 12. */
const usualBits = 8;

interface Strip {
  /** Segments with tables. */
  readonly tables: Buffer;
  readonly frame: Buffer;
  /** The scan's header and its data, up to the end of the image. */
  readonly header: Buffer;
  readonly data: Buffer;
}

/** Joins the strips of a page to one JPEG; undefined: the page has to be decoded. */
export function joinedJpeg(page: TiffPage, document: ByteSource): Uint8Array | undefined {
  const [samples, transform] = kinds[first(page, tags.photometric, 0)] ?? [0, 0];
  if (
    first(page, tags.compression, 1) !== jpegCompression ||
    first(page, tags.samples, 1) !== samples ||
    first(page, tags.planes, 1) !== 1
  )
    return undefined;
  const offsets = page.numbers(tags.stripOffsets);
  const lengths = page.numbers(tags.stripBytes);
  if (offsets.length === 0 || offsets.length !== lengths.length) return undefined;

  const strips: Strip[] = [];
  for (const [i, offset] of offsets.entries()) {
    const strip = readStrip(Buffer.from(document.slice(offset, offset + (lengths[i] ?? 0))));
    const [top = strip] = strips;
    // A printer reads the tables once, before the first strip.
    if (
      !strip ||
      !top?.tables.equals(strip.tables) ||
      !top.header.equals(strip.header) ||
      !isLike(top.frame, strip.frame)
    )
      return undefined;
    strips.push(strip);
  }
  const [top] = strips;
  if (!top) return undefined;

  const width = first(page, tags.width, 0);
  const height = first(page, tags.height, 0);
  const rows = Math.min(height, first(page, tags.rowsPerStrip, height));
  const interval = intervalOf(top.frame, width, rows);
  if (strips.length !== Math.ceil(height / rows) || top.frame.readUInt16BE(7) !== width) return undefined;
  if (strips.length > 1 && (interval === undefined || interval > mostInterval)) return undefined;
  const frame = Buffer.from(top.frame);
  frame.writeUInt16BE(height, 5);
  return Buffer.concat([
    Buffer.from([0xff, 0xd8]),
    Buffer.from([0xff, 0xee, 0, 14, ...Buffer.from("Adobe"), 0, 100, 0, 0, 0, 0, transform]),
    tablesIn(Buffer.from(page.bytes(tags.jpegTables))),
    top.tables,
    frame,
    strips.length > 1
      ? Buffer.from([0xff, restart, 0, 4, (interval ?? 0) >> 8, (interval ?? 0) & 255])
      : Buffer.alloc(0),
    top.header,
    ...strips.flatMap(({ data }, i) =>
      i === 0 ? [data] : [Buffer.from([0xff, 0xd0 + ((i - 1) % 8)]), data],
    ),
    Buffer.from([0xff, 0xd9]),
  ]);
}

/** But for the height: the last strip has fewer rows. */
const isLike = (one: Buffer, other: Buffer): boolean =>
  one.subarray(0, 5).equals(other.subarray(0, 5)) && one.subarray(7).equals(other.subarray(7));

/** Units of coding in a strip; undefined where a strip ends amid one. */
function intervalOf(frame: Buffer, width: number, rows: number): number | undefined {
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

function* segmentsOf(
  jpeg: Buffer,
): Generator<{ readonly marker: number; readonly segment: Buffer; readonly end: number }> {
  if (jpeg.length < 4 || jpeg.readUInt16BE(0) !== 0xffd8) return;
  for (let at = 2; at + 4 <= jpeg.length && jpeg[at] === 0xff; ) {
    const marker = jpeg[at + 1] ?? 0;
    if (marker === 0xff) {
      at += 1; // filling
      continue;
    }
    if (marker === 0xd9) return;
    const end = at + 2 + jpeg.readUInt16BE(at + 2);
    yield { marker, segment: jpeg.subarray(at, end), end };
    at = end;
  }
}

const tablesIn = (jpeg: Buffer): Buffer =>
  Buffer.concat(
    [...segmentsOf(jpeg)]
      .filter(({ marker }) => marker === tables || marker === huffman)
      .map(({ segment }) => segment),
  );

function readStrip(jpeg: Buffer): Strip | undefined {
  const found: Buffer[] = [];
  let frame: Buffer | undefined;
  for (const { marker, segment, end } of segmentsOf(jpeg)) {
    if (marker === tables || marker === huffman) found.push(segment);
    else if (marker === baseline || marker === extended) frame = segment;
    else if (marker === restart && segment.readUInt16BE(4) !== 0)
      return undefined; // it has intervals of its own
    else if (marker === scan) {
      const last = endOfScan(jpeg, end);
      const isWhole =
        frame !== undefined && frame.length >= 11 && frame[4] === usualBits && segment[4] === frame[9];
      return isWhole && frame && last !== undefined
        ? { tables: Buffer.concat(found), frame, header: segment, data: jpeg.subarray(end, last) }
        : undefined;
    }
  }
  return undefined;
}

/** Undefined where more than one scan follows. */
function endOfScan(jpeg: Buffer, from: number): number | undefined {
  for (let at = jpeg.indexOf(0xff, from); at >= 0 && at + 1 < jpeg.length; at = jpeg.indexOf(0xff, at + 1)) {
    const marker = jpeg[at + 1] ?? 0;
    if (marker !== 0 && marker !== 0xff) return marker === 0xd9 ? at : undefined;
  }
  return jpeg.length; // some programs write no end
}
