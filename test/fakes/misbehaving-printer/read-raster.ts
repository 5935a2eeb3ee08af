// Reads PWG raster (PWG 5102.4) and Apple raster, which pack their lines alike, into small pictures.
import { type Picture, pictureWidth } from "./marks.ts";

/** What a document shows, and what it asks for by itself. */
export interface Drawn {
  readonly pictures: readonly Picture[];
  readonly isTwoSided?: boolean;
  readonly copies?: number;
}

interface Header {
  readonly width: number;
  readonly height: number;
  readonly bitsPerPixel: number;
  /** Whether a set bit is ink, instead of light. */
  readonly isInk: boolean;
  readonly isTwoSided: boolean;
}

const readPwgHeader = (header: Buffer): Header => ({
  width: header.readUInt32BE(372),
  height: header.readUInt32BE(376),
  bitsPerPixel: header.readUInt32BE(388),
  isInk: header.readUInt32BE(400) === 3,
  isTwoSided: header.readUInt32BE(272) !== 0,
});

const readAppleHeader = (header: Buffer): Header => ({
  width: header.readUInt32BE(12),
  height: header.readUInt32BE(16),
  bitsPerPixel: header.readUInt8(0),
  isInk: false,
  isTwoSided: header.readUInt8(2) > 1,
});

/** Unpacks the line at `start` into `line`, and returns where the next begins. */
function unpackLine(bytes: Buffer, start: number, line: Buffer, { bitsPerPixel, isInk }: Header): number {
  const unit = Math.ceil(bitsPerPixel / 8);
  let at = start;
  for (let filled = 0; filled < line.length;) {
    const code = bytes.readUInt8(at++);
    if (code === 128) {
      line.fill(isInk ? 0 : 255, filled);
      break;
    }
    const length = unit * (code < 128 ? code + 1 : 257 - code);
    const source = bytes.subarray(at, (at += code < 128 ? unit : length));
    if (at > bytes.length) throw new RangeError("the raster ends within a line");
    line.fill(source, filled, (filled += length));
  }
  return at;
}

function readPicture(bytes: Buffer, start: number, header: Header): [Picture, end: number] {
  const { bitsPerPixel, isInk } = header;
  if (![1, 8, 24].includes(bitsPerPixel)) throw new RangeError(`${bitsPerPixel} bits are not announced`);
  const step = Math.max(1, Math.floor(header.width / pictureWidth));
  const [width, height] = [Math.ceil(header.width / step), Math.ceil(header.height / step)];
  const rgb = new Uint8Array(3 * width * height);
  const line = Buffer.alloc(Math.ceil((header.width * bitsPerPixel) / 8));
  const readSample = (x: number, channel: number): number => {
    if (bitsPerPixel === 1) return 255 * ((line[x >> 3]! >> (7 - (x & 7))) & 1);
    return line[bitsPerPixel === 8 ? x : 3 * x + channel]!;
  };
  let at = start;
  for (let y = 0, row = 0; y < header.height;) {
    y += bytes.readUInt8(at) + 1;
    at = unpackLine(bytes, at + 1, line, header);
    for (; row * step < y && row < height; row++)
      for (let index = 0; index < 3 * width; index++)
        rgb[3 * width * row + index] =
          readSample(Math.floor(index / 3) * step, index % 3) ^ (isInk ? 255 : 0);
  }
  return [{ width, height, rgb }, at];
}

/** Throws if the raster is malformed or cut short. */
export function readRaster(bytes: Buffer): Drawn {
  const isPwg = bytes.toString("latin1", 0, 4) === "RaS2";
  const pictures: Picture[] = [];
  let isTwoSided = false;
  for (let at = isPwg ? 4 : 12; at < bytes.length;) {
    const header = (isPwg ? readPwgHeader : readAppleHeader)(bytes.subarray(at));
    const [picture, end] = readPicture(bytes, at + (isPwg ? 1796 : 32), header);
    pictures.push(picture);
    isTwoSided ||= header.isTwoSided;
    at = end;
  }
  return { pictures, isTwoSided };
}
