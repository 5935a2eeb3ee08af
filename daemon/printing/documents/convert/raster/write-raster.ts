// Writes the headers and the run-length coded lines of PWG raster (PWG 5102.4 §4.3, §4.4) and Apple raster.
import type { Sides } from "#domain/jobs/document.ts";
import type { PaperSize } from "#domain/jobs/paper/paper-size.ts";
import type { RasterFormat, RasterType, Transform } from "#domain/printers/raster.ts";
import { pwgColorSpaces, pwgOffsets } from "#printing/documents/inspect/raster/pwg.ts";
import type { ColorSpace } from "#printing/documents/inspect/raster/raster.ts";
import { urfColorSpaces } from "#printing/documents/inspect/raster/urf.ts";

export interface PageHeader {
  readonly width: number;
  readonly height: number;
  readonly dpi: number;
  /** Size of the paper, in points. */
  readonly size: PaperSize;
  readonly type: RasterType;
  readonly sides: Sides;
  readonly transform: Transform;
  /** Number of pages in the whole file. */
  readonly pages: number;
}

/** Writes the start of a file. */
export function writeFileHeader(format: RasterFormat, pages: number): Uint8Array {
  if (format === "image/pwg-raster") return Buffer.from("RaS2");
  const header = Buffer.alloc(12);
  header.write("UNIRAST");
  header.writeUInt32BE(pages, 8);
  return header;
}

/**
 * Writes a page header. Given an `original` header of the same format, its other fields (such as quality and
 * media type) are kept.
 */
export const writePageHeader = (format: RasterFormat, page: PageHeader, original?: Uint8Array): Uint8Array =>
  format === "image/urf" ? writeUrfHeader(page, original) : writePwgHeader(page, original);

function colorSpaceOf(
  type: RasterType,
  spaces: ReadonlyMap<number, ColorSpace>,
): { number: number; samples: number; bits: number } {
  const [name, bits] = type.split("_");
  const [number, { samples }] = [...spaces].find(([, space]) => space.name === name) as [number, ColorSpace];
  return { number, samples, bits: Number(bits) };
}

function writePwgHeader(
  { width, height, dpi, size, type, sides, transform, pages }: PageHeader,
  original?: Uint8Array,
): Uint8Array {
  const header = original ? Buffer.from(original) : Buffer.alloc(1796);
  const { number, samples, bits } = colorSpaceOf(type, pwgColorSpaces);
  header.fill(0, 0, 64).write("PwgRaster");
  // An ImageBox of zeros means that the inked area is unknown.
  header.fill(0, pwgOffsets.imageBox, pwgOffsets.alternatePrimary);
  const fields: Omit<Record<keyof typeof pwgOffsets, number>, "imageBox"> = {
    duplex: Number(sides !== "one-sided"),
    tumble: Number(sides === "two-sided-short-edge"),
    resolutionX: dpi,
    resolutionY: dpi,
    numCopies: 1,
    pageWidth: Math.round(size[0]),
    pageHeight: Math.round(size[1]),
    width,
    height,
    bitsPerColor: bits,
    bitsPerPixel: bits * samples,
    bytesPerLine: Math.ceil((width * bits * samples) / 8),
    colorOrder: 0,
    colorSpace: number,
    numColors: samples,
    totalPageCount: pages,
    crossFeedTransform: transform[0],
    feedTransform: transform[1],
    alternatePrimary: 0xffffff,
  };
  for (const [field, value] of Object.entries(fields))
    header.writeUInt32BE(value >>> 0, pwgOffsets[field as keyof typeof fields]);
  return header;
}

const urfSides: Readonly<Record<Sides, number>> = {
  "one-sided": 1,
  "two-sided-short-edge": 2,
  "two-sided-long-edge": 3,
};

function writeUrfHeader({ width, height, dpi, type, sides }: PageHeader, original?: Uint8Array): Uint8Array {
  const header = original ? Buffer.from(original) : Buffer.alloc(32);
  const { number, samples, bits } = colorSpaceOf(type, urfColorSpaces);
  header.set([bits * samples, number, urfSides[sides]]);
  header.writeUInt32BE(width, 12);
  header.writeUInt32BE(height, 16);
  header.writeUInt32BE(dpi, 20);
  return header;
}

const maxLineRepeat = 256;
/** The most pixels that one code can stand for. */
export const maxRun = 128;

