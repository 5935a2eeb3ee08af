// The interfaces shared by the PCL 5 and PCL XL readers: how they are fed, and how they report pages.
import type { Page, Sides, SizeClass } from "../../../domain/document.ts";

/** Receives each page when it ends. */
export interface PclPages {
  add(page: Page): void;
  /**
   * Reports the copies that a page requests. If pages differ, the highest number applies to all, so that no
   * more is printed than was reserved.
   */
  copies(copies: number): void;
  sides(sides: Sides): void;
  /** Size class of a page, from its width and height in points. */
  classOf(width: number, height: number): SizeClass;
  /** Width and height in points of a page that names no paper: the size from PJL, or A4. */
  readonly paper: readonly [number, number];
}

/**
 * A reader of one printer language. `take` parses one token at `at` and returns its length, or 0 if it is
 * incomplete or in another language. The length includes any binary data, and may reach beyond the buffer.
 */
export interface PclReader {
  take(bytes: Buffer, at: number): number;
  /** Ends the document, and the current page if anything was drawn on it. */
  end(): void;
}

/** Width and height in points of what a printer draws on where a document names no paper: A4. */
export const defaultPaper: readonly [number, number] = [595.28, 841.89];
