// A PDF that PDFium has opened. PDFium reads it piece by piece, so the file is not copied into its memory.
import { type Refusal, refuse } from "#domain/refusal.ts";
import { boundsOf, type Matrix, multiply } from "#printing/documents/convert/sides/matrix.ts";
import type { ByteSource } from "./pdf-syntax.ts";
import { allocate, allocateStruct, type Pdfium } from "./pdfium-library.ts";

/** Thrown if PDFium cannot read the document or one of its pages. */
export class PdfRefused extends Error {
  readonly refusal: Refusal;
  constructor(refusal: Refusal) {
    super(refusal.refused);
    this.refusal = refusal;
  }
}

/** Constants of PDFium's header files. */
const passwordError = 4;
const bitmapFormats = { 1: 1, 3: 2 } as const;
const forPrinting = 0x800;
/** Without this flag, blue comes first. PDFium aborts if a grey bitmap has it. */
const redFirst = 0x10;
const withAnnotations = 0x01;
/** A flag of `draw`: letters get no grey edges. */
export const sharpText = 0x1000;
const flattenForPrinting = 1;
const removeSecurity = 3;
const pathObject = 2;
const imageObject = 3;
const formObject = 5;
const formFillInfoBytes = 256;

/** PDFium keeps all that it has read until the document is closed, so it is opened anew after this much. */
const maxKeptBytes = 16 * 1024 * 1024;

/** Pixels in PDFium's memory, row by row from the top: one byte of grey each, or red, green and blue. */
export class Bitmap {
  readonly width: number;
  readonly height: number;
  readonly channels: 1 | 3;
  readonly handle: number;
  readonly #pdfium: Pdfium;
  readonly #at: number;

  /** The bitmap begins white. */
  constructor(pdfium: Pdfium, width: number, height: number, channels: 1 | 3) {
    this.#pdfium = pdfium;
    this.width = width;
    this.height = height;
    this.channels = channels;
    this.#at = allocate(pdfium, width * height * channels, 0xff);
    this.handle = pdfium._FPDFBitmap_CreateEx(
      width,
      height,
      bitmapFormats[channels],
      this.#at,
      width * channels,
    );
  }

  /** Valid until the next call of PDFium. */
  get pixels(): Buffer {
    return Buffer.from(this.#pdfium.HEAPU8.buffer, this.#at, this.width * this.height * this.channels);
  }

  [Symbol.dispose](): void {
    this.#pdfium._FPDFBitmap_Destroy(this.handle);
    this.#pdfium._free(this.#at);
  }
}

export class PdfiumPage {
  readonly #pdfium: Pdfium;
  readonly #handle: number;
  readonly #onClose: () => void;

  constructor(pdfium: Pdfium, handle: number, onClose: () => void) {
    this.#pdfium = pdfium;
    this.#handle = handle;
    this.#onClose = onClose;
  }