/** Creates the encoder for a page's lines. Its input is brightness values, with `channels` bytes for each pixel. */
export function createLineEncoder(
  { width, type }: PageHeader,
  channels: 1 | 3,
  write: (encoded: Uint8Array) => void,
): (line: Uint8Array, repeat: number) => void {
  const unitBytes = type.includes("rgb") ? 3 : 1;
  const encoded = new Uint8Array(1 + width * (unitBytes + 1));
  const encode = (units: Uint8Array, repeat: number): void => {
    const length = packLine(units, unitBytes, encoded);
    for (let left = repeat; left > 0; left -= maxLineRepeat) {
      encoded[0] = Math.min(left, maxLineRepeat) - 1;
      write(encoded.subarray(0, length));
    }
  };
  if (channels < unitBytes) {
    const rgb = new Uint8Array(width * 3);
    return (line, repeat) => encode(spreadGray(line, rgb), repeat);
  }
  if (!type.startsWith("black")) return encode;
  const ink = new Uint8Array(type === "black_8" ? width : Math.ceil(width / 8));
  let row = 0;
  return (line, repeat) => {
    if (type === "black_8") {
      for (let x = 0; x < width; x++) ink[x] = 0xff - (line[x] as number);
      encode(ink, repeat);
    } else if (line.every((light) => light === 0 || light === 0xff)) encode(dither(line, row, ink), repeat);
    else for (let i = 0; i < repeat; i++) encode(dither(line, row + i, ink), 1);
    row += repeat;
  };
}

function spreadGray(gray: Uint8Array, rgb: Uint8Array): Uint8Array {
  for (let x = 0; x < gray.length; x++) rgb[3 * x] = rgb[3 * x + 1] = rgb[3 * x + 2] = gray[x] as number;
  return rgb;
}

/** The 4 × 4 Bayer dither matrix, as brightness thresholds. */
const thresholds: readonly number[] = [0, 8, 2, 10, 12, 4, 14, 6, 3, 11, 1, 9, 15, 7, 13, 5].map(
  (level) => level * 16 + 8,
);

function dither(line: Uint8Array, row: number, bits: Uint8Array): Uint8Array {
  bits.fill(0);
  for (let x = 0; x < line.length; x++)
    if ((line[x] as number) < (thresholds[(row & 3) * 4 + (x & 3)] as number))
      bits[x >> 3] = (bits[x >> 3] as number) | (0x80 >> (x & 7));
  return bits;
}

/** Run-length encodes a line into `encoded`, starting at its second byte, and returns the end offset. */
function packLine(line: Uint8Array, unitBytes: number, encoded: Uint8Array): number {
  const { length } = line;
  const words = new DataView(line.buffer, line.byteOffset, length);
  let to = 1;
  for (let start = 0; start < length;) {
    const limit = Math.min(length, start + maxRun * unitBytes);
    let end = findChange(words, start + unitBytes, limit, unitBytes);
    if (unitBytes > 1) end -= (end - start) % unitBytes;
    const isRun = end > start + unitBytes;
    if (!isRun) end = findRun(words, end, limit, unitBytes);
    const count = unitBytes > 1 ? (end - start) / unitBytes : end - start;
    encoded[to++] = isRun || count === 1 ? count - 1 : 257 - count;
    const stop = isRun ? start + unitBytes : end;
    if (stop - start > maxLoopBytes) {
      encoded.set(line.subarray(start, stop), to);
      to += stop - start;
    } else for (let i = start; i < stop; i++) encoded[to++] = line[i] as number;
    start = end;
  }
  return to;
}

/**
 * In a run, each byte equals the one a pixel before it. Returns the first that does not, or else `limit`. Eight are
 * compared at a time, and the leading zero bits of their difference say where the run ends.
 */
function findChange(line: DataView, from: number, limit: number, unitBytes: number): number {
  let at = from;
  for (; at + 8 <= limit; at += 8) {
    const first = line.getInt32(at) ^ line.getInt32(at - unitBytes);
    const second = line.getInt32(at + 4) ^ line.getInt32(at + 4 - unitBytes);
    if ((first | second) !== 0)
      return at + ((Math.clz32(first) + Number(first === 0) * Math.clz32(second)) >> 3);
  }
  while (at < limit && line.getUint8(at) === line.getUint8(at - unitBytes)) at += 1;
  return at;
}

/** Fewer bytes are copied faster by a loop than by a call. */
const maxLoopBytes = 48;

/**
 * Returns a pixel from `from` on at which a longer run begins, or else `limit`. Only every fourth pixel is tried, since
 * the many short runs of a photograph or a text cost more time than they save bytes.
 */
function findRun(line: DataView, from: number, limit: number, unitBytes: number): number {
  const last = Math.min(limit, line.byteLength - unitBytes - 7);
  const repeats = (at: number): boolean => line.getInt32(at, true) === line.getInt32(at + unitBytes, true);
  for (let at = from; at < last; at += 4 * unitBytes)
    if (repeats(at) && (unitBytes === 1 || repeats(at + 4))) return at;
  return limit;
}
