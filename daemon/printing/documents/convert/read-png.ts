// Decodes PNG (ISO/IEC 15948) to RGB, blending transparency onto white.
import { inflateSync } from "node:zlib";
import { type Refusal, refuse } from "../../../domain/refusal.ts";

export interface Pixels {
  readonly width: number;
  readonly height: number;
  /** Three bytes a pixel. */
  readonly rgb: Uint8Array;
}

/** A4 at 600 dpi is 35 million pixels, which as 16-bit RGBA takes 280 MB while decoding. */
export const maxPagePixels = 40_000_000;

/** The Adam7 interlace passes, each as start x, start y, step x and step y (§8.2). */
const passes = [
  [0, 0, 8, 8],
  [4, 0, 8, 8],
  [0, 4, 4, 8],
  [2, 0, 4, 4],
  [0, 2, 2, 4],
  [1, 0, 2, 2],
  [0, 1, 1, 2],
] as const;
const wholePicture = [[0, 0, 1, 1]] as const;

/** Colour type → samples a pixel (§11.2.2). */
const samplesByColorType: Readonly<Record<number, number>> = { 0: 1, 2: 3, 3: 1, 4: 2, 6: 4 };

interface Header {
  readonly width: number;
  readonly height: number;
  readonly bits: number;
  readonly type: number;
  readonly samples: number;
  /** The RGB value of each palette entry, blended onto white. */
  readonly palette: Uint8Array;
  /** The samples of the colour that is marked as transparent (§11.3.2.1); empty if there is none. */
  readonly unseen: readonly number[];
}

