// Copies the runs of a raster page whose pixels already suit the printer, without expanding them into lines.
import type { CodeSink, PixelSink, RasterPage } from "#printing/documents/inspect/raster/raster.ts";
import { maxRun } from "./write-raster.ts";

/** Receives the run-length coded lines of one page. A line's buffer is reused for the next line. */
export interface CodedLineSink {
  add(encoded: Uint8Array): void;
  end(): void;
}

const white = Uint8Array.of(0xff, 0xff, 0xff);

/** Room for a line's repeat byte, and a code before each pixel. */
const createLineBuffer = ({ width, unitBytes }: RasterPage): Uint8Array =>
  new Uint8Array(1 + width * (unitBytes + 1));

/** Passes on the coded lines of a page of 8-bit grey or RGB, and fills those that end early with white. */
export class RunCopier implements CodeSink {
  readonly #page: RasterPage;
  readonly #lines: CodedLineSink;
  readonly #encoded: Uint8Array;
  #end = 1;
  #pixels = 0;

  constructor(page: RasterPage, lines: CodedLineSink) {
    this.#page = page;
    this.#lines = lines;
    this.#encoded = createLineBuffer(page);
  }

  codes(coded: Uint8Array, x: number): void {
    this.#encoded.set(coded, this.#end);
    this.#end += coded.length;
    this.#pixels = x;
  }

  endLine(line: number, repeat: number): void {
    const { width, height, unitBytes } = this.#page;
    for (let x = this.#pixels; x < width; x += maxRun) {
      this.#encoded[this.#end++] = Math.min(maxRun, width - x) - 1;
      this.#encoded.fill(0xff, this.#end, (this.#end += unitBytes));
    }
    this.#encoded[0] = repeat - 1;
    this.#lines.add(this.#encoded.subarray(0, this.#end));
    this.#end = 1;
    this.#pixels = 0;
    if (line + repeat >= height) this.#lines.end();
  }
}

/** Passes on the coded lines like `RunCopier`, but with the pixels of each line from right to left. */
export class RunMirror implements PixelSink {
  readonly #page: RasterPage;
  readonly #lines: CodedLineSink;
  /** A line grows from the end of this buffer. */
  readonly #encoded: Uint8Array;
  #start: number;
  #pixels = 0;

  constructor(page: RasterPage, lines: CodedLineSink) {
    this.#page = page;
    this.#lines = lines;
    this.#encoded = createLineBuffer(page);
    this.#start = this.#encoded.length;
  }

  run(bytes: Uint8Array, at: number, x: number, count: number): void {
    this.#prependPixel(bytes, at);
    this.#encoded[--this.#start] = count - 1;
    this.#pixels = x + count;
  }

  literal(bytes: Uint8Array, at: number, x: number, count: number): void {
    for (let pixel = 0; pixel < count; pixel++) this.#prependPixel(bytes, at + pixel * this.#page.unitBytes);
    this.#encoded[--this.#start] = 257 - count;
    this.#pixels = x + count;
  }

  endLine(line: number, repeat: number): void {
    const { width, height } = this.#page;
    while (this.#pixels < width) this.run(white, 0, this.#pixels, Math.min(maxRun, width - this.#pixels));
    this.#encoded[--this.#start] = repeat - 1;
    this.#lines.add(this.#encoded.subarray(this.#start));
    this.#start = this.#encoded.length;
    this.#pixels = 0;
    if (line + repeat >= height) this.#lines.end();
  }

  #prependPixel(bytes: Uint8Array, at: number): void {
    const { unitBytes } = this.#page;
    this.#start -= unitBytes;
    for (let i = 0; i < unitBytes; i++) this.#encoded[this.#start + i] = bytes[at + i] as number;
  }
}
