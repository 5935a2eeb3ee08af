// Walks the page tree of a PDF to find the real number and size of its pages. /Count is not trusted, because
// a document can say 1 and print 100. Any leaf that some reader would print counts as a page, even one with
// an empty /Kids.
import type { PaperSize } from "#domain/jobs/paper/paper-size.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { type PageAnnotations, type PageBox, readAnnotations, readBox } from "./pdf-annotations.ts";
import type { PdfFile } from "./pdf-file.ts";
import { PdfLayers } from "./pdf-layers.ts";
import { checkNesting } from "./pdf-nesting.ts";
import { maxPictureBytes } from "./pdf-pictures.ts";
import type { Correction } from "./pdf-repair.ts";
import { isArray, isDict, isName, isRef, type PdfDict, type PdfRef, type PdfValue } from "./pdf-syntax.ts";

export interface PdfPage {
  /** Width of the crop box, which is what is drawn, in points before rotation and user unit. */
  readonly width: number;
  readonly height: number;
  /**
   * The PDF's UserUnit: the factor by which `width` and `height` are scaled to give the printed size
   * (§7.7.3.3).
   */
  readonly userUnit: number;
  /** Quarter turns to the right with which the page is shown. */
  readonly turns: 0 | 1 | 2 | 3;
  readonly box: PageBox;
  readonly dict: PdfDict;
  /** The page's own or inherited resources, unresolved. */
  readonly resources: PdfValue;
}

/** A page's width and height in points, as a reader shows it. */
export const shownSizeOf = ({ width, height, userUnit, turns }: PdfPage): PaperSize =>
  turns % 2 === 0 ? [width * userUnit, height * userUnit] : [height * userUnit, width * userUnit];

export interface PdfPageTree {
  readonly pages: readonly PdfPage[];
  /** The numbers, from 1, of the pages with fields or annotations to draw into them. */
  readonly annotatedPages: readonly number[];
  /**
   * Replacement PDF objects to append to the document. They replace page tree nodes with a wrong /Count,
   * pages with annotations that are not printed, and layer definitions.
   */
  readonly corrections: readonly Correction[];
  /** True if PDF readers may differ on what the pages show. */
  readonly needsCorrection: boolean;
  readonly hasUnprintedMarkup: boolean;
}

/** A page with annotations. */
interface AnnotatedPage {
  readonly number: number;
  readonly ref: PdfValue;
  readonly page: PdfPage;
  readonly annotations: PageAnnotations;
}

/**
 * The most inner nodes that a PDF's page tree can have per page. Even a binary tree has only about one per
 * page, so a tree with many more has been padded on purpose.
 */
const nodesPerPage = 2;
const minNodeLimit = 10_000;

interface InheritedBoxes {
  readonly media: PdfValue;
  readonly crop: PdfValue;
  readonly rotate: PdfValue;
  /** The resources, left unresolved so that a shared reference is followed only once for all pages. */
  readonly resources: PdfValue;
}

interface Step {
  readonly value: PdfValue;
  readonly inherited: InheritedBoxes;
  readonly path: ReadonlySet<number>;
  readonly above: CountedNode | undefined;
}

/** A node of the PDF's page tree, and the number of pages found under it so far. */
interface CountedNode {
  readonly above: CountedNode | undefined;
  readonly ref: PdfRef | undefined;
  readonly dict: PdfDict;
  pages: number;
}

/**
 * Lists the pages of a PDF with their sizes, or refuses it. Throws PdfEndless if a page would never finish
 * rendering.
 */
export function walkPages(file: PdfFile, maxPages: number): PdfPageTree | Refusal {
  const root = file.resolve(file.xref.trailer.get("Root"));
  const catalog: PdfDict = isDict(root) ? root : new Map();
  const pages: PdfPage[] = [];
  const nodes: CountedNode[] = [];
  const layers = new PdfLayers(file, catalog);
  const annotated: AnnotatedPage[] = [];
  const steps: Step[] = [
    {
      value: catalog.get("Pages") ?? null,
      inherited: { media: null, crop: null, rotate: null, resources: null },
      path: new Set(),
      above: undefined,
    },
  ];
  for (let step = steps.pop(); step !== undefined; step = steps.pop()) {
    const dict = file.resolve(step.value);
    // Refuse a page tree with a missing branch, because some PDF readers print a blank page for it.
    if (!isDict(dict)) return refuse("document-damaged");
    const inherited = {
      media: resolveOwnEntry(file, dict, "MediaBox") ?? step.inherited.media,
      crop: resolveOwnEntry(file, dict, "CropBox") ?? step.inherited.crop,
      rotate: resolveOwnEntry(file, dict, "Rotate") ?? step.inherited.rotate,
      resources: dict.get("Resources") ?? step.inherited.resources,
    };
    const kids = kidsOf(file, dict, step.above === undefined);
    if (kids === "contradictory") return refuse("document-damaged");
    if (kids === undefined) {
      if (pages.length >= maxPages) return refuse("document-too-large", { maxPages });
      const page = describePage(file, dict, inherited);
      const number = pages.push(page);
      const annotations = readAnnotations(file, dict, layers);
      if (annotations) annotated.push({ number, ref: step.value, page, annotations });
      for (let node: CountedNode | undefined = step.above; node; node = node.above) node.pages += 1;
      continue;
    }
    const ref = isRef(step.value) ? step.value : undefined;
    if (ref && step.path.has(ref.ref)) return refuse("document-damaged");
    if (nodes.length >= Math.max(minNodeLimit, maxPages * nodesPerPage))
      return refuse("document-too-large", { maxPages });
    if (steps.length + kids.length > maxPages * nodesPerPage + minNodeLimit)
      return refuse("document-too-large", { maxPages });
    const node: CountedNode = { above: step.above, ref, dict, pages: 0 };
    nodes.push(node);
    const path = ref ? new Set(step.path).add(ref.ref) : step.path;
    if (path.size > maxTreeDepth) return refuse("document-unreadable");
    for (let i = kids.length - 1; i >= 0; i--)
      steps.push({ value: kids[i] ?? null, inherited, path, above: node });
  }
  if (pages.length === 0) return refuse("document-empty");
  const contents = pages.map(({ resources, dict }) => [resources, dict.get("Annots")] as const);
  const { usesLayers, hasHugePicture } = checkNesting(file, contents);
  if (hasHugePicture) return refuse("document-too-large", { unpacked: maxPictureBytes });
  return { pages, ...listCorrections(file, nodes, annotated, layers.listCorrections(usesLayers)) };
}

