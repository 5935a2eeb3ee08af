// Draws printed sides with PDFium, the engine that priced their pages.
import type { PaperSize } from "#domain/jobs/paper/paper-size.ts";
import { type Transform, uprightTransform } from "#domain/printers/raster.ts";
import type { ByteSource } from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import {
  Bitmap,
  PdfiumDocument,
  type PdfiumPage,
  sharpText,
} from "#printing/documents/inspect/pdf/pdfium-document.ts";
import type { Pdfium } from "#printing/documents/inspect/pdf/pdfium-library.ts";
import { type NumberedSide, type Side, sheetToUpright, uprightSizeOf } from "./imposition.ts";
import { boundsOf, type Matrix, multiply } from "./matrix.ts";

export interface PaintOptions {
  readonly dpi: number;
  readonly channels: 1 | 3;
  /** How the printer wants the back of a sheet mirrored. */
  readonly transform?: Transform;
  /** Draws the side as its reader holds it, instead of as it lies in the printer. */
  readonly isUpright?: boolean;
  /** Every band but the last has a multiple of this many lines. */
  readonly stripHeight?: number;
}

/** Holds A4 in colour at 300 dpi. Each further band makes PDFium go through the page again. */
const maxBandBytes = 32 * 1024 * 1024;

/** From here on, smoothing only gives letters edges that a printer dithers, and makes the raster several times larger. */
const minSharpDpi = 300;

export const toDots = (size: PaperSize, dpi: number): PaperSize => [
  Math.max(1, Math.round((size[0] * dpi) / 72)),
  Math.max(1, Math.round((size[1] * dpi) / 72)),
];

interface Layer {
  readonly open: () => PdfiumPage;
  /** Maps the page to the side's dots. */
  readonly matrix: Matrix;
  page?: PdfiumPage | undefined;
}

export class SidePainter {
  readonly #pdfium: Pdfium;
  readonly #document: PdfiumDocument;
  readonly #watermarks: PdfiumDocument | undefined;

  /** `watermarks` is a PDF with one page for each side. */
  constructor(pdfium: Pdfium, document: ByteSource, watermarks?: ByteSource) {
    this.#pdfium = pdfium;
    this.#document = new PdfiumDocument(pdfium, document);
    this.#watermarks = watermarks && new PdfiumDocument(pdfium, watermarks);
  }

  /** Draws a side in bands from the top. Each band is valid until the next is asked for. */
  *paint(side: NumberedSide, options: PaintOptions, watermarkPage = side.index + 1): Generator<Bitmap> {
    const { dpi, channels, transform: [across, down] = uprightTransform, stripHeight = 1 } = options;
    const size = options.isUpright ? uprightSizeOf(side) : side.size;
    const [width, height] = toDots(size, dpi);
    const toSideDots: Matrix = [
      (across * width) / size[0],
      0,
      0,
      (-down * height) / size[1],
      across < 0 ? width : 0,
      down < 0 ? 0 : height,
    ];
    const layers = this.#listLayers(
      side,
      watermarkPage,
      options.isUpright ? multiply(sheetToUpright(side), toSideDots) : toSideDots,
    );
    const bandHeight = Math.max(1, Math.floor(maxBandBytes / (width * channels * stripHeight))) * stripHeight;
    try {
      for (let top = 0; top < height; top += bandHeight) {
        using band = new Bitmap(this.#pdfium, width, Math.min(bandHeight, height - top), channels);
        for (const layer of layers) drawLayer(layer, band, top, dpi >= minSharpDpi ? sharpText : 0);
        yield band;
      }
    } finally {
      for (const { page } of layers) page?.[Symbol.dispose]();
    }
  }

  [Symbol.dispose](): void {
    this.#document[Symbol.dispose]();
    this.#watermarks?.[Symbol.dispose]();
  }

  #listLayers({ placements, size }: Side, watermarkPage: number, toSideDots: Matrix): Layer[] {
    const layers = placements.map(({ page, matrix }) => ({
      open: () => this.#document.openPage(page),
      matrix: multiply(matrix, toSideDots),
    }));
    const watermarks = this.#watermarks;
    const matrix = multiply([size[0], 0, 0, size[1], 0, 0], toSideDots);
    return watermarks ? [...layers, { open: () => watermarks.openPage(watermarkPage), matrix }] : layers;
  }
}

/** A page stays open only while bands cross it, because it keeps its pictures unpacked. */
function drawLayer(layer: Layer, band: Bitmap, bandTop: number, flags: number): void {
  const matrix = multiply(layer.matrix, [1, 0, 0, 1, 0, -bandTop]);
  const { top, bottom } = boundsOf(matrix);
  if (bottom <= 0 || top >= band.height) return;
  layer.page ??= layer.open();
  layer.page.draw(band, matrix, flags);
  if (bottom > band.height) return;
  layer.page[Symbol.dispose]();
  layer.page = undefined;
}
