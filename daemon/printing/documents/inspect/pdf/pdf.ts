// Inspects a PDF: reads the page tree with our own parser, and finds colour by rendering. PDFium renders
// documents of up to 200 pages, 1 MB and 256 kB per page, where it is faster; poppler, if installed, renders
// the rest.
import type { DocumentFacts, Page } from "#domain/jobs/document.ts";
import { OddSizes } from "#domain/jobs/paper/odd-sizes.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { HeldDocument } from "../held-document.ts";
import { type InspectSettings, minBannerDpi, refuseLargePage } from "../inspection-limits.ts";
import type { Drawing, PdfEngineName } from "./pdf-engine.ts";
import { PdfFile } from "./pdf-file.ts";
import { type PdfPageTree, walkPages } from "./pdf-pages.ts";
import type { Pdfium } from "./pdf-pdfium.ts";
import { maxPictureBytes } from "./pdf-pictures.ts";
import { detectPlaceholder } from "./pdf-placeholder.ts";
import { drawWithPoppler, type Poppler } from "./pdf-poppler.ts";
import { buildPdfUpdate } from "./pdf-repair.ts";
import {
  PdfContradiction,
  PdfDamage,
  PdfEndless,
  PdfLocked,
  PdfOvergrown,
  PdfProtected,
  PdfTooLarge,
} from "./pdf-syntax.ts";

export interface PdfTools {
  readonly settings: InspectSettings;
  /** Undefined if poppler is not installed, or there is no tmpfs for its input. */
  readonly poppler: Poppler | undefined;
  readonly pdfium: () => Promise<Pdfium>;
  /** The engine that crashed an inspector on an earlier attempt at this document. */
  readonly avoid: PdfEngineName | undefined;
  /** Called before an engine starts, so that a retry can avoid that engine if this process dies. */
  readonly trying: (engine: PdfEngineName) => void;
  /** Called whenever poppler has rendered another `pagesPerTimeout` pages. */
  readonly onProgress?: () => void;
  /** Called with the numbers (from 1) of the pages that rendered blank. */
  readonly blank?: (pages: readonly number[]) => void;
}

/**
 * Finds the size and colour of each page of a PDF, or refuses it. If one engine gives up, the next is tried.
 * Appends to `document` the corrections that make it print as it was priced.
 */
export async function inspectPdf(document: HeldDocument, tools: PdfTools): Promise<DocumentFacts | Refusal> {
  const parsed = readTree(document, tools.settings);
  if (isRefusal(parsed)) return parsed;
  const { length } = document;
  if (parsed?.colorUpdate) document.append(parsed.colorUpdate);
  try {
    const { settings } = tools;
    const dpi = (parsed?.tree.pages ?? []).reduce(
      (lowest, page) => Math.min(lowest, highestDpiOf(page, settings)),
      settings.dpi,
    );
    return await drawPages(document, parsed?.tree, { ...tools, settings: { ...settings, dpi } });
  } finally {
    document.truncate(length);
    if (parsed?.printUpdate) document.append(parsed.printUpdate);
  }
}

const highestDpiOf = (
  { width, height }: PdfPageTree["pages"][number],
  { maxPagePixels }: InspectSettings,
): number => Math.floor(72 * Math.sqrt(maxPagePixels / Math.max(1, width * height)));

async function drawPages(
  document: HeldDocument,
  tree: PdfPageTree | undefined,
  tools: PdfTools,
): Promise<DocumentFacts | Refusal> {
  const engines = chooseEngines(document, tree?.pages.length, tools).filter(
    (engine) => !tree?.unfitEngines.includes(engine),
  );
  if (engines.length === 0) return refuse("document-too-large", { unpacked: maxPictureBytes.poppler });
  let refusal: Refusal | undefined;
  let closeCallFacts: DocumentFacts | undefined;
  for (const engine of engines) {
    tools.trying(engine);
    const drawing = await draw(engine, document, tree, tools);
    if (drawing === "gave-up") continue;
    if (isRefusal(drawing) && drawing.refused === "document-out-of-memory") return drawing;
    if (isRefusal(drawing)) refusal ??= drawing;
    else {
      tools.blank?.(drawing.flatMap(({ isBlank }, i) => (isBlank ? [i + 1] : [])));
      const found: DocumentFacts = {
        ...toPageFacts(drawing, tree),
        copiesInside: 1,
        ...(isMostlyLandscape(drawing) ? { across: true } : {}),
        ...(tree?.needsCorrection ? { needsCorrection: true } : {}),
        engine,
      };
      // If PDFium finds a page on the borderline between colour and grey, render the document with poppler
      // too. Long documents are always rendered by poppler, and a page must cost the same in a short document
      // as in a long one.
      if (!drawing.some(({ isClose }) => isClose)) return found;
      closeCallFacts ??= found;
    }
  }
  if (closeCallFacts) return closeCallFacts;
  return refusal ?? refuse(tree === undefined ? "document-damaged" : "document-unreadable");
}

