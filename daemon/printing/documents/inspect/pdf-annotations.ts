// Decides which annotations and form fields of a page are printed (ISO 32000-1 §12.5), and hands the engines only what both draw alike:
// appearance streams. Where an annotation has none, each reader makes up its own, so its colour is read from its entries instead.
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
  /** The page's annotations for a reader that prints it. */
  readonly printed: readonly PdfValue[];
  /** `printed` differs from the original annotations in a way that changes what Ghostscript prints. */
  readonly isRepaired: boolean;
  /** The printed ones that have an appearance, each as a plain stamp. */
  readonly stamps: readonly PdfDict[];
  /** Strongest colour of the others, from 0 (grey) to 255; undefined where there are none. */
  readonly shade: number | undefined;
}

/** §12.5.3, table 165. */
const hiddenFlag = 2;
const printFlag = 4;

/** Entries by which an annotation is drawn whatever its rectangle says. */
const ownCoordinates = ["L", "Vertices", "InkList", "QuadPoints"];

/** Sorts the annotations of a page; undefined where it has none. */
export function readAnnotations(
  file: PdfFile,
  page: PdfDict,
  box: PageBox,
  layers: PdfLayers,
): PageAnnotations | undefined {
  const all = file.lookUp(page, "Annots");
  if (!isArray(all) || all.length === 0) return undefined;
  const printed: PdfValue[] = [];
  const stamps: PdfDict[] = [];
  let isRepaired = false;
  let shade: number | undefined;
  for (const annotation of all) {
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
    // Readers draw the border of a link beside its appearance.
    const isMadeUp =
      appearance === undefined || (!replacement && isName(file.lookUp(dict, "Subtype"), "Link"));
    if (isMadeUp && isOnPage(file, dict, box))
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

/** The stream of the normal appearance (§12.5.5). null: its present state has none, and nothing is drawn; undefined: it has none at all. */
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

/** Ghostscript passes over an annotation without a kind or a state, and over a field without a type. Other readers draw them. */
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

/** Reads a rectangle (§7.9.5); undefined where it is none, or has no area. */
export function readBox(file: PdfFile, value: PdfValue): PageBox | undefined {
  if (!isArray(value) || value.length < 4) return undefined;
  const [a, b, c, d] = value.slice(0, 4).map((corner) => file.lookUp(corner));
  if (typeof a !== "number" || typeof b !== "number" || typeof c !== "number" || typeof d !== "number")
    return undefined;
  const box = { left: Math.min(a, c), bottom: Math.min(b, d), right: Math.max(a, c), top: Math.max(b, d) };
  return box.right - box.left > 0 && box.top - box.bottom > 0 ? box : undefined;
}