  /** `placement` maps the page, as a unit square with its origin at the bottom left, to the bitmap's pixels. */
  draw(bitmap: Bitmap, placement: Matrix, flags = 0): void {
    const pdfium = this.#pdfium;
    const width = pdfium._FPDF_GetPageWidth(this.#handle);
    const height = pdfium._FPDF_GetPageHeight(this.#handle);
    const { left, top, right, bottom } = boundsOf(placement);
    const clip = [
      Math.max(0, left),
      Math.max(0, top),
      Math.min(bitmap.width, right),
      Math.min(bitmap.height, bottom),
    ];
    const floats = [...multiply([1 / width, 0, 0, -1 / height, 0, 1], placement), ...clip];
    const at = allocate(pdfium, floats.length * 4);
    pdfium.HEAPF32.set(floats, at / 4);
    pdfium._FPDF_RenderPageBitmapWithMatrix(
      bitmap.handle,
      this.#handle,
      at,
      at + 24,
      forPrinting | (bitmap.channels === 3 ? redFirst : 0) | flags,
    );
    pdfium._free(at);
  }

  /** Leaves the pictures out of all later drawings of this page. */
  hidePictures(parent = this.#handle, kind: "Page" | "FormObj" = "Page"): void {
    const pdfium = this.#pdfium;
    for (let i = pdfium[`_FPDF${kind}_CountObjects`](parent) - 1; i >= 0; i--) {
      const object = pdfium[`_FPDF${kind}_GetObject`](parent, i);
      const type = pdfium._FPDFPageObj_GetType(object);
      if (type === imageObject) pdfium._FPDFPageObj_SetIsActive(object, 0);
      else if (type === formObject) this.hidePictures(object, "FormObj");
    }
  }

  /** Counts the page's texts and paths, if it has nothing else and `isGray` holds for all their colours. Otherwise 0. */
  countGrayObjects(isGray: (red: number, green: number, blue: number) => boolean): number {
    const pdfium = this.#pdfium;
    using cleanUp = new DisposableStack();
    const rgba = cleanUp.adopt(allocate(pdfium, 16), pdfium._free);
    const isGrayIn = (object: number, paint: "Fill" | "Stroke"): boolean => {
      if (!pdfium[`_FPDFPageObj_Get${paint}Color`](object, rgba, rgba + 4, rgba + 8, rgba + 12)) return false;
      const [red = 0, green = 0, blue = 0] = pdfium.HEAPU32.subarray(rgba / 4, rgba / 4 + 3);
      return isGray(red, green, blue);
    };
    const count = pdfium._FPDFPage_CountObjects(this.#handle);
    for (let i = 0; i < count; i++) {
      const object = pdfium._FPDFPage_GetObject(this.#handle, i);
      if (pdfium._FPDFPageObj_GetType(object) > pathObject) return 0;
      if (!isGrayIn(object, "Fill") || !isGrayIn(object, "Stroke")) return 0;
    }
    return count;
  }

  /** Makes the page's fields and printable annotations part of its content, as a browser's reader shows them. */
  flatten(form: number): void {
    this.#pdfium._FORM_OnAfterLoadPage(this.#handle, form);
    // Drawing once, even one pixel, makes PDFium generate the appearances that the document omits.
    using pixel = new Bitmap(this.#pdfium, 1, 1, 1);
    this.draw(pixel, [1, 0, 0, 1, 0, 0], withAnnotations);
    this.#pdfium._FORM_OnBeforeClosePage(this.#handle, form);
    this.#pdfium._FPDFPage_Flatten(this.#handle, flattenForPrinting);
  }

  [Symbol.dispose](): void {
    this.#pdfium._FPDF_ClosePage(this.#handle);
    this.#onClose();
  }
}

export class PdfiumDocument {
  readonly #pdfium: Pdfium;
  readonly #reader: number;
  /** The struct FPDF_FILEACCESS. */
  readonly #access: number;
  readonly #password: number;
  #handle = 0;
  #readBytes = 0;
  #openPages = 0;

  /** Throws PdfRefused. `source` must not change while the document is open. */
  constructor(pdfium: Pdfium, source: ByteSource, password = "") {
    this.#pdfium = pdfium;
    this.#reader = pdfium.addFunction((_param, at, buffer, size) => {
      pdfium.HEAPU8.set(source.slice(at, at + size), buffer);
      this.#readBytes += size;
      return 1;
    }, "iiiii");
    this.#access = allocateStruct(pdfium, [source.length, this.#reader, 0]);
    const text = Buffer.from(`${password}\0`);
    this.#password = allocate(pdfium, text.length);
    pdfium.HEAPU8.set(text, this.#password);
    this.#open();
  }

  get pageCount(): number {
    return this.#pdfium._FPDF_GetPageCount(this.#handle);
  }

  /** Pages are numbered from 1. Throws PdfRefused. */
  openPage(page: number): PdfiumPage {
    if (this.#openPages === 0 && this.#readBytes > maxKeptBytes) this.#open();
    return this.#loadPage(page);
  }

  /** Writes a decrypted copy, in which the given pages are flattened. */
  writeCopy(flattened: readonly number[], write: (piece: Uint8Array) => void): void {
    const pdfium = this.#pdfium;
    using cleanUp = new DisposableStack();
    const formInfo = cleanUp.adopt(allocate(pdfium, formFillInfoBytes), pdfium._free);
    pdfium.HEAPU32[formInfo / 4] = 1; // the struct's version
    const form = pdfium._FPDFDOC_InitFormFillEnvironment(this.#handle, formInfo);
    cleanUp.adopt(form, pdfium._FPDFDOC_ExitFormFillEnvironment);
    for (const number of flattened) {
      using page = this.#loadPage(number);
      page.flatten(form);
    }
    const writer = pdfium.addFunction((_file, at, size) => {
      write(pdfium.HEAPU8.subarray(at, at + size));
      return 1;
    }, "iiii");
    cleanUp.adopt(writer, pdfium.removeFunction);
    const file = cleanUp.adopt(allocateStruct(pdfium, [1, writer]), pdfium._free);
    if (!pdfium._FPDF_SaveAsCopy(this.#handle, file, removeSecurity))
      throw new PdfRefused(refuse("document-unreadable"));
  }

  [Symbol.dispose](): void {
    this.#pdfium._FPDF_CloseDocument(this.#handle);
    this.#pdfium._free(this.#access);
    this.#pdfium._free(this.#password);
    this.#pdfium.removeFunction(this.#reader);
  }

  #open(): void {
    this.#pdfium._FPDF_CloseDocument(this.#handle);
    this.#handle = this.#pdfium._FPDF_LoadCustomDocument(this.#access, this.#password);
    this.#readBytes = 0;
    if (this.#handle !== 0) return;
    const isLocked = this.#pdfium._FPDF_GetLastError() === passwordError;
    this[Symbol.dispose]();
    throw new PdfRefused(refuse(isLocked ? "document-password-error" : "document-damaged"));
  }

  #loadPage(page: number): PdfiumPage {
    const handle = this.#pdfium._FPDF_LoadPage(this.#handle, page - 1);
    if (handle === 0) throw new PdfRefused(refuse("document-damaged", { page }));
    this.#openPages += 1;
    return new PdfiumPage(this.#pdfium, handle, () => this.#openPages--);
  }
}
