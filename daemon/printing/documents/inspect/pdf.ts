// Inspects a PDF: the page tree by our own reader, colour by drawing. Size and installed programs decide which engine draws: PDFium up to
// 200 pages, 1 MB and 256 kB a page, which is where it is faster; poppler beyond.
import type { DocumentFacts, Page } from "../../../domain/document.ts";
import { OddSizes } from "../../../domain/paper.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { HeldDocument } from "./held-document.ts";
import type { Drawing, PdfEngineName } from "./pdf-engine.ts";
import { PdfFile } from "./pdf-file.ts";
import { mendPdf } from "./pdf-mend.ts";
import { type PdfPageTree, walkPages } from "./pdf-pages.ts";
import type { Pdfium } from "./pdf-pdfium.ts";
import { drawWithPoppler, type Poppler } from "./pdf-poppler.ts";
import { PdfContradiction, PdfDamage, PdfEndless, PdfLocked, PdfTooLarge } from "./pdf-syntax.ts";
import type { InspectSettings } from "./settings.ts";

export interface PdfTools {
  readonly settings: InspectSettings;
  /** Undefined: not installed, or no memory file to give it. */
  readonly poppler: Poppler | undefined;
  readonly pdfium: () => Promise<Pdfium>;
  /** The engine an inspector died with, looking at this document before. */
  readonly avoid: PdfEngineName | undefined;
  /** Called before an engine begins: if this process dies, that one is to be avoided. */
  readonly trying: (engine: PdfEngineName) => void;
  /** Called with the pages, from 1, that came out white. */
  readonly blank?: (pages: readonly number[]) => void;
}

/**
 * Finds the size and colour of each page of a PDF, or refuses it. Where one engine gives up, the next draws.
 * Afterwards the document has the corrections appended with which it prints as it was priced.
 */
export async function inspectPdf(document: HeldDocument, tools: PdfTools): Promise<DocumentFacts | Refusal> {
  const read = readTree(document, tools.settings);
  if (isRefusal(read)) return read;
  const { length } = document;
  if (read?.colorUpdate) document.append(read.colorUpdate);
  try {
    return await drawPages(document, read?.tree, tools);
  } finally {
    document.truncate(length);
    if (read?.printUpdate) document.append(read.printUpdate);
  }
}

async function drawPages(
  document: HeldDocument,
  tree: PdfPageTree | undefined,
  tools: PdfTools,
): Promise<DocumentFacts | Refusal> {
  let refusal: Refusal | undefined;
  let close: DocumentFacts | undefined;
  for (const engine of enginesFor(document, tree?.pages.length, tools)) {
    tools.trying(engine);
    const drawing = await draw(engine, document, tree, tools);
    if (drawing === "gave-up") continue;
    if (isRefusal(drawing)) refusal ??= drawing;
    else {
      tools.blank?.(drawing.flatMap(({ isBlank }, i) => (isBlank ? [i + 1] : [])));
      const found: DocumentFacts = {
        ...pagesOf(drawing, tree),
        copiesInside: 1,
        ...(isAcross(drawing) ? { across: true } : {}),
        ...(tree?.needsCorrection ? { needsCorrection: true } : {}),
        engine,
      };
      // Long documents are drawn by poppler: where a short one's colour is a close call, it is asked as well, so that a page costs the same in both.
      if (!drawing.some(({ isClose }) => isClose)) return found;
      close ??= found;
    }
  }
  if (close) return close;
  return refusal ?? refuse(tree === undefined ? "document-damaged" : "document-unreadable");
}

interface ReadTree {
  readonly tree: PdfPageTree;
  /** Bytes to append to the document for print, or instead for finding its colour. */
  readonly printUpdate: Uint8Array | undefined;
  readonly colorUpdate: Uint8Array | undefined;
}

/** Undefined: the tree cannot be read; an engine may know better. */
function readTree(document: HeldDocument, settings: InspectSettings): ReadTree | Refusal | undefined {
  try {
    const file = new PdfFile(document);
    const tree = walkPages(file, settings.mostPages);
    if (isRefusal(tree)) return tree;
    const absurd = tree.pages.findIndex(
      ({ width, height }) => ((width * height) / (72 * 72)) * settings.dpi ** 2 > settings.mostPagePixels,
    );
    if (absurd >= 0) return refuse("document-too-large", { page: absurd + 1 });
    const { corrections, colorCorrections } = tree;
    const printUpdate =
      corrections.length > 0 || file.xref.kind === "searched" ? mendPdf(file, corrections) : undefined;
    const colorUpdate =
      colorCorrections.length > 0 ? mendPdf(file, [...corrections, ...colorCorrections]) : printUpdate;
    return { tree, printUpdate, colorUpdate };
  } catch (error) {
    if (error instanceof PdfLocked) return refuse("document-password-error");
    if (error instanceof PdfTooLarge) return refuse("document-too-large");
    if (error instanceof PdfContradiction || error instanceof PdfEndless) return refuse("document-damaged");
    if (error instanceof PdfDamage) return undefined;
    throw error;
  }
}

/**
 * Up to here PDFium in this process is as quick as a process of poppler, or quicker (measured: README); pictures, which make many bytes a
 * page, poppler decodes sooner, and long documents' memory it gives back.
 */
const smallPages = 200;
const smallBytes = 1024 * 1024;
const pictureBytes = 256 * 1024;

const isSmall = (bytes: number, pages: number): boolean =>
  pages <= smallPages && bytes <= smallBytes && bytes / pages <= pictureBytes;

function enginesFor(document: HeldDocument, pages: number | undefined, tools: PdfTools): PdfEngineName[] {
  const { engine } = tools.settings;
  const installed = tools.poppler !== undefined;
  if (engine === "pdfium" || !installed) return ["pdfium"];
  if (engine === "poppler") return ["poppler"];
  if (tools.avoid) return [tools.avoid === "pdfium" ? "poppler" : "pdfium"];
  return isSmall(document.length, pages ?? 1) ? ["pdfium", "poppler"] : ["poppler", "pdfium"];
}

async function draw(
  engine: PdfEngineName,
  document: HeldDocument,
  tree: PdfPageTree | undefined,
  tools: PdfTools,
): Promise<Drawing> {
  const count = tree?.pages.length;
  const { poppler, settings } = tools;
  let drawing: Drawing = "gave-up";
  if (engine === "pdfium") drawing = (await tools.pdfium()).draw(document, settings, count);
  else if (poppler) drawing = await drawWithPoppler(document, poppler, settings, count);
  if (drawing === "gave-up" || isRefusal(drawing)) return drawing;
  return drawing.map((page, i) => {
    const shade = tree?.pages[i]?.annotationShade;
    return shade === undefined
      ? page
      : { ...page, isBlank: false, color: page.color || shade > settings.colorThreshold };
  });
}

const isAcross = (drawing: Exclude<Drawing, Refusal | "gave-up">): boolean =>
  drawing.filter(({ width, height }) => width > height).length * 2 > drawing.length;

/** Sizes by the tree where it and the drawing agree on the number of pages, else as drawn. */
function pagesOf(
  drawing: Exclude<Drawing, Refusal | "gave-up">,
  tree: PdfPageTree | undefined,
): Pick<DocumentFacts, "pages" | "odd"> {
  const known = tree?.pages.length === drawing.length ? tree.pages : undefined;
  const sizes = new OddSizes();
  const pages = drawing.map(({ color, width, height }, i): Page => {
    const page = known?.[i] ?? { width, height, userUnit: 1 };
    return { color, size: sizes.classOf(page.width * page.userUnit, page.height * page.userUnit) };
  });
  return { pages, ...sizes.facts };
}
