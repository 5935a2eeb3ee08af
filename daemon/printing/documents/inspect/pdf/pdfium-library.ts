// Loads PDFium, which is compiled to WebAssembly, and declares the part of its C interface that the box calls.
import { existsSync, readFileSync } from "node:fs";
import { PDFiumLibrary } from "@hyzyla/pdfium";

type FunctionName =
  | `_FPDF_${"LoadCustomDocument" | "CloseDocument" | "GetLastError" | "GetPageCount" | "SaveAsCopy"}`
  | `_FPDF_${"LoadPage" | "ClosePage" | "GetPageWidth" | "GetPageHeight" | "RenderPageBitmapWithMatrix"}`
  | `_FPDFBitmap_${"CreateEx" | "Destroy"}`
  | `_FPDFDOC_${"Init" | "Exit"}FormFillEnvironment`
  | `_FORM_${"OnAfterLoadPage" | "OnBeforeClosePage"}`
  | `_FPDF${"Page" | "FormObj"}_${"CountObjects" | "GetObject"}`
  | `_FPDFPageObj_${"GetType" | "SetIsActive" | "GetFillColor" | "GetStrokeColor"}`
  | "_FPDFPage_Flatten"
  | "_FPDF_SetSystemFontInfo"
  | "_malloc"
  | "_free";

type CFunction = (...args: number[]) => number;

/** Pointers are offsets in the heap. Any call may move the heap, so its views must be read anew afterwards. */
export type Pdfium = Readonly<Record<FunctionName, CFunction>> & {
  readonly HEAPU8: Uint8Array;
  readonly HEAPU32: Uint32Array;
  readonly HEAPF32: Float32Array;
  /** Returns a pointer to a callback. `signature` has an `i` for its result and one for each argument. */
  addFunction(callback: CFunction, signature: string): number;
  removeFunction(pointer: number): void;
};

/** Takes about 80 ms and 30 MB, so do it once per process. */
export async function loadPdfium(): Promise<Pdfium> {
  const pdfium = (await PDFiumLibrary.init())["module"] as unknown as Pdfium;
  offerSystemFonts(pdfium);
  return pdfium;
}

export function allocate(pdfium: Pdfium, bytes: number, fill = 0): number {
  const at = pdfium._malloc(bytes);
  if (at === 0) throw new RangeError("PDFium has no more memory");
  pdfium.HEAPU8.fill(fill, at, at + bytes);
  return at;
}

/** Allocates a C struct whose fields are integers or pointers. */
export function allocateStruct(pdfium: Pdfium, fields: readonly number[]): number {
  const at = allocate(pdfium, fields.length * 4);
  pdfium.HEAPU32.set(fields, at / 4);
  return at;
}

const fontFolder = "/usr/share/fonts/truetype";

/** Fonts that documents often leave out, and the installed fonts that have the same widths. */
const substitutes: readonly (readonly [RegExp, string])[] = [
  [/^(Arial|Helvetica)(MT)?([-,]|$)/, "liberation/LiberationSans"],
  [/^Times/, "liberation/LiberationSerif"],
  [/^Courier/, "liberation/LiberationMono"],
  [/^Calibri/, "crosextra/Carlito"],
];

/** Windows' numbers of the Japanese, Korean and Chinese character sets. */
const eastAsianCharsets = [128, 129, 134, 136];

function findSubstitute(
  name: string,
  weight: number,
  isItalic: boolean,
  charset: number,
): string | undefined {
  if (eastAsianCharsets.includes(charset)) return `${fontFolder}/wqy/wqy-microhei.ttc`;
  const [, family] = substitutes.find(([pattern]) => pattern.test(name)) ?? [];
  const bold = weight > 500 || /Bold/.test(name) ? "Bold" : "";
  const italic = isItalic || /Italic|Oblique/.test(name) ? "Italic" : "";
  return family && `${fontFolder}/${family}-${bold + italic || "Regular"}.ttf`;
}

/**
 * Lets PDFium use installed fonts for those that a document does not embed, because its own have only western
 * letters. The struct is FPDF_SYSFONTINFO of fpdf_sysfontinfo.h.
 */
function offerSystemFonts(pdfium: Pdfium): void {
  /** A font's handle is its index here, plus one. */
  const paths: string[] = [];
  const mapFont: CFunction = (_info, weight, italic, charset, _pitch, face) => {
    const name = Buffer.from(pdfium.HEAPU8.subarray(face, pdfium.HEAPU8.indexOf(0, face))).toString();
    const path = findSubstitute(name, weight, italic !== 0, charset);
    if (path === undefined || !existsSync(path)) return 0;
    return paths.indexOf(path) + 1 || paths.push(path);
  };
  const getFontData: CFunction = (_info, font, table, buffer, size) => {
    if (table !== 0) return 0;
    const bytes = readFileSync(paths[font - 1] ?? "");
    if (size >= bytes.length) pdfium.HEAPU8.set(bytes, buffer);
    return bytes.length;
  };
  const getFaceName: CFunction = (_info, font, buffer, size) => {
    const name = Buffer.from(`${paths[font - 1]}\0`);
    if (size >= name.length) pdfium.HEAPU8.set(name, buffer);
    return name.length;
  };
  const map = pdfium.addFunction(mapFont, "iiiiiiii");
  const data = pdfium.addFunction(getFontData, "iiiiii");
  const name = pdfium.addFunction(getFaceName, "iiiii");
  pdfium._FPDF_SetSystemFontInfo(allocateStruct(pdfium, [1, 0, 0, map, 0, data, name, 0, 0]));
}