/** Decodes a PNG to pixels, or refuses one that is damaged or too large. */
export function readPng(bytes: Uint8Array, maxPixels = maxPagePixels): Pixels | Refusal {
  const {
    IHDR: head = Buffer.alloc(13),
    PLTE: palette,
    tRNS: alphas,
    data,
  } = parseChunks(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
  const width = head.readUInt32BE(0);
  const height = head.readUInt32BE(4);
  const bits = head[8] ?? 0;
  const type = head[9] ?? 0;
  const samples = samplesByColorType[type];
  if (samples === undefined || ![1, 2, 4, 8, 16].includes(bits) || width * height === 0)
    return refuse("document-damaged");
  if (width * height > maxPixels) return refuse("document-too-large", { page: 1 });
  const transparentColor =
    alphas && (type === 0 || type === 2) && alphas.length >= samples * 2
      ? Array.from({ length: samples }, (_, i) => alphas.readUInt16BE(i * 2))
      : [];
  const header: Header = {
    width,
    height,
    bits,
    type,
    samples,
    palette: blendPalette(palette, type === 3 ? alphas : undefined),
    unseen: transparentColor,
  };
  // Upper bound of the decompressed size. Each pixel row has a filter byte and padding, and an interlaced
  // picture has up to twice as many rows.
  const maxInflatedBytes = (Math.ceil((width * bits * samples) / 8) + 16) * (height * 2 + 16);
  try {
    return {
      width,
      height,
      rgb: decodePixels(
        inflateSync(Buffer.concat(data), { maxOutputLength: maxInflatedBytes }),
        header,
        head[12] === 1,
      ),
    };
  } catch (error) {
    // a zlib error, or output beyond `maxInflatedBytes`
    if (error instanceof Error && "code" in error) return refuse("document-damaged");
    throw error;
  }
}

function parseChunks(bytes: Buffer): { IHDR?: Buffer; PLTE?: Buffer; tRNS?: Buffer; data: Buffer[] } {
  const chunks: ReturnType<typeof parseChunks> = { data: [] };
  for (let at = 8; at + 12 <= bytes.length; ) {
    const length = bytes.readUInt32BE(at);
    const type = bytes.toString("latin1", at + 4, at + 8);
    const chunk = bytes.subarray(at + 8, at + 8 + length);
    if (type === "IDAT") chunks.data.push(chunk);
    else if ((type === "IHDR" && length === 13) || type === "PLTE" || type === "tRNS") chunks[type] = chunk;
    at += length + 12;
  }
  return chunks;
}

function blendPalette(
  palette: Uint8Array = new Uint8Array(0),
  alphas: Uint8Array = new Uint8Array(0),
): Uint8Array {
  return palette.map((value, i) => blend(value, alphas[Math.floor(i / 3)] ?? 255));
}

const blend = (value: number, alpha: number): number => 255 - Math.round(((255 - value) * alpha) / 255);

function decodePixels(data: Uint8Array, header: Header, interlaced: boolean): Uint8Array {
  const { width, height, bits, samples } = header;
  const rgb = new Uint8Array(width * height * 3).fill(255);
  const bytesPerPixel = Math.max(1, (bits * samples) >> 3);
  let at = 0;
  for (const [left, top, stepX, stepY] of interlaced ? passes : wholePicture) {
    const columns = Math.ceil((width - left) / stepX);
    if (columns <= 0) continue;
    const length = Math.ceil((columns * bits * samples) / 8);
    let above: Uint8Array = new Uint8Array(length);
    for (let y = top; y < height; y += stepY) {
      const line = data.subarray(at + 1, at + 1 + length);
      unfilter(data[at] ?? 0, line, above, bytesPerPixel);
      decodeLine(
        line,
        header,
        (column, r, g, b) => {
          const to = (y * width + left + column * stepX) * 3;
          rgb[to] = r;
          rgb[to + 1] = g;
          rgb[to + 2] = b;
        },
        columns,
      );
      above = line;
      at += length + 1;
    }
  }
  return rgb;
}

/** Reverses the PNG filter of one line, in place (§9.2). */
function unfilter(filter: number, line: Uint8Array, above: Uint8Array, bytesPerPixel: number): void {
  if (filter === 0) return;
  for (let i = 0; i < line.length; i++) {
    const a = i < bytesPerPixel ? 0 : (line[i - bytesPerPixel] as number);
    const b = above[i] ?? 0;
    const c = i < bytesPerPixel ? 0 : (above[i - bytesPerPixel] ?? 0);
    const prediction = filter === 1 ? a : filter === 2 ? b : filter === 3 ? (a + b) >> 1 : paeth(a, b, c);
    line[i] = (line[i] as number) + prediction;
  }
}

function paeth(a: number, b: number, c: number): number {
  const toA = Math.abs(b - c);
  const toB = Math.abs(a - c);
  const toC = Math.abs(a + b - 2 * c);
  if (toA <= toB && toA <= toC) return a;
  return toB <= toC ? b : c;
}

type PixelHandler = (column: number, r: number, g: number, b: number) => void;

function decodeLine(
  line: Uint8Array,
  { bits, type, samples, palette, unseen }: Header,
  setPixel: PixelHandler,
  columns: number,
): void {
  const maxSample = 2 ** Math.min(bits, 8) - 1;
  /** Reads one sample as 0 to `maxSample`. Of a 16-bit sample, only the high byte is used. */
  const sample = (i: number): number => {
    if (bits >= 8) return line[(i * bits) >> 3] ?? 0;
    return ((line[(i * bits) >> 3] ?? 0) >> (8 - bits - ((i * bits) & 7))) & maxSample;
  };
  const fullSample = (i: number): number =>
    bits === 16 ? ((line[i * 2] ?? 0) << 8) | (line[i * 2 + 1] ?? 0) : sample(i);
  for (let column = 0; column < columns; column++) {
    const at = column * samples;
    const first = sample(at);
    if (unseen.length > 0 && unseen.every((value, i) => fullSample(at + i) === value))
      setPixel(column, 255, 255, 255);
    else if (type === 3)
      setPixel(column, palette[first * 3] ?? 0, palette[first * 3 + 1] ?? 0, palette[first * 3 + 2] ?? 0);
    else if (samples < 3) {
      const gray = blend((first * 255) / maxSample, samples === 2 ? sample(at + 1) : 255);
      setPixel(column, gray, gray, gray);
    } else {
      const alpha = samples === 4 ? sample(at + 3) : 255;
      setPixel(column, blend(first, alpha), blend(sample(at + 1), alpha), blend(sample(at + 2), alpha));
    }
  }
}
