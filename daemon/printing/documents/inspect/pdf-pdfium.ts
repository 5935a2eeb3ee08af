// Draws PDF pages with PDFium compiled to WebAssembly: no process to start, so it is quick for small documents, and it needs no Debian
// package.
import { type PDFiumLibrary as Library, PDFiumLibrary } from "@hyzyla/pdfium";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import type { HeldDocument } from "./held-document.ts";
import type { DrawnPage, Drawing } from "./pdf-engine.ts";
import { writeOpen } from "./pdf-unlock.ts";
import { isWhite } from "./ppm.ts";
import { pngOf } from "./png.ts";
import type { InspectSettings } from "./settings.ts";

export interface Pdfium {
  /** `pages`: how many there are, if the page tree could be read. */
  draw(document: HeldDocument, settings: InspectSettings, pages: number | undefined): Drawing;
  /** One page, from 1, as PNG; undefined where it cannot be drawn. */
  picture(document: HeldDocument, settings: InspectSettings, page: number): Uint8Array | undefined;
  /** The same document without its password, piece by piece; a refusal where it is the wrong one. */
  unlock(document: HeldDocument, password: string, write: (piece: Uint8Array) => void): Refusal | undefined;
  /** Crashed once: its memory is not to be trusted any more. */
  readonly spent: boolean;
}

type Module = Library["module"];

/** fpdfview.h: error codes, the BGRx bitmap format, and the flags for annotations as they are printed. */
const wrongFormat = 3;
const wantsPassword = 4;
const bgrx = 3;
const printedAnnotations = 0x01 | 0x800;

/** fpdf_flatten.h. */
const flattened = 1;
const forPrint = 1;

/** Loads PDFium, which takes about 80 ms and 30 MB: once a process. */
export async function loadPdfium(): Promise<Pdfium> {
  const library = await PDFiumLibrary.init();
  const module: Module = library["module"];
  let spent = false;
  const guarded = <T, E>(otherwise: E, act: () => T): T | E => {
    if (spent) return otherwise;
    try {
      return act();
    } catch {
      // A trap of WebAssembly, an abort of its runtime, or no more memory.
      spent = true;
      return otherwise;
    }
  };
  return {
    draw: (document, settings, pages) =>
      guarded("gave-up", () => drawDocument(module, document, settings, pages)),
    picture: (document, settings, page) =>
      guarded(undefined, () => picture(module, document, settings, page)),
    unlock: (document, password, write) =>
      guarded(unreadable, () => unlock(module, document, password, write)),
    get spent() {
      return spent;
    },
  };
}

/** Answers what `use` does with the opened document, or PDFium's number of why it cannot be opened. */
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
  error === wantsPassword
    ? refuse("document-password-error")
    : error === wrongFormat
      ? refuse("document-damaged")
      : undefined;

const unreadable = refuse("document-unreadable");

/** Without a password, and open to anybody, it is written as well: that is what was wanted. */
function unlock(
  module: Module,
  document: HeldDocument,
  password: string,
  write: (piece: Uint8Array) => void,
): Refusal | undefined {
  const written = withDocument(module, document, (opened) => writeOpen(module, opened, write), password);
  if (typeof written === "object") return refusalOf(written) ?? unreadable;
  return written ? undefined : unreadable;
}

/** Nothing of it stays in the engine's memory. */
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

function picture(
  module: Module,
  document: HeldDocument,
  settings: InspectSettings,
  page: number,
): Uint8Array | undefined {
  const drawn = withDocument(module, document, (opened) =>
    drawPage(module, opened, page - 1, true, settings, ({ pixels, columns, rows }) =>
      pngOf(pixels, columns, rows),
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
  // Form fields have been turned into stamps (pdf-annotations.ts), unless the page tree could not be read.
  const hasForm = pages === undefined;
  const drawn = withDocument(module, document, (opened): Drawing => {
    const count = module._FPDF_GetPageCount(opened);
    if (count === 0 && pages === undefined) return refuse("document-empty");
    if (count > settings.mostPages) return refuse("document-too-large", { pages: count });
    if (pages !== undefined && count < pages) return "gave-up";
    const drawn: DrawnPage[] = [];
    for (let index = 0; index < count; index++) {
      const page = drawPage(module, opened, index, hasForm, settings, ({ pixels, width, height }) => ({
        ...colourOf(new Uint32Array(pixels.buffer, pixels.byteOffset, pixels.length / 4), settings),
        isBlank: isWhite(pixels),
        width,
        height,
      }));
      if (page === undefined) return refuse("document-damaged", { page: index + 1 });
      if (page === "too-large") return refuse("document-too-large", { page: index + 1 });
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
  /** Points. */
  readonly width: number;
  readonly height: number;
}

function drawPage<T>(
  module: Module,
  opened: number,
  index: number,
  hasForm: boolean,
  settings: InspectSettings,
  look: (drawn: RenderedPage) => T,
): T | "too-large" | undefined {
  const page = hasForm ? loadFlat(module, opened, index) : module._FPDF_LoadPage(opened, index);
  if (page === 0) return undefined;
  try {
    const width = module._FPDF_GetPageWidth(page);
    const height = module._FPDF_GetPageHeight(page);
    const columns = Math.max(1, Math.ceil((width * settings.dpi) / 72));
    const rows = Math.max(1, Math.ceil((height * settings.dpi) / 72));
    if (columns * rows > settings.mostPagePixels * 1.1) return "too-large";
    const pixels = allocate(module, columns * rows * 4);
    const bitmap = module._FPDFBitmap_CreateEx(columns, rows, bgrx, pixels, columns * 4);
    try {
      module._FPDFBitmap_FillRect(bitmap, 0, 0, columns, rows, 0xffffffff);
      module._FPDF_RenderPageBitmap(bitmap, page, 0, 0, columns, rows, 0, printedAnnotations);
      // The heap may have grown and moved: look at it only now.
      return look({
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
 * Engines differ in how they mix inks, most of all dark ones: of 252 mixtures poppler sees colour where PDFium's shade is 4 below what counts, and none
 * where it is 26 above. A spot of a millimetre covers a few pixels more or fewer.
 */
const closeBelow = 8;
const closeAbove = 28;
const closePixels = 12;

function colourOf(
  pixels: Uint32Array,
  { colorThreshold, colorPixels }: InspectSettings,
): Pick<DrawnPage, "color" | "isClose"> {
  let coloured = 0;
  let clearly = 0;
  let nearly = 0;
  for (let i = 0; i < pixels.length; i++) {
    const pixel = pixels[i] as number;
    const b = pixel & 255;
    const g = (pixel >>> 8) & 255;
    const r = (pixel >>> 16) & 255;
    if (r === g && g === b) continue;
    const shade = Math.max(r, g, b) - Math.min(r, g, b);
    if (shade <= colorThreshold - closeBelow) continue;
    nearly += 1;
    if (shade > colorThreshold) coloured += 1;
    if (shade > colorThreshold + closeAbove && ++clearly > colorPixels + closePixels) return { color: true };
  }
  return { color: coloured > colorPixels, isClose: nearly > 0 };
}

/**
 * Form fields are drawn only where they are part of the page, as they are in print. PDFium's other way is for filling them in: with arrows, and with text whose
 * edges are coloured for a screen.
 */
function loadFlat(module: Module, opened: number, index: number): number {
  const page = module._FPDF_LoadPage(opened, index);
  if (page === 0) return page;
  // Drawn once, however small, fields get the looks that their document leaves to its reader.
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
