// Finds drawings that contain themselves: forms within forms (ISO 32000-1 §8.10), cells of patterns, glyphs made of drawings, soft masks
// and the appearance of annotations. Engines follow each for minutes; here each is read once.
import type { PdfFile } from "./pdf-file.ts";
import {
  isArray,
  isDict,
  isName,
  isRef,
  PdfDamage,
  type PdfDict,
  PdfEndless,
  PdfTooLarge,
  type PdfValue,
} from "./pdf-syntax.ts";

/** Programs nest drawings a dozen deep. */
const deepest = 100;

/** Drawings that one of a page's own may lead to: an engine takes a tenth of a millisecond for each, or more. */
const mostDrawn = 250_000;
/** So many are drawn in a second, however few words ask for them. */
const fewDrawn = 10_000;
/** A map draws each of its symbols by a word; where so many drawings come of one, they multiply each other. */
const mostOfOne = 100;

/** Words of an expression that says when a layer is seen (§8.11.2.2); people choose among a handful. */
const mostTerms = 10_000;

/** Instructions of nested drawings that are read, all together. Beyond that a document is as large as it looks, and its engine has a time limit. */
const mostReadBytes = 128 * 1024 * 1024;

/** An operator that draws something with a name, and the category that lists its name. Text with such words in it does no harm. */
const uses = /\/([^\s()<>[\]{}/%]+)(?:\s+[-+.\d]+)?\s+(Do|gs|scn|SCN|Tf)(?![A-Za-z])/g;
const categories: Readonly<Record<string, string>> = {
  Do: "XObject",
  gs: "ExtGState",
  scn: "Pattern",
  SCN: "Pattern",
  Tf: "Font",
};

const drawing = new Set(Object.values(categories));

/**
 * Follows the drawings of all pages, and says whether any belongs to a layer.
 * Throws PdfEndless where one draws itself, or more than any engine ends with.
 */
export function checkNesting(
  file: PdfFile,
  pages: Iterable<readonly [resources: PdfValue, annotations: PdfValue | undefined]>,
): { readonly usesLayers: boolean } {
  const nesting = new Nesting(file);
  try {
    for (const page of pages) nesting.check(...page);
  } catch (error) {
    if (!(error instanceof PdfTooLarge)) throw error; // so much is packed into it that it is not drawn quickly, whatever it is
  }
  return { usesLayers: nesting.usesLayers };
}

class Nesting {
  usesLayers = false;
  readonly #file: PdfFile;
  /** Number of drawings that a stream leads to, itself included, by its object number; undefined while it is followed. */
  readonly #weights = new Map<number, number | undefined>();
  /** Resources that many pages and forms share are looked through once. */
  readonly #checked = new Set<number>();
  readonly #drawings = new Map<number, boolean>();
  #left = mostReadBytes;
  /** Words that draw something, as far as they were read. */
  #words = 0;

  constructor(file: PdfFile) {
    this.#file = file;
  }

  check(resources: PdfValue, annotations: PdfValue | undefined): void {
    if (!this.#isKnown(resources)) {
      const page = this.#dict(resources);
      this.#checkLayers(page);
      for (const category of drawing) {
        const named = page?.get(category) ?? null;
        if (!this.#isKnown(named))
          for (const value of this.#dict(named)?.values() ?? []) this.#weigh(category, value, page, 1);
      }
    }
    const all = this.#resolve(annotations);
    for (const annotation of isArray(all) ? all : []) {
      this.#checkExpression(this.#dict(annotation)?.get("OC"));
      const look = this.#dict(this.#dict(annotation)?.get("AP"))?.get("N") ?? null;
      const states = this.#dict(look);
      for (const each of states && !states.has("Subtype") ? states.values() : [look])
        this.#weigh("XObject", each, undefined, 1);
    }
  }

  #isKnown(value: PdfValue): boolean {
    if (!isRef(value)) return false;
    const isKnown = this.#checked.has(value.ref);
    this.#checked.add(value.ref);
    return isKnown;
  }

  /** Weight of the resources under a name in a category; a font counts as its heaviest glyph. */
  #weigh(category: string, value: PdfValue, outer: PdfDict | undefined, depth: number): number {
    return this.#streamsOf(category, value).reduce(
      (most, ref) => Math.max(most, this.#follow(ref, outer, depth)),
      0,
    );
  }

