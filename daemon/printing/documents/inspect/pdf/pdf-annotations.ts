// Decides which annotations and form fields of a PDF page are printed (ISO 32000-1 §12.5). PDFium and poppler
// are given only the annotations that have an appearance stream, because both draw those alike. For any other
// annotation each PDF reader invents its own look, so the colour is read from the annotation's dictionary
// instead.
import { measureAnnotationShade, readFieldEntry } from "./pdf-annotation-shade.ts";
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
  /** `printed` differs from the original annotations in a way that changes what Ghostscript prints. */
  readonly isRepaired: boolean;
  /** The printed annotations that have an appearance stream, each rewritten as a plain stamp. */
  readonly stamps: readonly PdfDict[];
  /**
   * How colourful the page's printed annotations without an appearance stream are, from 0 (grey) to 255. The
   * most colourful one counts. Undefined if there are no such annotations.
   */
  readonly shade: number | undefined;
}

/** Annotation flags (§12.5.3, table 165). */
const hiddenFlag = 2;
const printFlag = 4;

/** The keys of an annotation's dictionary that position it regardless of its `Rect`. */
const ownCoordinates = ["L", "Vertices", "InkList", "QuadPoints"];

/** Classifies the annotations of a page for printing; undefined if it has none. */
export function readAnnotations(
  file: PdfFile,
  page: PdfDict,
  box: PageBox,
  layers: PdfLayers,
): PageAnnotations | undefined {
  const annotations = file.lookUp(page, "Annots");
  if (!isArray(annotations) || annotations.length === 0) return undefined;
  const printed: PdfValue[] = [];
  const stamps: PdfDict[] = [];
  let isRepaired = false;
  let shade: number | undefined;
  for (const annotation of annotations) {
    const dict = file.lookUp(annotation);
    if (!isDict(dict) || !hasPrintFlag(file, dict)) continue;
    const appearance = findAppearance(file, dict);
    if (!layers.isPrinted(dict.get("OC")) || (appearance === undefined && isTransparent(file, dict))) {
      isRepaired = true;
      continue;
    }
    const stamp = appearance ? makeStamp(dict, appearance) : undefined;
    const replacement = stamp && lacksRequiredEntry(file, dict) ? stamp : undefined;
    isRepaired ||= replacement !== undefined;
    printed.push(replacement ?? annotation);
    if (stamp) stamps.push(stamp);
    // PDF readers draw a link's border in addition to its appearance.
    const isDrawnByReader =
      appearance === undefined || (!replacement && isName(file.lookUp(dict, "Subtype"), "Link"));
    if (isDrawnByReader && isOnPage(file, dict, box))
      shade = Math.max(shade ?? 0, measureAnnotationShade(file, annotation, dict));
  }
  return { printed, isRepaired, stamps, shade };
}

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

/**
 * Says whether an annotation lacks a dictionary entry without which Ghostscript skips it: its subtype, its
 * appearance state or, for a form field, its type. Other PDF readers still draw such annotations.
 */
function lacksRequiredEntry(file: PdfFile, annotation: PdfDict): boolean {
  const kind = file.lookUp(annotation, "Subtype");
  const normal = file.lookUp(annotation, "AP", "N");
  if (!isName(kind) || (isDict(normal) && !isStream(normal) && !isName(file.lookUp(annotation, "AS"))))
    return true;
  return kind.name === "Widget" && readFieldEntry(file, annotation, "FT") === null;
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

function isOnPage(file: PdfFile, annotation: PdfDict, page: PageBox): boolean {
  if (ownCoordinates.some((key) => annotation.has(key))) return true;
  const box = readBox(file, file.lookUp(annotation, "Rect"));
  return (
    box !== undefined &&
    box.left < page.right &&
    box.right > page.left &&
    box.bottom < page.top &&
    box.top > page.bottom
  );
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
