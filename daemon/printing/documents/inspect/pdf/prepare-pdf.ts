// Brings a PDF into the one form in which it is priced, shown and printed. Our own parser decides which pages,
// layers and annotations count. PDFium repairs a damaged file, decrypts one that needs no password, and draws
// fields and annotations into their pages.
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { HeldDocument } from "../held-document.ts";
import { type InspectSettings, minBannerDpi, refuseLargePage } from "../inspection-limits.ts";
import { PdfFile } from "./pdf-file.ts";
import { type PdfPage, type PdfPageTree, walkPages } from "./pdf-pages.ts";
import { detectPlaceholder } from "./pdf-placeholder.ts";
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
import { PdfiumDocument, PdfRefused } from "./pdfium-document.ts";
import type { Pdfium } from "./pdfium-library.ts";

export interface PreparedPdf extends Pick<PdfPageTree, "pages" | "needsCorrection" | "hasUnprintedMarkup"> {
  readonly document: HeldDocument;
  readonly file: PdfFile;
}

/** Modifies `document` in place. Throws PdfRefused. */
export function preparePdf(document: HeldDocument, settings: InspectSettings, pdfium: Pdfium): PreparedPdf {
  const rewrite = (flattened: readonly number[]): ParsedPdf => {
    rewritePdf(pdfium, document, { flattened });
    return parsePdf(document, settings) ?? throwRefusal(refuse("document-damaged"));
  };
  const asSent = parsePdf(document, settings);
  const parsed = asSent ?? rewrite([]);
  const { file, pages } = parsed.annotatedPages.length > 0 ? rewrite(parsed.annotatedPages) : parsed;
  const { needsCorrection, hasUnprintedMarkup } = parsed;
  return { document, file, pages, needsCorrection: !asSent || needsCorrection, hasUnprintedMarkup };
}

/** Replaces the document by PDFium's decrypted copy. Throws PdfRefused. */
export function rewritePdf(
  pdfium: Pdfium,
  document: HeldDocument,
  { flattened = [], password }: { readonly flattened?: readonly number[]; readonly password?: string },
): void {
  using copy = new HeldDocument(document.directory);
  {
    using opened = new PdfiumDocument(pdfium, document, password);
    if (opened.pageCount === 0) throwRefusal(refuse("document-empty"));
    opened.writeCopy(flattened, (piece) => copy.append(piece));
  }
  document.truncate(0);
  for (let at = 0; at < copy.length; at += pieceBytes) document.append(copy.slice(at, at + pieceBytes));
}

const pieceBytes = 1024 * 1024;

function throwRefusal(refusal: Refusal): never {
  throw new PdfRefused(refusal);
}

/** The resolution at which a page has as many pixels as an inspection draws. */
export const highestDpiOf = ({ width, height }: PdfPage, { maxPagePixels }: InspectSettings): number =>
  Math.floor(72 * Math.sqrt(maxPagePixels / Math.max(1, width * height)));

type ParsedPdf = PdfPageTree & Pick<PreparedPdf, "file">;

/**
 * Reads a PDF's page tree, and appends corrections to the file. Returns undefined if the file is damaged or
 * encrypted. That is no reason to refuse the file, because PDFium can often still open it.
 */
function parsePdf(document: HeldDocument, settings: InspectSettings): ParsedPdf | undefined {
  try {
    const file = new PdfFile(document);
    const placeholder = detectPlaceholder(file);
    if (placeholder) throwRefusal(refuse(placeholder));
    const tree = walkPages(file, settings.maxPages);
    if (isRefusal(tree)) throwRefusal(tree);
    const dpi = Math.min(minBannerDpi, settings.dpi);
    if (tree.pages.some((page) => highestDpiOf(page, settings) < dpi))
      throwRefusal(refuseLargePage(settings.maxPagePixels, dpi));
    if (tree.corrections.length === 0 && file.xref.kind !== "searched") return { ...tree, file };
    document.append(buildPdfUpdate(file, tree.corrections));
    return { ...tree, file: new PdfFile(document) };
  } catch (error) {
    if (error instanceof PdfProtected) throwRefusal(refuse("document-protected"));
    if (error instanceof PdfTooLarge || error instanceof PdfOvergrown)
      throwRefusal(refuse("document-too-large"));
    if (error instanceof PdfContradiction || error instanceof PdfEndless)
      throwRefusal(refuse("document-damaged"));
    if (error instanceof PdfDamage || error instanceof PdfLocked) return undefined;
    throw error;
  }
}
