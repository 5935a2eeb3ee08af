// Renders PDF pages with PDFium compiled to WebAssembly. It needs no Debian package and no extra process, so
// it is fast for small documents.
import { type PDFiumLibrary as Library, PDFiumLibrary } from "@hyzyla/pdfium";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { HeldDocument } from "../held-document.ts";
import { type InspectSettings, refuseLargePage } from "../inspection-limits.ts";
import { encodePng } from "../pictures/png.ts";
import { isAllWhite } from "../pictures/ppm.ts";
import type { Drawing, DrawnPage } from "./pdf-engine.ts";
import { writeDecryptedCopy } from "./pdf-unlock.ts";

export interface Pdfium {
  /** Renders all pages to find their colour. `pages` is the page count, if the page tree could be read. */
  draw(document: HeldDocument, settings: InspectSettings, pages: number | undefined): Drawing;
  /** Renders one page (numbered from 1) as PNG; undefined if it cannot be rendered. */
  picture(document: HeldDocument, settings: InspectSettings, page: number): Uint8Array | undefined;
  /** Writes a decrypted copy of the document in pieces. Returns a refusal if the password is wrong. */
  unlock(document: HeldDocument, password: string, write: (piece: Uint8Array) => void): Refusal | undefined;
  /** True once PDFium has crashed, after which its memory cannot be trusted. */
  readonly spent: boolean;
}

type Module = Library["module"];

/** fpdfview.h: error codes, the BGRx bitmap format, and the flags for annotations as they are printed. */
const wrongFormat = 3;
const passwordRequired = 4;
const bgrx = 3;
const printedAnnotations = 0x01 | 0x800;

/** FLATTEN_SUCCESS and FLAT_PRINT from fpdf_flatten.h. */
const flattened = 1;
const forPrint = 1;

/** Loads PDFium. This takes about 80 ms and 30 MB, so do it once per process. */
export async function loadPdfium(): Promise<Pdfium> {
  const library = await PDFiumLibrary.init();
  const module: Module = library["module"];
  let spent = false;
  const runGuarded = <T, E>(fallback: E, action: () => T): T | E => {
    if (spent) return fallback;
    try {
      return action();
    } catch {
      // A WebAssembly trap, a runtime abort, or out of memory.
      spent = true;
      return fallback;
    }
  };
  return {
    draw: (document, settings, pages) =>
      runGuarded("gave-up", () => drawDocument(module, document, settings, pages)),
    picture: (document, settings, page) =>
      runGuarded(undefined, () => renderPng(module, document, settings, page)),
    unlock: (document, password, write) =>
      runGuarded(unreadable, () => unlock(module, document, password, write)),
    get spent() {
      return spent;
    },
  };
}

/** Opens the document and returns the result of `use`, or PDFium's error code if it cannot be opened. */
function withDocument<T>(
  module: Module,
  document: HeldDocument,
  use: (opened: number) => T,
  password = "",
): T | OpenError {
  const at = allocate(module, document.length);
  document.copyTo(module.HEAPU8.subarray(at, at + document.length));
  const opened = withText(module, password, (text) =>
    module._FPDF_LoadMemDocument(at, document.length, text),
  );
  if (opened === 0) {
    const error = module._FPDF_GetLastError();
    module.wasmExports.free(at);
    return { error };
  }
  try {
    return use(opened);
  } finally {
    module._FPDF_CloseDocument(opened);
    module.wasmExports.free(at);
  }
}

interface OpenError {
  readonly error: number;
}

const refusalOf = ({ error }: OpenError): Refusal | undefined =>
  error === passwordRequired
    ? refuse("document-password-error")
    : error === wrongFormat
      ? refuse("document-damaged")
      : undefined;

const unreadable = refuse("document-unreadable");

/**
 * Writes a decrypted copy. A document that needs no password is simply copied, which also counts as success.
 */
function unlock(
  module: Module,
  document: HeldDocument,
  password: string,
  write: (piece: Uint8Array) => void,
): Refusal | undefined {
  const written = withDocument(
    module,
    document,
    (opened) => writeDecryptedCopy(module, opened, write),
    password,
  );
  if (typeof written === "object") return refusalOf(written) ?? unreadable;
  return written ? undefined : unreadable;
}

/** Passes a string to PDFium, and wipes it from PDFium's memory afterwards. */
function withText<T>(module: Module, text: string, use: (at: number) => T): T {
  const bytes = new TextEncoder().encode(`${text}\0`);
  const at = allocate(module, bytes.length);
  module.HEAPU8.set(bytes, at);
  try {
    return use(at);
  } finally {
    module.HEAPU8.fill(0, at, at + bytes.length);
    module.wasmExports.free(at);
  }
}

function renderPng(
  module: Module,
  document: HeldDocument,
  settings: InspectSettings,
  page: number,
): Uint8Array | undefined {
  const drawn = withDocument(module, document, (opened) =>
    drawPage(module, opened, page - 1, true, settings, ({ pixels, columns, rows }) =>
      encodePng(pixels, columns, rows),
    ),
  );
  return drawn instanceof Uint8Array ? drawn : undefined;
}

