// Decides which layers of a PDF are printed (ISO 32000-1 §8.11), and rewrites them in the simplest form, on
// which all PDF readers agree. Without the rewrite, poppler and Ghostscript would ignore whether a layer is
// set to print. Ghostscript would also draw the forms and annotations of hidden layers.
import type { PdfFile } from "./pdf-file.ts";
import type { Correction } from "./pdf-repair.ts";
import { isArray, isDict, isName, isRef, type PdfDict, type PdfRef, type PdfValue } from "./pdf-syntax.ts";

/**
 * The most terms evaluated in one expression that decides whether layered content is visible. A document with
 * an endless expression is refused by the check in `pdf-nesting.ts`.
 */
const maxTerms = 1_000;

const emptyForm: PdfDict = new Map<string, PdfValue>([
  ["Type", { name: "XObject" }],
  ["Subtype", { name: "Form" }],
  ["BBox", [0, 0, 1, 1]],
]);

export class PdfLayers {
  readonly #file: PdfFile;
  readonly #catalog: PdfDict;
  readonly #layers: readonly PdfRef[];
  /** Print state of each layer, by its object number. */
  readonly #printed = new Map<number, boolean>();

  constructor(file: PdfFile, catalog: PdfDict) {
    this.#file = file;
    this.#catalog = catalog;
    const properties = catalog.get("OCProperties");
    this.#layers = this.#listRefs(file.lookUp(properties, "OCGs"));
    const startsOn = !isName(file.lookUp(properties, "D", "BaseState"), "OFF");
    const on = new Set(this.#listRefs(file.lookUp(properties, "D", "ON")).map(({ ref }) => ref));
    const off = new Set(this.#listRefs(file.lookUp(properties, "D", "OFF")).map(({ ref }) => ref));
    for (const layer of this.#layers) {
      const state =
        file.lookUp(layer, "Usage", "Print", "PrintState") ??
        file.lookUp(layer, "Usage", "View", "ViewState");
      this.#printed.set(
        layer.ref,
        isName(state) ? state.name !== "OFF" : !off.has(layer.ref) && (startsOn || on.has(layer.ref)),
      );
    }
  }

  /**
   * Says whether content with this /OC entry is printed. The entry is a layer, a membership dictionary, or
   * absent.
   */
  isPrinted(content: PdfValue | undefined): boolean {
    if (this.#layers.length === 0) return true;
    const known = isRef(content) ? this.#printed.get(content.ref) : undefined;
    if (known !== undefined) return known;
    const membership = this.#file.lookUp(content);
    return (
      !isDict(membership) || !isName(membership.get("Type"), "OCMD") || this.#evaluateMembership(membership)
    );
  }

  /**
   * Lists the replacement PDF objects that simplify the document's layers. They rewrite the catalog, the
   * layers and the membership dictionaries, and they empty the forms and images that are not printed.
   * `usesLayers` says that some page refers to a layer. In a document merged from several PDFs, the catalog
   * might no longer list such a layer, and the layer is then printed.
   */
  listCorrections(usesLayers: boolean): Correction[] {
    const root = this.#file.xref.trailer.get("Root");
    if ((this.#layers.length === 0 && !usesLayers) || !isRef(root)) return [];
    const defaults = new Map([
      ["ON", this.#layers.filter((layer) => this.isPrinted(layer))],
      ["OFF", this.#layers.filter((layer) => !this.isPrinted(layer))],
    ]);
    const properties = new Map<string, PdfValue>([
      ["OCGs", this.#layers],
      ["D", defaults],
    ]);
    const catalog = new Map([
      ...this.#catalog,
      ["OCProperties", this.#layers.length > 0 ? properties : null],
    ]);
    const corrections: Correction[] = [{ ref: root.ref, value: catalog }];
    for (const ref of this.#file.xref.entries.keys()) {
      const correction = this.#correctObject(ref);
      if (correction) corrections.push(correction);
    }
    return corrections;
  }

  #correctObject(ref: number): Correction | undefined {
    const dict = this.#file.lookUp({ ref, gen: 0 });
    if (!isDict(dict)) return undefined;
    if (isName(dict.get("Type"), "OCG"))
      return { ref, value: new Map([...dict].filter(([key]) => key !== "Usage" && key !== "Intent")) };
    if (isName(dict.get("Type"), "OCMD")) return { ref, value: this.#simplifyMembership(dict) };
    const isDrawing = isName(dict.get("Subtype"), "Form") || isName(dict.get("Subtype"), "Image");
    return isDrawing && !this.isPrinted(dict.get("OC"))
      ? { ref, value: emptyForm, bytes: new Uint8Array(0) }
      : undefined;
  }

  /**
   * Rewrites a PDF rule that makes content depend on several layers (an optional content membership
   * dictionary) as one that depends only on the first layer and has the same result in print.
   */
  #simplifyMembership(membership: PdfDict): PdfDict {
    const plain = new Map<string, PdfValue>([["Type", { name: "OCMD" }]]);
    const [first] = this.#layers;
    if (first === undefined) return plain;
    const policy = this.#evaluateMembership(membership) === this.isPrinted(first) ? "AnyOn" : "AnyOff";
    return plain.set("OCGs", [first]).set("P", { name: policy });
  }

  /**
   * Says whether content that depends on several layers through a membership dictionary is printed. The
   * dictionary's visibility expression (`VE`) overrides its list of layers. A dictionary that names no layers
   * hides nothing (ISO 32000-1 §8.11.2.2).
   */
  #evaluateMembership(membership: PdfDict): boolean {
    const expression = this.#file.lookUp(membership, "VE");
    if (isArray(expression)) return this.#evaluateExpression(expression, { terms: maxTerms });
    const listed = membership.get("OCGs");
    const members =
      isRef(listed) && this.#printed.has(listed.ref) ? [listed] : this.#listRefs(this.#file.lookUp(listed));
    const states = members.flatMap(({ ref }) => this.#printed.get(ref) ?? []);
    if (states.length === 0) return true;
    const policy = this.#file.lookUp(membership, "P");
    if (isName(policy, "AllOn")) return !states.includes(false);
    if (isName(policy, "AllOff")) return !states.includes(true);
    return states.includes(!isName(policy, "AnyOff"));
  }

  #evaluateExpression(term: PdfValue, budget: { terms: number }): boolean {
    const known = isRef(term) ? this.#printed.get(term.ref) : undefined;
    if (known !== undefined) return known;
    const expression = budget.terms-- > 0 ? this.#file.lookUp(term) : null;
    if (!isArray(expression)) return true;
    const [operator, ...operands] = expression;
    const states = operands
      .slice(0, Math.max(0, budget.terms))
      .map((operand) => this.#evaluateExpression(operand, budget));
    if (isName(operator, "Not")) return !states.includes(true);
    return isName(operator, "And") ? !states.includes(false) : states.includes(true);
  }

  #listRefs(list: PdfValue): readonly PdfRef[] {
    return isArray(list) ? list.filter(isRef) : [];
  }
}
