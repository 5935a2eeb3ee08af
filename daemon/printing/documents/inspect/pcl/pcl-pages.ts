// What the PCL 5 and PCL XL readers share: how they are fed, and how they report pages.
import type { Page, Sides, SizeClass } from "#domain/jobs/document.ts";

/** Receives each page when it ends. */
export interface PclPages {
  add(page: Page): void;
  /**
   * Reports the number of copies that a page requests. If pages request different numbers, the highest is
   * assumed for all pages. The credit reserved for the job then covers everything that is printed.
   */
  copies(copies: number): void;
  sides(sides: Sides): void;
  /** Size class of a page, from its width and height in points. */
  classOf(width: number, height: number): SizeClass;
  /** Width and height in points of a page that names no paper: the size from PJL, or A4. */
  readonly paper: readonly [number, number];
}

/**
 * A parser for one printer language. `take` parses one token at offset `at` and returns the token's length.
 * It returns 0 if the token is incomplete or in another language. The length includes any binary data, and
 * may reach beyond the end of the buffer.
 */
export interface PclReader {
  take(bytes: Buffer, at: number): number;
  /** Ends the document, and the current page if anything was drawn on it. */
  end(): void;
}

/** Feeds a document to a reader token by token, wherever its chunks end. */
export class PclFeeder {
  /** The start of an incomplete token. */
  rest: Buffer = Buffer.alloc(0);
  /** Bytes of binary data still to pass unparsed. */
  #dataBytesLeft = 0;

  /** Returns the bytes that are done with. They begin where the buffer that `take` is given begins. */
  push(chunk: Uint8Array, take: PclReader["take"]): Buffer {
    const bytes = Buffer.concat([this.rest, chunk]);
    let at = this.#dataBytesLeft;
    while (at < bytes.length) {
      const length = take(bytes, at);
      if (length === 0) break;
      at += length;
    }
    this.#dataBytesLeft = Math.max(0, at - bytes.length);
    this.rest = bytes.subarray(at);
    return bytes.subarray(0, at);
  }
}
