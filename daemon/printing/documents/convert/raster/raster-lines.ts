// Line-by-line processing of a raster page: assembles lines from their runs, converts pixels to grey or RGB,
// and scales.
import type { PixelSink, RasterPage } from "#printing/documents/inspect/raster/raster.ts";

/** Receives a line that occurs `repeat` times in a row. The buffer is reused for the next line. */
export type LineHandler = (line: Uint8Array, repeat: number, isLast: boolean) => void;

/** Assembles the decoded runs of one page into lines. */
export class LineAssembler implements PixelSink {
  readonly #page: RasterPage;
  readonly #handle: LineHandler;
  readonly #line: Uint8Array;
  #units = 0;

  constructor(page: RasterPage, handle: LineHandler) {
    this.#page = page;
    this.#handle = handle;
    this.#line = new Uint8Array(page.unitsPerLine * page.unitBytes);
  }

  run(bytes: Uint8Array, at: number, x: number, count: number): void {
    const { unitBytes } = this.#page;
    const line = this.#line;
    const start = x * unitBytes;
    const end = (x + count) * unitBytes;
    let isUniform = true;
    for (let i = 0; i < unitBytes; i++) {
      line[start + i] = bytes[at + i] as number;
      isUniform &&= bytes[at + i] === bytes[at];
    }
    if (isUniform && count > 8) line.fill(bytes[at] as number, start, end);
    else for (let i = start + unitBytes; i < end; i++) line[i] = line[i - unitBytes] as number;
    this.#units = x + count;
  }

  literal(bytes: Uint8Array, at: number, x: number, count: number): void {
    const { unitBytes } = this.#page;
    this.#line.set(bytes.subarray(at, at + count * unitBytes), x * unitBytes);
    this.#units = x + count;
  }

  endLine(line: number, repeat: number): void {
    const { unitBytes, isInk, height } = this.#page;
    this.#line.fill(isInk ? 0 : 0xff, this.#units * unitBytes);
    this.#units = 0;
    this.#handle(this.#line, repeat, line + repeat >= height);
  }
}

/** Transforms a line. The result is valid only until the next call. */
export type LineFilter = (line: Uint8Array) => Uint8Array;

/** Creates the filter that converts a page's lines to 8-bit brightness values: grey, or RGB for a colour page. */
export function createPixelReader(page: RasterPage, channels: 1 | 3): LineFilter {
  const { width, bits, unitBytes, color, isInk } = page;
  const step = bits >> 3;
  if (bits === 8 && !isInk && unitBytes === channels) return (line) => line;
  const pixels = new Uint8Array(width * channels);
  const invert = isInk ? 0xff : 0;
  if (color === "gray") {
    const mask = (1 << Math.min(bits, 8)) - 1;
    return (line) => {
      for (let x = 0; x < width; x++) {
        const sample =
          bits >= 8
            ? (line[x * step] as number)
            : ((line[(x * bits) >> 3] as number) >> (8 - bits - ((x * bits) & 7))) & mask;
        pixels[x] = ((sample * 0xff) / mask) ^ invert;
      }
      return pixels;
    };
  }
  return (line) => {
    for (let x = 0, from = 0; x < width; x++, from += unitBytes) {
      const light = color === "cmyk" ? 1 - (line[from + 3 * step] as number) / 0xff : 1;
      const red = ((line[from] as number) ^ invert) * light;
      const green = ((line[from + step] as number) ^ invert) * light;
      const blue = ((line[from + 2 * step] as number) ^ invert) * light;
      // The weights of ITU-R BT.601, in 256ths.
      if (channels === 1) pixels[x] = (77 * red + 150 * green + 29 * blue) >> 8;
      else {
        pixels[3 * x] = red;
        pixels[3 * x + 1] = green;
        pixels[3 * x + 2] = blue;
      }
    }
    return pixels;
  };
}

/**
 * The range of source pixels (end exclusive) that make up one scaled pixel. Enlarging repeats pixels;
 * reducing averages them, so that thin lines stay visible.
 */
const spanStart = (index: number, from: number, to: number): number => Math.floor((index * from) / to);
const spanEnd = (index: number, from: number, to: number): number =>
  Math.max(spanStart(index, from, to) + 1, spanStart(index + 1, from, to));

/** Creates the filter that scales lines from one width to another, and mirrors them if asked. */
export function createLineScaler(
  from: number,
  to: number,
  channels: number,
  isMirrored: boolean,
): LineFilter {
  if (from === to && !isMirrored) return (line) => line;
  const pixels = new Uint8Array(to * channels);
  const position = (x: number): number => (isMirrored ? to - 1 - x : x);
  const starts = Uint32Array.from({ length: to }, (_, x) => spanStart(position(x), from, to) * channels);
  const ends = Uint32Array.from({ length: to }, (_, x) => spanEnd(position(x), from, to) * channels);
  if (to >= from)
    return (line) => {
      for (let x = 0, at = 0; x < to; x++)
        for (let i = starts[x] as number; i < (ends[x] as number); i++) pixels[at++] = line[i] as number;
      return pixels;
    };
  return (line) => {
    for (let x = 0, at = 0; x < to; x++) {
      const start = starts[x] as number;
      const end = ends[x] as number;
      for (let channel = 0; channel < channels; channel++) {
        let sum = 0;
        for (let i = start + channel; i < end; i += channels) sum += line[i] as number;
        pixels[at++] = (sum * channels) / (end - start);
      }
    }
    return pixels;
  };
}

type RowHandler = (line: Uint8Array, repeat: number) => void;

/**
 * Creates the handler that scales a page from one height to another, and passes the resulting lines to
 * `next`.
 */
export function createRowScaler(from: number, to: number, lineBytes: number, next: RowHandler): RowHandler {
  const sums = new Uint32Array(to < from ? lineBytes : 0);
  const average = new Uint8Array(sums.length);
  let read = 0;
  let written = 0;
  /**
   * Adds the source lines from `first` to `read` to the next output line, as far as they overlap it. Passes
   * the output line on once it is complete.
   */
  const blend = (line: Uint8Array, first: number): void => {
    const start = spanStart(written, from, to);
    const end = spanEnd(written, from, to);
    const weight = Math.min(end, read) - Math.max(start, first);
    for (let i = 0; i < lineBytes; i++) sums[i] = (sums[i] as number) + (line[i] as number) * weight;
    if (end > read) return;
    for (let i = 0; i < lineBytes; i++) average[i] = (sums[i] as number) / (end - start);
    sums.fill(0);
    written += 1;
    next(average, 1);
  };
  return (line, repeat) => {
    const first = read;
    read += repeat;
    if (written < to && spanStart(written, from, to) < first) blend(line, first);
    let whole = 0;
    while (
      written + whole < to &&
      spanStart(written + whole, from, to) >= first &&
      spanEnd(written + whole, from, to) <= read
    )
      whole += 1;
    written += whole;
    if (whole > 0) next(line, whole);
    if (written < to && spanStart(written, from, to) >= first && spanStart(written, from, to) < read)
      blend(line, first);
  };
}
