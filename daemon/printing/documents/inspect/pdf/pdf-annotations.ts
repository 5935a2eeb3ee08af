// Decides which annotations and form fields of a PDF page are printed (ISO 32000-1 §12.5).
import type { PdfFile } from "./pdf-file.ts";
import type { PdfLayers } from "./pdf-layers.ts";
import { isArray, isDict, isName, isRef, type PdfDict, type PdfRef, type PdfValue } from "./pdf-syntax.ts";

export interface PageBox {
  readonly left: number;
  readonly bottom: number;
  readonly right: number;
  readonly top: number;
}

export interface PageAnnotations {
  /** The annotations that are to be printed. */
  readonly printed: readonly PdfValue[];
  /** True if the page has an annotation that some reader would print. */
  readonly needsCorrection: boolean;
  /** True if the page shows highlights, notes or drawings on a screen that are not printed. */
  readonly hasUnprintedMarkup: boolean;
}

/** Annotation flags (§12.5.3, table 165). */
const hiddenFlag = 2;
const printFlag = 4;
const noViewFlag = 32;

/** The annotations with which a reader marks up a page (§12.5.6.2). */
const markupKinds =
  /^(Text|FreeText|Line|Square|Circle|Polygon|PolyLine|Highlight|Underline|Squiggly|StrikeOut|Stamp|Caret|Ink)$/;

/** Classifies the annotations of a page for printing; undefined if it has none. */
export function readAnnotations(
  file: PdfFile,
  page: PdfDict,
  layers: PdfLayers,
): PageAnnotations | undefined {
  const annotations = file.lookUp(page, "Annots");
  if (!isArray(annotations) || annotations.length === 0) return undefined;
  const printed: PdfValue[] = [];
  let needsCorrection = false;
  for (const annotation of annotations) {
    const dict = file.lookUp(annotation);
    if (!isDict(dict) || !hasPrintFlag(file, dict)) continue;
    const appearance = findAppearance(file, dict);
    if (appearance === undefined && isBorderlessLink(file, dict)) continue;
    needsCorrection = true;
    if (!layers.isPrinted(dict.get("OC")) || (appearance === undefined && isTransparent(file, dict)))
      continue;
    const marked = appearance === undefined && findMarkedArea(file, dict);
    if (marked) printed.push(new Map([...dict, ["Rect", marked]]));
    else if (!lacksState(file, dict)) printed.push(annotation);
    else if (appearance) printed.push(makeStamp(dict, appearance));
  }
  const hasUnprintedMarkup = annotations.some((each) => isUnprintedMarkup(file, file.lookUp(each), layers));
  return { printed, needsCorrection, hasUnprintedMarkup };
}

function isUnprintedMarkup(file: PdfFile, annotation: PdfValue | undefined, layers: PdfLayers): boolean {
  if (!isDict(annotation)) return false;
  const kind = file.lookUp(annotation, "Subtype");
  const flags = Number(file.lookUp(annotation, "F"));
  if (!isName(kind) || !markupKinds.test(kind.name) || flags & (printFlag | hiddenFlag | noViewFlag))
    return false;
  // AutoCAD lays an invisible square over each text of a plan.
  const isBlank =
    isTransparent(file, annotation) || (kind.name === "Square" && isBorderless(file, annotation));
  return layers.isPrinted(annotation.get("OC")) && (!isBlank || Boolean(findAppearance(file, annotation)));
}

/**
 * Returns the rectangle around the text that a highlight or an underline marks (§12.5.6.10). Readers draw it there, but
 * PDFium's flattening would stretch it over `Rect`, which some programs get wrong.
 */
function findMarkedArea(file: PdfFile, annotation: PdfDict): number[] | undefined {
  const points = file.lookUp(annotation, "QuadPoints");
  if (!isArray(points) || points.length < 8 || !points.every((n) => typeof n === "number")) return undefined;
  const axes = [0, 1].map((axis) => points.filter((_, i) => i % 2 === axis));
  return [Math.min, Math.max].flatMap((pick) => axes.map((values) => values.reduce((a, b) => pick(a, b))));
}

/** The border style (`BS`) overrides the older `Border` array, and the default width is one point (§12.5.4). */
const isBorderless = (file: PdfFile, annotation: PdfDict): boolean => {
  const border = file.lookUp(annotation, "Border");
  const width = file.lookUp(annotation, "BS", "W") ?? (isArray(border) ? file.lookUp(border[2]) : 1);
  return width === 0;
};

const isBorderlessLink = (file: PdfFile, annotation: PdfDict): boolean =>
  isName(file.lookUp(annotation, "Subtype"), "Link") && isBorderless(file, annotation);

function hasPrintFlag(file: PdfFile, annotation: PdfDict): boolean {
  const flags = file.lookUp(annotation, "F");
  return typeof flags === "number" && (flags & printFlag) !== 0 && (flags & hiddenFlag) === 0;
}

function isTransparent(file: PdfFile, annotation: PdfDict): boolean {
  const kind = file.lookUp(annotation, "Subtype");
  return file.lookUp(annotation, "CA") === 0 && !isName(kind, "Link") && !isName(kind, "Widget");
}

const isStream = (dict: PdfDict): boolean => dict.has("Length");

/**
 * Finds an annotation's normal appearance stream (ISO 32000-1 §12.5.5). An annotation can have one stream per
 * state, such as a ticked or empty checkbox. Returns null if the current state has no stream, so that nothing
 * is drawn. Returns undefined if the annotation has no appearance at all.
 */
function findAppearance(file: PdfFile, annotation: PdfDict): PdfRef | null | undefined {
  const appearances = file.lookUp(annotation, "AP");
  const normal = isDict(appearances) ? appearances.get("N") : undefined;
  const states = file.lookUp(normal);
  if (!isDict(states)) return undefined;
  if (isStream(states)) return isRef(normal) ? normal : undefined;
  const state = file.lookUp(annotation, "AS");
  const [onlyState] = states.size === 1 ? states.values() : [];
  const chosen = isName(state) ? states.get(state.name) : (onlyState ?? states.get("Off"));
  return isRef(chosen) ? chosen : null;
}

/** Of several appearances of which none is chosen, PDFium would draw the first, and so tick an empty checkbox. */
function lacksState(file: PdfFile, annotation: PdfDict): boolean {
  const normal = file.lookUp(annotation, "AP", "N");
  return isDict(normal) && !isStream(normal) && !isName(file.lookUp(annotation, "AS"));
}

function makeStamp(annotation: PdfDict, appearance: PdfRef): PdfDict {
  return new Map<string, PdfValue>([
    ["Type", { name: "Annot" }],
    ["Subtype", { name: "Stamp" }],
    ["F", printFlag],
    ["Rect", annotation.get("Rect") ?? null],
    ["AP", new Map([["N", appearance]])],
  ]);
}

/** Reads a rectangle (§7.9.5); undefined if it is invalid or has no area. */
export function readBox(file: PdfFile, value: PdfValue): PageBox | undefined {
  if (!isArray(value) || value.length < 4) return undefined;
  const [a, b, c, d] = value.slice(0, 4).map((corner) => file.lookUp(corner));
  if (typeof a !== "number" || typeof b !== "number" || typeof c !== "number" || typeof d !== "number")
    return undefined;
  const box = { left: Math.min(a, c), bottom: Math.min(b, d), right: Math.max(a, c), top: Math.max(b, d) };
  return box.right - box.left > 0 && box.top - box.bottom > 0 ? box : undefined;
}
