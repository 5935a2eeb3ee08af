// Writes the searchable PDF: the scan's own pages, each with Tesseract's invisible text. Also joins PDFs.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { deflateSync } from "node:zlib";
import type { PageBox } from "#printing/documents/inspect/pdf/pdf-annotations.ts";
import { PdfFile } from "#printing/documents/inspect/pdf/pdf-file.ts";
import { isRef, type PdfRef, type PdfValue } from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import { pdfAMetadata } from "./pdf-a.ts";
import { type CopyValue, PdfAssembly } from "./pdf-assembly.ts";
import { catalogOf, dictOf, listScannedPages, readContent, type ScannedPage } from "./scanned-pages.ts";

export interface SearchablePage {
  readonly page: ScannedPage;
  /** Tesseract's PDF, and the degrees by which the page was turned clockwise for it. */
  readonly text?: { readonly pdf: Uint8Array; readonly turn: number };
  /** The degrees by which the page is to be turned clockwise. */
  readonly turn: number;
}

const toDict = (entries: Readonly<Record<string, PdfValue>>): Map<string, PdfValue> =>
  new Map(Object.entries(entries));

/** Writes the `kept` pages of a file. Links to its other pages lead nowhere. */
export function writeSearchablePdf(
  file: PdfFile,
  kept: readonly SearchablePage[],
  isPdfA: boolean,
): Iterable<Uint8Array> {
  const assembly = new PdfAssembly();
  const layers = new TextLayers(assembly);
  const replacements = new Map<number, PdfValue>(listScannedPages(file).map(({ ref }) => [ref.ref, null]));
  const tree: PdfRef = assembly.add(() => ({
    value: toDict({ Type: { name: "Pages" }, Kids: kids, Count: kids.length }),
  }));
  const kids: PdfRef[] = kept.map((each) => {
    const ref = assembly.add(() => ({ value: buildPage(file, each, copy, layers).set("Parent", tree) }));
    replacements.set(each.page.ref.ref, ref);
    return ref;
  });
  const copy: CopyValue = assembly.copyFrom(file, replacements);
  // The scanner's metadata may claim a conformance that the new file does not have.
  const replacedKeys = ["Pages", "Metadata", ...(isPdfA ? ["OutputIntents"] : [])];
  const catalog = copyEntries(catalogOf(file), copy, replacedKeys).set("Pages", tree);
  const trailer = toDict({
    Root: assembly.add(() => ({ value: new Map([...catalog, ...(isPdfA ? addPdfAEntries(assembly) : [])]) })),
  });
  const info = file.xref.trailer.get("Info");
  if (isRef(info) && dictOf(file, info).size > 0) trailer.set("Info", copy(info));
  return assembly.write(trailer);
}

/** Writes the pages of several files, one after the other. */
export function writeJoinedPdf(files: readonly PdfFile[]): Iterable<Uint8Array> {
  const assembly = new PdfAssembly();
  const tree: PdfRef = assembly.add(() => ({
    value: toDict({ Type: { name: "Pages" }, Kids: kids, Count: kids.length }),
  }));
  const kids: PdfRef[] = files.flatMap((file) => {
    const pages = listScannedPages(file).map(({ ref, dict }): [number, PdfRef] => [
      ref.ref,
      assembly.add(() => ({ value: copyEntries(dict, copy, ["Parent"]).set("Parent", tree) })),
    ]);
    const copy: CopyValue = assembly.copyFrom(file, pages);
    return pages.map(([, page]) => page);
  });
  const catalog = toDict({ Type: { name: "Catalog" }, Pages: tree });
  return assembly.write(toDict({ Root: assembly.add(() => ({ value: catalog })) }));
}

const copyEntries = (
  dict: ReadonlyMap<string, PdfValue>,
  copy: CopyValue,
  except: readonly string[] = [],
): Map<string, PdfValue> =>
  new Map([...dict].filter(([key]) => !except.includes(key)).map(([key, value]) => [key, copy(value)]));

function buildPage(
  file: PdfFile,
  { page, text, turn }: SearchablePage,
  copy: CopyValue,
  layers: TextLayers,
): Map<string, PdfValue> {
  const ownResources = dictOf(file, page.dict.get("Resources"));
  const drawings = copyEntries(dictOf(file, ownResources.get("XObject")), copy);
  const contents = page.contents.map(copy);
  if (text) {
    let name = "Text";
    while (drawings.has(name)) name += "_";
    drawings.set(name, layers.addForm(text.pdf, buildTextMatrix(page.box, page.rotation + text.turn)));
    // The text is drawn first, because scanners do not always restore the graphics state after their picture.
    contents.unshift(layers.addCall(name));
  }
  const dict = copyEntries(page.dict, copy, ["Parent", "Resources", "Contents"])
    .set("Resources", copyEntries(ownResources, copy, ["XObject"]).set("XObject", drawings))
    .set("Rotate", (page.rotation + turn) % 360);
  return contents.length === 0 ? dict : dict.set("Contents", contents);
}

/** Maps the coordinates of a page that was turned clockwise by `degrees` back to the page's own. */
function buildTextMatrix({ left, bottom, right, top }: PageBox, degrees: number): readonly number[] {
  const matrices: Readonly<Record<number, readonly number[]>> = {
    90: [0, 1, -1, 0, right, bottom],
    180: [-1, 0, 0, -1, right, top],
    270: [0, -1, 1, 0, left, top],
  };
  return matrices[degrees % 360] ?? [1, 0, 0, 1, left, bottom];
}

/** Adds Tesseract's pages as form XObjects. They all have the same font, which is stored once. */
class TextLayers {
  readonly #assembly: PdfAssembly;
  #resources: PdfValue = null;

  constructor(assembly: PdfAssembly) {
    this.#assembly = assembly;
  }

  addForm(pdf: Uint8Array, matrix: readonly number[]): PdfRef {
    const file = new PdfFile(pdf);
    const [page] = listScannedPages(file);
    const content = page && readContent(file, page);
    if (!page || content === undefined) throw new Error("Tesseract wrote no page");
    this.#resources ??= this.#assembly.copyFrom(file)(file.lookUp(page.dict, "Resources"));
    const value = toDict({
      Type: { name: "XObject" },
      Subtype: { name: "Form" },
      BBox: [0, 0, page.box.right, page.box.top],
      Matrix: matrix,
      Resources: this.#resources,
      Filter: { name: "FlateDecode" },
    });
    const stream = deflateSync(Buffer.from(content, "latin1"));
    return this.#assembly.add(() => ({ value, stream }));
  }

  addCall(name: string): PdfRef {
    return this.#assembly.add(() => ({ value: new Map(), stream: Buffer.from(`/${name} Do\n`) }));
  }
}

function addPdfAEntries(assembly: PdfAssembly): Map<string, PdfValue> {
  const pdfkit = dirname(createRequire(import.meta.url).resolve("pdfkit"));
  const profile = readFileSync(join(pdfkit, "data", "sRGB_IEC61966_2_1.icc"));
  const intent = toDict({
    Type: { name: "OutputIntent" },
    S: { name: "GTS_PDFA1" },
    OutputConditionIdentifier: Buffer.from("sRGB IEC61966-2.1"),
    DestOutputProfile: assembly.add(() => ({ value: toDict({ N: 3 }), stream: profile })),
  });
  const metadata = assembly.add(() => ({
    value: toDict({ Type: { name: "Metadata" }, Subtype: { name: "XML" } }),
    stream: Buffer.from(pdfAMetadata),
  }));
  return toDict({ OutputIntents: [intent], Metadata: metadata });
}
