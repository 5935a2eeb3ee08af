// Settings and limits of inspection. Passed as arguments; nothing here is read from the environment.
import { maxDocumentPages } from "#domain/jobs/document.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";

export interface InspectSettings {
  /** The resolution at which pages are rendered for inspection. */
  readonly dpi: number;
  /** More than this many coloured pixels make a page a colour page. */
  readonly colorPixels: number;
  /** A pixel is coloured when its largest and smallest RGB channels differ by more than this. `color-survey.ts` has the rule for tints. */
  readonly colorThreshold: number;
  /** Maximum pages per document, which is as many as a stored inspection result can hold. */
  readonly maxPages: number;
  /**
   * The most pixels that one page can have when rendered at `dpi`. At 50 dpi, a page twice the size of A0
   * (3370 × 4768 pt) has 7.8 million. A page 14 400 pt square would have 100 million.
   */
  readonly maxPagePixels: number;
  /**
   * Maximum size of a PDF or JPEG, which must fit into a small box's memory. Rasters are streamed and have no
   * such limit.
   */
  readonly maxBytes: number;
  /** Wall-clock timeout for one of the two attempts to inspect a document, and for drawing one printed side. */
  readonly timeoutMs: number;
  /** How many everyday documents are inspected at once, memory permitting. Large ones may join them, one for each core unless this is 1. */
  readonly inspectors: number;
  /** An inspector that has been idle this long is stopped. */
  readonly idleMs: number;
  /**
   * Maximum queued documents, at a few hundred bytes each. Further ones are refused as overloaded and retried
   * later.
   */
  readonly maxWaiting: number;
  /**
   * The longest time for which counting the pages of documents stays paused in favour of incoming uploads.
   */
  readonly maxPauseMs: number;
}

/** The timeout begins anew after so many rendered pages, so that a slow or busy box can count a book. */
export const pagesPerTimeout = 250;
/** The timeout starts at most this many times in one attempt, whatever progress an inspector reports. */
export const maxTimeouts = 10;

/** A document with a banner is rendered more coarsely so that it fits in memory. This allows about 13 m² a page. */
export const minBannerDpi = 20;

export const refuseLargePage = (maxPixels: number, dpi: number): Refusal =>
  refuse("document-too-large", { squareMetres: Math.floor(maxPixels * (0.0254 / dpi) ** 2) });

export const inspectDefaults: InspectSettings = {
  dpi: 50,
  colorPixels: 2,
  colorThreshold: 24,
  maxPages: maxDocumentPages,
  maxPagePixels: 8_000_000,
  maxBytes: 256 * 1024 * 1024,
  timeoutMs: 60_000,
  inspectors: 2,
  idleMs: 60_000,
  maxWaiting: 5_000,
  maxPauseMs: 5_000,
};

/** The settings that decide whether a page counts as a colour page. The image decoders take them. */
export type ColorRule = Pick<InspectSettings, "dpi" | "colorPixels" | "colorThreshold">;
