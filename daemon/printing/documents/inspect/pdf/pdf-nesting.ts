// Detects PDF drawings that contain themselves or multiply without bound: nested forms (ISO 32000-1 §8.10),
// pattern cells, Type 3 glyphs, soft masks and annotation appearances. A rendering engine would follow them
// for minutes; this check reads each only once.
import type { PdfFile } from "./pdf-file.ts";
import { isPictureTooLarge } from "./pdf-pictures.ts";
import {
  isArray,
  isDict,
  isName,
  isRef,
  PdfDamage,
  type PdfDict,
  PdfEndless,
  PdfOvergrown,
  PdfTooLarge,
  type PdfValue,
  toLatin1,
  unescapeName,
} from "./pdf-syntax.ts";

/** Real programs nest drawings about a dozen deep. */
const maxDepth = 100;

/**
 * Limit on the nested drawings that one drawing on a page may expand to. An engine needs at least 0.1 ms for
 * each.
 */
const maxDrawings = 250_000;
/**
 * This many nested drawings are always allowed, even if only a few operators produce them, because they
 * render in a second.
 */
const alwaysAllowedDrawings = 10_000;
/**
 * The most nested drawings allowed per drawing operator. A legitimate document such as a street map uses one
 * operator per symbol. A higher ratio than this means that nested drawings multiply each other.
 */
const maxDrawingsPerOperator = 100;

/** Limit on the terms in a layer's visibility expression (§8.11.2.2). Real ones have a handful. */
const maxTerms = 10_000;

/**
 * Limit on the bytes of nested drawings that this check reads. A document beyond the limit is simply large,
 * and is left to the rendering engine's timeout.
 */
const maxReadBytes = 128 * 1024 * 1024;

/** Matches an operator that draws a named resource. A false match inside text does no harm. */
const drawOperatorPattern = /\/([^\s()<>[\]{}/%]+)(?:\s+[-+.\d]+)?\s+(Do|gs|scn|SCN|Tf)(?![A-Za-z])/g;
const categories: Readonly<Record<string, string>> = {
  Do: "XObject",
  gs: "ExtGState",
  scn: "Pattern",
  SCN: "Pattern",
  Tf: "Font",
};

const drawingCategories = new Set(Object.values(categories));

/**
 * Follows the nested drawings of all pages. Reports whether any belongs to a layer, and whether a picture is
 * too large to unpack. Throws PdfEndless if a drawing draws itself or expands to more than an engine could finish.
 */
export function checkNesting(
  file: PdfFile,
  pages: Iterable<readonly [resources: PdfValue, annotations: PdfValue | undefined]>,
): { readonly usesLayers: boolean; readonly hasHugePicture: boolean } {
  const nesting = new Nesting(file);
  try {
    for (const page of pages) nesting.check(...page);
  } catch (error) {
    // If the PDF has too much content to check, stop checking without refusing it. Such a document is slow to
    // render anyway.
    if (!(error instanceof PdfTooLarge)) throw error;
  }
  return { usesLayers: nesting.usesLayers, hasHugePicture: nesting.hasHugePicture };
}

class Nesting {
  usesLayers = false;
  hasHugePicture = false;
  readonly #file: PdfFile;
  /**
   * Maps the object number of each PDF stream to how many drawings the stream expands to, itself included.
   * The value is undefined while the stream is still being visited.
   */
  readonly #weights = new Map<number, number | undefined>();
  /** Object numbers of resources already checked, because many pages and forms share them. */
  readonly #checked = new Set<number>();
  readonly #checkedPictures = new Set<number>();
  readonly #hasDrawingsCache = new Map<number, boolean>();
  #bytesLeft = maxReadBytes;
  /** Number of drawing operators read so far. */
  #operatorCount = 0;

  constructor(file: PdfFile) {
    this.#file = file;
  }

  check(resources: PdfValue, annotations: PdfValue | undefined): void {
    if (!this.#wasChecked(resources)) {
      const page = this.#dict(resources);
      this.#checkLayers(page);
      for (const category of drawingCategories) {
        const entries = page?.get(category) ?? null;
        if (!this.#wasChecked(entries))
          for (const value of this.#dict(entries)?.values() ?? []) this.#weigh(category, value, page, 1);
      }
    }
    const annotationList = this.#file.lookUp(annotations);
    for (const annotation of isArray(annotationList) ? annotationList : []) {
      this.#checkExpression(this.#dict(annotation)?.get("OC"));
      const appearance = this.#dict(this.#dict(annotation)?.get("AP"))?.get("N") ?? null;
      const states = this.#dict(appearance);
      for (const each of states && !states.has("Subtype") ? states.values() : [appearance])
        this.#weigh("XObject", each, undefined, 1);
    }
  }

  #wasChecked(value: PdfValue): boolean {
    if (!isRef(value)) return false;
    const isKnown = this.#checked.has(value.ref);
    this.#checked.add(value.ref);
    return isKnown;
  }

  /**
   * Counts the nested drawings that one use of a PDF resource expands to (its weight). A font counts as its
   * heaviest glyph.
   */
  #weigh(category: string, value: PdfValue, outer: PdfDict | undefined, depth: number): number {
    return this.#streamsOf(category, value).reduce(
      (heaviest, ref) => Math.max(heaviest, this.#follow(ref, outer, depth)),
      0,
    );
  }