  /** Numbers of the streams with instructions that it draws. */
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
    if (depth > deepest) throw new PdfEndless("drawings are nested too deeply");
    this.#weights.set(ref, undefined);
    const weight = 1 + this.#within(ref, outer, depth);
    if (weight > Math.min(mostDrawn, Math.max(fewDrawn, mostOfOne * this.#words)))
      throw new PdfEndless("drawings multiply each other");
    this.#weights.set(ref, weight);
    return weight;
  }

  #within(ref: number, outer: PdfDict | undefined, depth: number): number {
    const dict = this.#dict({ ref, gen: 0 });
    this.#checkExpression(dict?.get("OC"));
    if (!dict || isPicture(dict)) return 0;
    const own = this.#dict(dict.get("Resources"));
    this.#checkLayers(own);
    const resources = own ?? outer;
    if (
      !resources ||
      ![...drawing].some((category) => this.#hasDrawings(category, resources.get(category) ?? null))
    )
      return 0;
    const instructions = this.#instructionsOf(ref);
    let weight = 0;
    for (const [, name = "", operator = ""] of instructions.matchAll(uses)) {
      this.#words += 1;
      const category = categories[operator] ?? "";
      const used = this.#dict(resources.get(category))?.get(plainName(name));
      const each = used === undefined ? 0 : this.#weigh(category, used, resources, depth + 1);
      // The amount of text in a font is not known: at most all instructions.
      weight += category === "Font" && each > 1 ? each * instructions.length : each;
      if (weight > mostDrawn) break;
    }
    return weight;
  }

  #checkLayers(resources: PdfDict | undefined): void {
    const named = resources?.get("Properties");
    if (named !== undefined && !this.#isKnown(named))
      for (const layer of this.#dict(named)?.values() ?? []) this.#checkExpression(layer);
  }

  /** An expression may name itself, too, and is worked out each time that something is drawn. */
  #checkExpression(layer: PdfValue | undefined): void {
    const dict = this.#dict(layer);
    this.usesLayers ||= isName(dict?.get("Type"), "OCG") || isName(dict?.get("Type"), "OCMD");
    const terms: PdfValue[] = [dict?.get("VE") ?? null];
    for (let seen = 0; terms.length > 0; seen++) {
      if (seen + terms.length > mostTerms) throw new PdfEndless("a layer's expression has no end");
      const term = this.#resolve(terms.pop());
      if (isArray(term)) terms.push(...term.slice(0, mostTerms + 1));
    }
  }

  /** Most forms hold text, lines and pictures only, and need not be read. */
  #hasDrawings(category: string, named: PdfValue): boolean {
    const known = isRef(named) ? this.#drawings.get(named.ref) : undefined;
    if (known !== undefined) return known;
    const has = [...(this.#dict(named)?.values() ?? [])].some((value) =>
      this.#streamsOf(category, value).some(
        (ref) => this.#weights.has(ref) || !isPicture(this.#dict({ ref, gen: 0 })),
      ),
    );
    if (isRef(named)) this.#drawings.set(named.ref, has);
    return has;
  }

  #instructionsOf(ref: number): string {
    try {
      const bytes = this.#file.readContentStream(ref, this.#left);
      this.#left -= bytes.length;
      return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1");
    } catch (error) {
      // A drawing that cannot be read here draws nothing, or its engine knows better.
      if (error instanceof PdfDamage || error instanceof PdfTooLarge) return "";
      throw error;
    }
  }

  #resolve(value: PdfValue | undefined): PdfValue {
    try {
      return this.#file.resolve(value);
    } catch (error) {
      if (error instanceof PdfDamage) return null;
      throw error;
    }
  }

  #dict(value: PdfValue | undefined): PdfDict | undefined {
    const resolved = this.#resolve(value);
    return isDict(resolved) ? resolved : undefined;
  }
}

const isPicture = (dict: PdfDict | undefined): boolean => isName(dict?.get("Subtype"), "Image");

const plainName = (name: string): string =>
  name.replace(/#([0-9a-fA-F]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
