// Decodes PNG (ISO/IEC 15948) to RGB, blending transparency onto white. The file is unpacked line by line,
// and a large picture is halved on the way.
import { pipeline } from "node:stream/promises";
import { createInflate } from "node:zlib";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { ByteSource } from "#printing/documents/inspect/pdf/pdf-syntax.ts";

export interface Pixels {
  readonly width: number;
  readonly height: number;
  /** Three bytes a pixel. */
  readonly rgb: Uint8Array;
}

/** A4 at 600 dpi is 35 million pixels. */
export const maxPagePixels = 40_000_000;
/** A larger picture gets half its width and height, which still fills A4 at 235 dpi. */
const maxWholePixels = 20_000_000;
const pieceBytes = 64 * 1024;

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
export async function readPng(file: ByteSource, maxPixels = maxPagePixels): Promise<Pixels | Refusal> {
  const { IHDR: head = Buffer.alloc(13), PLTE: palette, tRNS: alphas } = readDescription(file);
  const width = head.readUInt32BE(0);
  const height = head.readUInt32BE(4);
  const bits = head[8] ?? 0;
  const type = head[9] ?? 0;
  const samples = samplesByColorType[type];
  if (samples === undefined || ![1, 2, 4, 8, 16].includes(bits) || width * height === 0)
    return refuse("document-damaged");
  if (width * height > maxPixels) return refuse("document-too-large", { megapixels: maxPixels / 1e6 });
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
  const canvas = (width * height > maxWholePixels ? createHalfCanvas : createCanvas)(width, height);
  const isWhole = await inflateInto(decodeLines(header, head[12] === 1, canvas), file);
  return isWhole ? canvas.finish() : refuse("document-damaged");
}

function* listChunks(file: ByteSource): Generator<{ type: string; start: number; end: number }> {
  for (let at = 8; at + 12 <= file.length;) {
    const head = Buffer.from(file.slice(at, at + 8));
    const end = Math.min(file.length, at + 8 + head.readUInt32BE(0));
    yield { type: head.toString("latin1", 4), start: at + 8, end };
    at = end + 4;
  }
}

function readDescription(file: ByteSource): { IHDR?: Buffer; PLTE?: Buffer; tRNS?: Buffer } {
  const chunks: ReturnType<typeof readDescription> = {};
  for (const { type, start, end } of listChunks(file))
    if ((type === "IHDR" && end - start === 13) || type === "PLTE" || type === "tRNS")
      chunks[type] = Buffer.from(file.slice(start, end));
  return chunks;
}

function* readPackedData(file: ByteSource): Generator<Uint8Array> {
  for (const { type, start, end } of listChunks(file))
    for (let at = start; type === "IDAT" && at < end; at += pieceBytes)
      yield file.slice(at, Math.min(end, at + pieceBytes));
}

/** Fills one line after the other with the unpacked data. Says whether there was enough for all. */
async function inflateInto(lines: Iterator<Uint8Array, undefined>, file: ByteSource): Promise<boolean> {
  let line = lines.next().value;
  let filled = 0;
  const inflate = createInflate({ chunkSize: pieceBytes });
  // An error of the pipeline also ends the loop below.
  pipeline(readPackedData(file), inflate).catch(() => undefined);
  try {
    for await (const piece of inflate as AsyncIterable<Buffer>) {
      if (!line) break; // viewers ignore what follows the last line
      for (let at = 0; line && at < piece.length;) {
        const copied = piece.copy(line, filled, at);
        at += copied;
        filled = (filled + copied) % line.length;
        if (filled === 0) line = lines.next().value;
      }
    }
  } catch (error) {
    if (error instanceof Error && "code" in error) return false; // a zlib error
    throw error;
  }
  return line === undefined;
}

interface Canvas {
  paint(x: number, y: number, r: number, g: number, b: number): void;
  finish(): Pixels;
}

function createCanvas(width: number, height: number): Canvas {
  const rgb = new Uint8Array(width * height * 3);
  return {
    paint(x, y, r, g, b) {
      const to = (y * width + x) * 3;
      rgb[to] = r;
      rgb[to + 1] = g;
      rgb[to + 2] = b;
    },
    finish: () => ({ width, height, rgb }),
  };
}

/** Averages each square of four pixels. It adds up their ink, so that what lies beyond an odd edge is white. */
function createHalfCanvas(fullWidth: number, fullHeight: number): Canvas {
  const width = Math.ceil(fullWidth / 2);
  const height = Math.ceil(fullHeight / 2);
  const ink = new Uint16Array(width * height * 3);
  return {
    paint(x, y, r, g, b) {
      const to = ((y >> 1) * width + (x >> 1)) * 3;
      ink[to] = (ink[to] as number) + 255 - r;
      ink[to + 1] = (ink[to + 1] as number) + 255 - g;
      ink[to + 2] = (ink[to + 2] as number) + 255 - b;
    },
    finish() {
      // Each byte overwrites a sum that has been read already.
      const rgb = new Uint8Array(ink.buffer, 0, ink.length);
      for (let i = 0; i < ink.length; i++) rgb[i] = 255 - (((ink[i] as number) + 2) >> 2);
      return { width, height, rgb };
    },
  };
}

function blendPalette(
  palette: Uint8Array = new Uint8Array(0),
  alphas: Uint8Array = new Uint8Array(0),
): Uint8Array {
  return palette.map((value, i) => blend(value, alphas[Math.floor(i / 3)] ?? 255));
}

const blend = (value: number, alpha: number): number => 255 - Math.round(((255 - value) * alpha) / 255);

/** Yields a buffer for each line with its filter byte, and paints the line once the caller has filled it. */
function* decodeLines(
  header: Header,
  interlaced: boolean,
  { paint }: Canvas,
): Generator<Uint8Array, undefined> {
  const { width, height, bits, samples } = header;
  const bytesPerPixel = Math.max(1, (bits * samples) >> 3);
  for (const [left, top, stepX, stepY] of interlaced ? passes : wholePicture) {
    const columns = Math.ceil((width - left) / stepX);
    if (columns <= 0) continue;
    const above = new Uint8Array(Math.ceil((columns * bits * samples) / 8));
    const filtered = new Uint8Array(1 + above.length);
    const line = filtered.subarray(1);
    for (let y = top; y < height; y += stepY) {
      yield filtered;
      unfilter(filtered[0] ?? 0, line, above, bytesPerPixel);
      decodeLine(line, header, (column, r, g, b) => paint(left + column * stepX, y, r, g, b), columns);
      above.set(line);
    }
  }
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