  /** The object numbers of the content streams that a resource draws. */
  #streamsOf(category: string, value: PdfValue): readonly number[] {
    if (category === "XObject" || category === "Pattern") return isRef(value) ? [value.ref] : [];
    const dict = this.#dict(value);
    if (category === "ExtGState") {
      const group = this.#dict(dict?.get("SMask"))?.get("G");
      return isRef(group) ? [group.ref] : [];
    }
    const glyphs = isName(dict?.get("Subtype"), "Type3") ? this.#dict(dict?.get("CharProcs")) : undefined;
    return [...(glyphs?.values() ?? [])].flatMap((glyph) => (isRef(glyph) ? [glyph.ref] : []));
  }

  #follow(ref: number, outer: PdfDict | undefined, depth: number): number {
    const known = this.#weights.get(ref);
    if (known !== undefined) return known;
    if (this.#weights.has(ref)) throw new PdfEndless("a drawing draws itself");
    if (depth > maxDepth) throw new PdfOvergrown("drawings are nested too deeply");
    this.#weights.set(ref, undefined);
    const weight = 1 + this.#weighContent(ref, outer, depth);
    if (
      weight >
      Math.min(maxDrawings, Math.max(alwaysAllowedDrawings, maxDrawingsPerOperator * this.#operatorCount))
    )
      throw new PdfOvergrown("drawings multiply each other");
    this.#weights.set(ref, weight);
    return weight;
  }

  #weighContent(ref: number, outer: PdfDict | undefined, depth: number): number {
    const dict = this.#dict({ ref, gen: 0 });
    this.#checkExpression(dict?.get("OC"));
    if (!dict || this.#checkPicture(ref)) return 0;
    const ownResources = this.#dict(dict.get("Resources"));
    this.#checkLayers(ownResources);
    const resources = ownResources ?? outer;
    if (
      !resources ||
      ![...drawingCategories].some((category) => this.#hasDrawings(category, resources.get(category) ?? null))
    )
      return 0;
    const instructions = this.#instructionsOf(ref);
    let weight = 0;
    for (const [, name = "", operator = ""] of instructions.matchAll(drawOperatorPattern)) {
      this.#operatorCount += 1;
      const category = categories[operator] ?? "";
      const used = this.#dict(resources.get(category))?.get(unescapeName(name));
      const each = used === undefined ? 0 : this.#weigh(category, used, resources, depth + 1);
      // The amount of text in this font is unknown, so assume one glyph per byte of the content stream.
      weight += category === "Font" && each > 1 ? each * instructions.length : each;
      if (weight > maxDrawings) break;
    }
    return weight;
  }

  #checkLayers(resources: PdfDict | undefined): void {
    const entries = resources?.get("Properties");
    if (entries !== undefined && !this.#wasChecked(entries))
      for (const layer of this.#dict(entries)?.values() ?? []) this.#checkExpression(layer);
  }

  /** A visibility expression can also refer to itself, and engines evaluate it for everything they draw. */
  #checkExpression(layer: PdfValue | undefined): void {
    const dict = this.#dict(layer);
    this.usesLayers ||= isName(dict?.get("Type"), "OCG") || isName(dict?.get("Type"), "OCMD");
    const terms: PdfValue[] = [dict?.get("VE") ?? null];
    for (let visited = 0; terms.length > 0; visited++) {
      if (visited + terms.length > maxTerms) throw new PdfEndless("a layer's expression has no end");
      const term = this.#file.lookUp(terms.pop());
      if (isArray(term)) terms.push(...term.slice(0, maxTerms + 1));
    }
  }

  /**
   * Says whether these resources include nested drawings. Most forms have only text, lines and images, and
   * need not be read.
   */
  #hasDrawings(category: string, entries: PdfValue): boolean {
    const known = isRef(entries) ? this.#hasDrawingsCache.get(entries.ref) : undefined;
    if (known !== undefined) return known;
    const has = [...(this.#dict(entries)?.values() ?? [])].some((value) =>
      this.#streamsOf(category, value).some((ref) => this.#weights.has(ref) || !this.#checkPicture(ref)),
    );
    if (isRef(entries)) this.#hasDrawingsCache.set(entries.ref, has);
    return has;
  }

  /** Returns false if the object is no picture. */
  #checkPicture(ref: number): boolean {
    if (this.#checkedPictures.has(ref)) return true;
    const dict = this.#dict({ ref, gen: 0 });
    if (!dict || !isName(dict.get("Subtype"), "Image")) return false;
    this.#checkedPictures.add(ref);
    this.hasHugePicture ||= isPictureTooLarge(this.#file, ref, dict);
    return true;
  }

  #instructionsOf(ref: number): string {
    try {
      const bytes = this.#file.readContentStream(ref, this.#bytesLeft);
      this.#bytesLeft -= bytes.length;
      return toLatin1(bytes);
    } catch (error) {
      // Treat an unreadable content stream as empty: it either draws nothing or is left for the rendering
      // engine to deal with.
      if (error instanceof PdfDamage || error instanceof PdfTooLarge) return "";
      throw error;
    }
  }

  #dict(value: PdfValue | undefined): PdfDict | undefined {
    const resolved = this.#file.lookUp(value);
    return isDict(resolved) ? resolved : undefined;
  }
}