function drawDocument(
  module: Module,
  document: HeldDocument,
  settings: InspectSettings,
  pages: number | undefined,
): Drawing {
  // PDFium has to handle form fields only if the page tree could not be read. Otherwise they have already
  // been turned into stamp annotations (pdf-annotations.ts).
  const hasForm = pages === undefined;
  const drawn = withDocument(module, document, (opened): Drawing => {
    const count = module._FPDF_GetPageCount(opened);
    if (count === 0 && pages === undefined) return refuse("document-empty");
    if (count > settings.maxPages) return refuse("document-too-large", { maxPages: settings.maxPages });
    if (pages !== undefined && count < pages) return "gave-up";
    const drawn: DrawnPage[] = [];
    for (let index = 0; index < count; index++) {
      const page = drawPage(module, opened, index, hasForm, settings, ({ pixels, width, height }) => ({
        ...detectColour(new Uint32Array(pixels.buffer, pixels.byteOffset, pixels.length / 4), settings),
        isBlank: isAllWhite(pixels),
        width,
        height,
      }));
      if (page === undefined) return refuse("document-damaged", { page: index + 1 });
      if (page === "too-large") return refuseLargePage(settings.maxPagePixels, settings.dpi);
      drawn.push(page);
    }
    return drawn;
  });
  return "error" in Object(drawn) ? (refusalOf(drawn as OpenError) ?? "gave-up") : (drawn as Drawing);
}

interface RenderedPage {
  readonly pixels: Uint8Array;
  readonly columns: number;
  readonly rows: number;
  /** The page size in points. */
  readonly width: number;
  readonly height: number;
}

function drawPage<T>(
  module: Module,
  opened: number,
  index: number,
  hasForm: boolean,
  settings: InspectSettings,
  examine: (drawn: RenderedPage) => T,
): T | "too-large" | undefined {
  const page = hasForm ? loadFlattenedPage(module, opened, index) : module._FPDF_LoadPage(opened, index);
  if (page === 0) return undefined;
  try {
    const width = module._FPDF_GetPageWidth(page);
    const height = module._FPDF_GetPageHeight(page);
    const columns = Math.max(1, Math.ceil((width * settings.dpi) / 72));
    const rows = Math.max(1, Math.ceil((height * settings.dpi) / 72));
    if (columns * rows > settings.maxPagePixels * 1.1) return "too-large";
    const pixels = allocate(module, columns * rows * 4);
    const bitmap = module._FPDFBitmap_CreateEx(columns, rows, bgrx, pixels, columns * 4);
    try {
      module._FPDFBitmap_FillRect(bitmap, 0, 0, columns, rows, 0xffffffff);
      module._FPDF_RenderPageBitmap(bitmap, page, 0, 0, columns, rows, 0, printedAnnotations);
      // Create the view only now, because rendering may have grown and moved the heap.
      return examine({
        pixels: new Uint8Array(module.HEAPU8.buffer, pixels, columns * rows * 4),
        columns,
        rows,
        width,
        height,
      });
    } finally {
      module._FPDFBitmap_Destroy(bitmap);
      module.wasmExports.free(pixels);
    }
  } finally {
    module._FPDF_ClosePage(page);
  }
}

/**
 * How near the colour threshold a page must be to count as a close call between colour and grey. The margins
 * are needed because the two renderers, PDFium and poppler, mix inks differently, especially dark ones. In a
 * comparison of 252 ink mixtures, poppler saw colour where PDFium measured 4 below the threshold, and saw
 * none where PDFium measured 26 above it. `closePixels` allows for the area of a 1 mm spot varying by a few
 * pixels.
 */
const closeBelow = 8;
const closeAbove = 28;
const closePixels = 12;

function detectColour(
  pixels: Uint32Array,
  { colorThreshold, colorPixels }: InspectSettings,
): Pick<DrawnPage, "color" | "isClose"> {
  let coloured = 0;
  let clearlyColoured = 0;
  let nearlyColoured = 0;
  for (let i = 0; i < pixels.length; i++) {
    const pixel = pixels[i] as number;
    const b = pixel & 255;
    const g = (pixel >>> 8) & 255;
    const r = (pixel >>> 16) & 255;
    if (r === g && g === b) continue;
    const shade = Math.max(r, g, b) - Math.min(r, g, b);
    if (shade <= colorThreshold - closeBelow) continue;
    nearlyColoured += 1;
    if (shade > colorThreshold) coloured += 1;
    if (shade > colorThreshold + closeAbove && ++clearlyColoured > colorPixels + closePixels)
      return { color: true };
  }
  return { color: coloured > colorPixels, isClose: nearlyColoured > 0 };
}

/**
 * Loads a page with its form fields flattened into it, as they print. PDFium's interactive form rendering
 * would add arrows and colour-fringed screen text.
 */
function loadFlattenedPage(module: Module, opened: number, index: number): number {
  const page = module._FPDF_LoadPage(opened, index);
  if (page === 0) return page;
  // Rendering once, even at 1 × 1, makes PDFium generate the field appearances that the document omits.
  const bitmap = module._FPDFBitmap_Create(1, 1, 0);
  module._FPDF_RenderPageBitmap(bitmap, page, 0, 0, 1, 1, 0, printedAnnotations);
  module._FPDFBitmap_Destroy(bitmap);
  if (module._FPDFPage_Flatten(page, forPrint) !== flattened) return page;
  module._FPDF_ClosePage(page);
  return module._FPDF_LoadPage(opened, index);
}

function allocate(module: Module, bytes: number): number {
  const at = module.wasmExports.malloc(bytes);
  if (at === 0) throw new RangeError("no more memory");
  return at;
}
