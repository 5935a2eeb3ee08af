// Adds a watermark to every page of a PDF, in an inspector process. The PDF is one that Ghostscript has written:
// it has a flat list of pages, and no annotation or unfinished drawing state that could hide the watermark.
import { readFileSync } from "node:fs";
import type { PaperSize } from "#domain/jobs/paper/paper-size.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { PdfFile } from "#printing/documents/inspect/pdf/pdf-file.ts";
import { findVisibleBox } from "#printing/documents/inspect/pdf/pdf-pages.ts";
import { buildPdfUpdate, type Correction } from "#printing/documents/inspect/pdf/pdf-repair.ts";
import {
  isArray,
  isDict,
  isRef,
  type PdfDict,
  type PdfRef,
  type PdfValue,
} from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import type { Sandbox } from "#runtime/sandbox.ts";
import { findFontsFor, sansFont } from "../text/system-fonts.ts";
import { TextShaper } from "../text/text-shaping.ts";
import { compressStream, type PdfStream } from "../write-pdf.ts";
import { formatNumbers, WatermarkDrawing, type WatermarkText } from "./watermark-drawing.ts";

export interface StampOrder extends WatermarkText {
  /** The distance to keep from each edge of the paper, in points. */
  readonly margin: number;
  /** The paper to which the pages will be fitted. If absent, each prints at its own size. */
  readonly sheet?: PaperSize;
  /** Each page whose number is a multiple of this is a blank back, which is free and stays blank. */
  readonly blankEvery?: number;
}

type Rectangle = readonly [left: number, bottom: number, width: number, height: number];

interface Placement {
  /** What the page shows, and the whole paper around it, in the page's own units. */
  readonly visible: Rectangle;
  readonly paper: Rectangle;
  /** Maps points on the paper, held upright, to the page's units. */
  readonly matrix: readonly number[];
  readonly upright: PaperSize;
}

/** Appends the watermarks to `pdf` as an incremental update. Returns the number of its pages. */
export function stampPdf(pdf: HeldDocument, order: StampOrder, sandbox: Sandbox): number | Refusal {
  const shaper = new TextShaper(
    readFileSync(sansFont),
    (...wanted) => findFontsFor(sandbox, ...wanted),
    false,
  );
  const drawing = new WatermarkDrawing(shaper, order);
  if (shaper.missing > 0) return refuse("document-font-missing");
  const file = new PdfFile(pdf);
  const pages = file.lookUp(file.pages(), "Kids");
  if (!isArray(pages)) return refuse("document-damaged");
  const stamper = new PageStamper(file, drawing, order);
  const corrections: Correction[] = [];
  for (const [i, ref] of pages.entries()) {
    const page = file.resolve(ref);
    if (!isRef(ref) || !isDict(page) || page.has("Kids")) return refuse("document-damaged");
    // A blank back is emptied, because PostScript may draw on it only after it has been priced.
    const isBlank = order.blankEvery !== undefined && (i + 1) % order.blankEvery === 0;
    const dict = isBlank ? stamper.empty(page) : stamper.stamp(page);
    if (!dict) return refuse("document-unreadable");
    corrections.push({ ref, dict });
  }
  pdf.append(buildPdfUpdate(file, corrections, stamper.listNewObjects()));
  return pages.length;
}

class PageStamper {
  readonly #file: PdfFile;
  readonly #drawing: WatermarkDrawing;
  readonly #order: StampOrder;
  /** The number of the watermark's font dictionary. The new streams follow it. */
  readonly #firstNumber: number;
  readonly #streams: PdfStream[] = [];
  /** The streams that have been added, so that pages of one size share them. */
  readonly #known = new Map<string, PdfRef>();

  constructor(file: PdfFile, drawing: WatermarkDrawing, order: StampOrder) {
    this.#file = file;
    this.#drawing = drawing;
    this.#order = order;
    this.#firstNumber = Number(file.xref.trailer.get("Size"));
  }

