// Estimates the colour of a PDF annotation or form field that has no appearance stream. It reads the
// dictionary entries from which Ghostscript draws the annotation (ISO 32000-1 §12.5.6, §12.7.3.3). A "shade"
// is the largest of red, green and blue minus the smallest, from 0 (grey) to 255.
import type { PdfFile } from "./pdf-file.ts";
import { isArray, isDict, isName, isRef, type PdfDict, type PdfValue } from "./pdf-syntax.ts";

/** Readers draw the standard stamps in red, green or blue, whatever colour the annotation names. */
const stampShade = 255;
/** How many levels of parent fields are searched above a widget. */
const maxFieldDepth = 32;

/**
 * Measures how colourful an annotation is, from 0 (grey) to 255. `annotation` is the item in the page's array
 * of annotations, and `dict` is its resolved dictionary. Notes, attachments, sounds and unknown kinds print
 * nothing, so they give 0.
 */
export function measureAnnotationShade(file: PdfFile, annotation: PdfValue, dict: PdfDict): number {
  const kind = file.lookUp(dict, "Subtype");
  const shadeOf = (...path: readonly string[]): number =>
    measureShade(readNumbers(file, file.lookUp(dict, ...path)));
  const borderShade = readBorderWidth(file, dict) > 0 ? shadeOf("C") : 0;
  switch (isName(kind) ? kind.name : "") {
    case "Link":
      return borderShade;
    case "Line":
    case "PolyLine":
      return Math.max(borderShade, hasClosedEnding(file, dict) ? shadeOf("IC") : 0);
    case "Square":
    case "Circle":
    case "Polygon":
      return Math.max(borderShade, shadeOf("IC"));
    case "Ink":
    case "Highlight":
    case "Underline":
    case "Squiggly":
    case "StrikeOut":
      return shadeOf("C");
    case "FreeText":
      return Math.max(shadeOf("C"), measureTextShade(file, annotation));
    case "Stamp":
      return stampShade;
    case "Widget":
      if (readFieldEntry(file, dict, "FT") === null) return 0;
      return Math.max(
        shadeOf("MK", "BG"),
        shadeOf("MK", "BC"),
        showsText(file, dict) ? measureTextShade(file, annotation) : 0,
      );
    default:
      return 0;
  }
}

/** Reads an entry of a form field, which may be inherited from its parents (§12.7.3.1). */
export function readFieldEntry(file: PdfFile, field: PdfValue, key: string): PdfValue {
  return file.lookUp(findFieldWith(file, field, key), key);
}

function findFieldWith(file: PdfFile, field: PdfValue, key: string): PdfValue {
  let current = field;
  for (let depth = 0; depth < maxFieldDepth; depth++) {
    const dict = file.lookUp(current);
    if (!isDict(dict)) return null;
    if (dict.has(key)) return current;
    current = dict.get("Parent") ?? null;
  }
  return null;
}

function showsText(file: PdfFile, field: PdfDict): boolean {
  const type = readFieldEntry(file, field, "FT");
  if (!isName(type, "Tx") && !isName(type, "Ch")) return false;
  const value = readFieldEntry(file, field, "V");
  return value instanceof Uint8Array ? value.length > 0 : value !== null;
}

/**
 * The shade of the last fill colour in the default appearance string (`DA`) of the annotation, a parent field
 * or the form.
 */
function measureTextShade(file: PdfFile, annotation: PdfValue): number {
  const root = file.xref.trailer.get("Root");
  const catalog = file.lookUp(root);
  const holder = findFieldWith(file, annotation, "DA") ?? (isDict(catalog) ? catalog.get("AcroForm") : null);
  const dict = file.lookUp(holder);
  const entry = isDict(dict) ? dict.get("DA") : null;
  const bytes = file.lookUp(entry);
  if (!(bytes instanceof Uint8Array)) return 0;
  const words = Buffer.from(file.decryptString(bytes, [entry, holder, root].find(isRef)))
    .toString("latin1")
    .split(/\s+|(?=\/)/);
  const at = words.findLastIndex((word) => word === "g" || word === "rg" || word === "k");
  const operands = words[at] === "rg" ? 3 : words[at] === "k" ? 4 : 0;
  return at < operands ? 0 : measureShade(words.slice(at - operands, at).map(Number));
}

/**
 * The border style (`BS`) overrides the older `Border` array, and the default width is one point (§12.5.4).
 */
function readBorderWidth(file: PdfFile, annotation: PdfDict): number {
  const style = file.lookUp(annotation, "BS");
  if (isDict(style)) {
    const width = file.lookUp(style, "W");
    return typeof width === "number" ? width : 1;
  }
  const border = file.lookUp(annotation, "Border");
  return isArray(border) ? (readNumbers(file, border)[2] ?? 0) : 1;
}

function hasClosedEnding(file: PdfFile, line: PdfDict): boolean {
  const endings = file.lookUp(line, "LE");
  return (
    isArray(endings) &&
    endings.some((ending) => isName(ending) && /^(Square|Circle|Diamond|R?ClosedArrow)$/.test(ending.name))
  );
}

function readNumbers(file: PdfFile, list: PdfValue): readonly number[] {
  const values = isArray(list) ? list.slice(0, 5).map((value) => file.lookUp(value)) : [];
  return values.filter((value) => typeof value === "number");
}

/**
 * Measures how far an RGB or CMYK colour is from grey, from 0 to 255. Any other number of components means
 * grey or transparent, and gives 0.
 */
function measureShade(components: readonly number[]): number {
  if (components.length !== 3 && components.length !== 4) return 0;
  const [first = 0, second = 0, third = 0, black = 0] = components.map((value) =>
    Math.min(1, Math.max(0, value || 0)),
  );
  return (Math.max(first, second, third) - Math.min(first, second, third)) * (1 - black) * 255;
}
