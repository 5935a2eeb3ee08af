// Copies the runs of a raster page whose pixels already suit the printer, without expanding them into lines.
import type { PixelSink, RasterPage } from "../inspect/raster.ts";
import { maxRun } from "./write-raster.ts";

/** Receives the run-length coded lines of one page. A line's buffer is reused for the next line. */
export interface CodedLineSink {
  add(encoded: Uint8Array): void;
  end(): void;
}

const white = Uint8Array.of(0xff, 0xff, 0xff);
/** Up to this many bytes, a loop copies faster than `set`, which needs a view of its source. */
const maxLoopedBytes = 48;

/** Rebuilds the coded lines of a page of 8-bit grey or RGB from its runs, and mirrors them if asked. */
export class RunCopier implements PixelSink {
  readonly #page: RasterPage;
  readonly #isMirrored: boolean;
  readonly #lines: CodedLineSink;
  /** A mirrored line grows from the end of this buffer, any other from its second byte. */
  readonly #encoded: Uint8Array;
  #bytes = 0;
  #pixels = 0;

  constructor(page: RasterPage, isMirrored: boolean, lines: CodedLineSink) {
    this.#page = page;
    this.#isMirrored = isMirrored;
    this.#lines = lines;
    this.#encoded = new Uint8Array(1 + page.width * (page.unitBytes + 1));
  }

  run(bytes: Uint8Array, at: number, x: number, count: number): void {
    const { unitBytes } = this.#page;
    this.#copy(bytes, at, unitBytes, this.#addCode(count - 1, unitBytes));
    this.#pixels = x + count;
  }

  literal(bytes: Uint8Array, at: number, x: number, count: number): void {
    const { unitBytes } = this.#page;
    const length = count * unitBytes;
    const to = this.#addCode(257 - count, length);
    if (!this.#isMirrored) this.#copy(bytes, at, length, to);
    else
      for (let offset = 0; offset < length; offset += unitBytes)
        this.#copy(bytes, at + offset, unitBytes, to + length - unitBytes - offset);
    this.#pixels = x + count;
  }

  endLine(line: number, repeat: number): void {
    const { width, height } = this.#page;
    while (this.#pixels < width) this.run(white, 0, this.#pixels, Math.min(maxRun, width - this.#pixels));
    const start = this.#isMirrored ? this.#encoded.length - this.#bytes - 1 : 0;
    this.#encoded[start] = repeat - 1;
    this.#lines.add(this.#encoded.subarray(start, start + 1 + this.#bytes));
    this.#bytes = 0;
    this.#pixels = 0;
    if (line + repeat >= height) this.#lines.end();
  }

  color(): boolean {
    return false; // no need to detect colour: the document has already been inspected
  }

  /** Writes the code of a run, and returns the offset at which its `length` bytes of pixels belong. */
  #addCode(code: number, length: number): number {
    this.#bytes += 1 + length;
    const at = this.#isMirrored ? this.#encoded.length - this.#bytes : this.#bytes - length;
    this.#encoded[at] = code;
    return at + 1;
  }

  #copy(bytes: Uint8Array, at: number, length: number, to: number): void {
    const encoded = this.#encoded;
    if (length > maxLoopedBytes) encoded.set(bytes.subarray(at, at + length), to);
    else for (let i = 0; i < length; i++) encoded[to + i] = bytes[at + i] as number;
  }
}