  empty(page: PdfDict): PdfDict {
    return new Map([...page, ["Contents", this.#addContent("")]]);
  }

  /** Returns the page with its watermark, or undefined if it is too small for one. */
  stamp(page: PdfDict): PdfDict | undefined {
    const { margin, sheet } = this.#order;
    const { visible, paper, matrix, upright } = placeOnPaper(this.#file, page, sheet);
    const form = this.#addForm(upright[0] - 2 * margin, upright[1] - 2 * margin);
    if (!form) return undefined;
    const contents = [
      this.#addContent(`q ${formatNumbers(...visible)} re W n\n`),
      ...[page.get("Contents") ?? []].flat(),
      this.#addContent(
        `\nQ q ${formatNumbers(...matrix)} cm 1 0 0 1 ${formatNumbers(margin, margin)} cm /Watermark Do Q`,
      ),
    ];
    const entriesAt = (...path: string[]): PdfDict =>
      [this.#file.lookUp(page, ...path)].find(isDict) ?? new Map();
    const forms = new Map([...entriesAt("Resources", "XObject"), ["Watermark", form]]);
    const [left, bottom, width, height] = paper;
    return new Map<string, PdfValue>([
      ...[...page].filter(([key]) => !key.endsWith("Box") && key !== "Annots"),
      ["MediaBox", [left, bottom, left + width, bottom + height]],
      ["Resources", new Map([...entriesAt("Resources"), ["XObject", forms]])],
      ["Contents", contents],
    ]);
  }

  listNewObjects(): ReadonlyMap<number, string | PdfStream> {
    const { names, objects } = this.#drawing.fonts.objects(this.#firstNumber + 1 + this.#streams.length);
    return new Map(
      [`<<${names}>>`, ...this.#streams, ...objects].map((each, i) => [this.#firstNumber + i, each]),
    );
  }

  #addForm(width: number, height: number): PdfRef | undefined {
    const box = formatNumbers(0, 0, width, height);
    if (this.#known.has(box)) return this.#known.get(box);
    const operators = this.#drawing.draw(width, height);
    const about = `/Type/XObject/Subtype/Form/BBox[${box}]/Resources<</Font ${this.#firstNumber} 0 R>>`;
    return operators === undefined
      ? undefined
      : this.#add(box, compressStream(Buffer.from(operators), about));
  }

  #addContent(operators: string): PdfRef {
    return this.#known.get(operators) ?? this.#add(operators, { about: "", bytes: Buffer.from(operators) });
  }

  #add(key: string, stream: PdfStream): PdfRef {
    const ref = { ref: this.#firstNumber + this.#streams.push(stream), gen: 0 };
    this.#known.set(key, ref);
    return ref;
  }
}

/** Centres a page on its paper, so that the watermark has the same size and place however the page is scaled. */
function placeOnPaper(file: PdfFile, page: PdfDict, sheet: PaperSize | undefined): Placement {
  const box = findVisibleBox(file, {
    media: file.lookUp(page, "MediaBox"),
    crop: file.lookUp(page, "CropBox"),
  });
  const pageWidth = box.right - box.left;
  const pageHeight = box.top - box.bottom;
  const unit = Number(file.lookUp(page, "UserUnit")) || 1;
  const sides = sheet ?? [pageWidth * unit, pageHeight * unit];
  const [width = 0, height = 0] = sides.toSorted((a, b) => (pageWidth > pageHeight ? b - a : a - b));
  const scale = Math.max(pageWidth / width, pageHeight / height);
  const left = box.left - (width * scale - pageWidth) / 2;
  const bottom = box.bottom - (height * scale - pageHeight) / 2;
  const right = left + width * scale;
  const top = bottom + height * scale;
  const quarterTurns = (Number(file.lookUp(page, "Rotate")) / 90) & 3;
  const matrices = [
    [scale, 0, 0, scale, left, bottom],
    [0, scale, -scale, 0, right, bottom],
    [-scale, 0, 0, -scale, right, top],
    [0, -scale, scale, 0, left, top],
  ];
  return {
    visible: [box.left, box.bottom, pageWidth, pageHeight],
    paper: [left, bottom, right - left, top - bottom],
    matrix: matrices[quarterTurns] as readonly number[],
    upright: quarterTurns % 2 === 0 ? [width, height] : [height, width],
  };
}
