// The interfaces shared by the PCL 5 and PCL XL readers: how they are fed, and how they report pages.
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

/** The paper size that a printer uses if the document names none: A4, as width and height in points. */
export const defaultPaper: readonly [number, number] = [595.28, 841.89];
