// Interface of the readers of printer languages: the pages they report, and how they are fed.
import type { Page, Sides, SizeClass } from "../../../domain/document.ts";

/** Receiver of pages, as they end. */
export interface PclPages {
  add(page: Page): void;
  /** Copies that a page asks for. Where pages differ the largest number counts for all: no more is printed than was set aside. */
  copies(copies: number): void;
  sides(sides: Sides): void;
  /** Size class of a page, from its width and height in points. */
  classOf(width: number, height: number): SizeClass;
  /** Width and height in points of a page that names no paper: as PJL says, or A4. */
  readonly paper: readonly [number, number];
}

/** Takes one thing off the front. 0: it is not whole yet, or another reader's. Data after it may be more than is there. */
export interface PclReader {
  take(bytes: Buffer, at: number): number;
  /** Ends the language, and with it a page that has marks. */
  end(): void;
}

/** Width and height in points of what a printer draws on where a document names no paper: A4. */
export const defaultPaper: readonly [number, number] = [595.28, 841.89];