interface ParsedTree {
  readonly tree: PdfPageTree;
  /**
   * Incremental updates to append to the PDF. `printUpdate` is appended for printing. `colorUpdate` is
   * appended instead while the pages are rendered to detect colour.
   */
  readonly printUpdate: Uint8Array | undefined;
  readonly colorUpdate: Uint8Array | undefined;
}

/** Reads the page tree. Returns undefined if it is damaged, because an engine may still cope. */
function readTree(document: HeldDocument, settings: InspectSettings): ParsedTree | Refusal | undefined {
  try {
    const file = new PdfFile(document);
    const placeholder = detectPlaceholder(file);
    if (placeholder) return refuse(placeholder);
    const tree = walkPages(file, settings.maxPages);
    if (isRefusal(tree)) return tree;
    const dpi = Math.min(minBannerDpi, settings.dpi);
    if (tree.pages.some((page) => highestDpiOf(page, settings) < dpi))
      return refuseLargePage(settings.maxPagePixels, dpi);
    const { corrections, colorCorrections } = tree;
    const printUpdate =
      corrections.length > 0 || file.xref.kind === "searched" ? buildPdfUpdate(file, corrections) : undefined;
    const colorUpdate =
      colorCorrections.length > 0 ? buildPdfUpdate(file, [...corrections, ...colorCorrections]) : printUpdate;
    return { tree, printUpdate, colorUpdate };
  } catch (error) {
    if (error instanceof PdfProtected) return refuse("document-protected");
    if (error instanceof PdfLocked) return refuse("document-password-error");
    if (error instanceof PdfTooLarge || error instanceof PdfOvergrown) return refuse("document-too-large");
    if (error instanceof PdfContradiction || error instanceof PdfEndless) return refuse("document-damaged");
    if (error instanceof PdfDamage) return undefined;
    throw error;
  }
}

/**
 * Up to these sizes, in-process PDFium was measured to be at least as fast as starting poppler. Poppler
 * decodes image-heavy pages faster, and frees the memory of long documents.
 */
const smallPages = 200;
const smallBytes = 1024 * 1024;
const pictureBytes = 256 * 1024;

const isSmall = (bytes: number, pages: number): boolean =>
  pages <= smallPages && bytes <= smallBytes && bytes / pages <= pictureBytes;

function chooseEngines(document: HeldDocument, pages: number | undefined, tools: PdfTools): PdfEngineName[] {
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
  else if (poppler) drawing = await drawWithPoppler(document, poppler, settings, count, tools.onProgress);
  if (drawing === "gave-up" || isRefusal(drawing)) return drawing;
  return drawing.map((page, i) => {
    const shade = tree?.pages[i]?.annotationShade;
    return shade === undefined
      ? page
      : { ...page, isBlank: false, color: page.color || shade > settings.colorThreshold };
  });
}

const isMostlyLandscape = (drawing: Exclude<Drawing, Refusal | "gave-up">): boolean =>
  drawing.filter(({ width, height }) => width > height).length * 2 > drawing.length;

/**
 * Takes the page sizes from the PDF's page tree if its page count agrees with the rendering engine's.
 * Otherwise takes them from the rendered pages.
 */
function toPageFacts(
  drawing: Exclude<Drawing, Refusal | "gave-up">,
  tree: PdfPageTree | undefined,
): Pick<DocumentFacts, "pages" | "odd" | "mixedSizes"> {
  const treePages = tree?.pages.length === drawing.length ? tree.pages : undefined;
  const sizes = new OddSizes();
  const pages = drawing.map(({ color, width, height }, i): Page => {
    const page = treePages?.[i] ?? { width, height, userUnit: 1 };
    return { color, size: sizes.classOf(page.width * page.userUnit, page.height * page.userUnit) };
  });
  return { pages, ...sizes.facts };
}
