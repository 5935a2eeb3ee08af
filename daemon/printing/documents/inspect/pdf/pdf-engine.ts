// Interface of the engines that draw PDF pages.
import type { Refusal } from "#domain/refusal.ts";

export type PdfEngineName = "poppler" | "pdfium";

export interface DrawnPage {
  readonly color: boolean;
  /** True if the page is so near the colour threshold that another engine might decide differently. */
  readonly isClose?: boolean;
  /** True if nothing is drawn on the page. */
  readonly isBlank?: boolean;
  /** The page size in points, as precisely as the engine knows it. */
  readonly width: number;
  readonly height: number;
}

/** An engine's result: all pages, a definite refusal, or `gave-up` if another engine may do better. */
export type Drawing = readonly DrawnPage[] | Refusal | "gave-up";