function listCorrections(
  file: PdfFile,
  nodes: readonly CountedNode[],
  annotated: readonly AnnotatedPage[],
  layerCorrections: readonly Correction[],
): Omit<PdfPageTree, "pages"> {
  const counts = nodes.flatMap(({ ref, dict, pages }): Correction[] =>
    ref && file.resolve(dict.get("Count")) !== pages
      ? [{ ref: ref.ref, value: new Map(dict).set("Count", pages) }]
      : [],
  );
  const changed = annotated.filter(({ annotations }) => annotations.needsCorrection);
  const annotations = changed.flatMap(({ ref, page, annotations: { printed } }): Correction[] => {
    const box = [page.box.left, page.box.bottom, page.box.right, page.box.top];
    // When PDFium draws annotations into a page, it overlooks what the page inherits.
    const own = { Annots: printed, MediaBox: box, CropBox: box, Resources: page.resources };
    return isRef(ref)
      ? [{ ref: ref.ref, value: new Map<string, PdfValue>([...page.dict, ...Object.entries(own)]) }]
      : [];
  });
  return {
    corrections: [...counts, ...annotations, ...layerCorrections],
    annotatedPages: changed.map(({ number }) => number),
    needsCorrection: layerCorrections.length > 0 || changed.length > 0,
    hasUnprintedMarkup: annotated.some(({ annotations }) => annotations.hasUnprintedMarkup),
  };
}

/**
 * Returns the children of a node in the page tree, or undefined if it is a page. PDF readers disagree on
 * ambiguous dictionaries: some go by /Kids, some by /Type. Whatever any reader would print counts as a page.
 * For example, Ghostscript and poppler print a /Page with empty /Kids, and a dictionary with an unknown
 * /Type. A page that has children gives `contradictory`. The root never counts as a page.
 */
function kidsOf(
  file: PdfFile,
  dict: PdfDict,
  isRoot: boolean,
): readonly PdfValue[] | "contradictory" | undefined {
  const kids = file.resolve(dict.get("Kids"));
  if (isRoot) return isArray(kids) ? kids : [];
  if (!isArray(kids)) return undefined;
  const type = file.resolve(dict.get("Type"));
  const isNode = isName(type, "Pages");
  if (kids.length === 0) return isNode ? kids : undefined;
  return isNode || type === null ? kids : "contradictory";
}

/** A balanced tree of 10 000 pages is 14 deep, so anything deeper than this is a degenerate chain. */
const maxTreeDepth = 256;

const resolveOwnEntry = (file: PdfFile, dict: PdfDict, key: string): PdfValue | undefined =>
  dict.has(key) ? file.resolve(dict.get(key)) : undefined;

export function findVisibleBox(file: PdfFile, inherited: Pick<InheritedBoxes, "media" | "crop">): PageBox {
  // For a page without a media box, PDF readers assume US Letter.
  const media = readBox(file, inherited.media) ?? { left: 0, bottom: 0, right: 612, top: 792 };
  const crop = readBox(file, inherited.crop) ?? media;
  const box = {
    left: Math.max(media.left, crop.left),
    bottom: Math.max(media.bottom, crop.bottom),
    right: Math.min(media.right, crop.right),
    top: Math.min(media.top, crop.top),
  };
  // A crop box outside the page is ignored.
  return box.right > box.left && box.top > box.bottom ? box : media;
}

function describePage(file: PdfFile, dict: PdfDict, inherited: InheritedBoxes): PdfPage {
  const { rotate, resources } = inherited;
  const box = findVisibleBox(file, inherited);
  const unit = file.resolve(dict.get("UserUnit"));
  const userUnit = typeof unit === "number" && unit > 0 && unit <= 1_000 ? unit : 1;
  const turns = ((typeof rotate === "number" ? rotate / 90 : 0) & 3) as PdfPage["turns"];
  return { width: box.right - box.left, height: box.top - box.bottom, userUnit, turns, box, dict, resources };
}
