// Paper sizes, and the choice of a printer's paper for a document. The same choice is sent to the printer,
// shown to the user and priced.

/**
 * Paper sizes that have their own price or label. `large` is any other size above Legal; `other` is
 * everything else and is priced as A4.
 */
export type SizeClass =
  | "a5"
  | "letter"
  | "a4"
  | "legal"
  | "ledger"
  | "a3"
  | "a2"
  | "a1"
  | "a0"
  | "large"
  | "other";

/** Paper for plans and posters, smallest first. Each costs at least as much as the previous one. */
export const largeSizes = ["ledger", "a3", "large", "a2", "a1", "a0"] as const satisfies readonly SizeClass[];

/** Says whether a size class is Ledger, A3 or larger. */
export const isLarge = (size: SizeClass): boolean => rankOfLarge(size) >= 0;

/** The place of a size in `largeSizes`, or -1. */
export const rankOfLarge = (size: SizeClass): number => (largeSizes as readonly SizeClass[]).indexOf(size);

/** Portrait width and height in points (1/72 inch). */
export type PaperSize = readonly [width: number, height: number];

/** Dimensions of the named size classes. */
export const paperSizes: Readonly<Partial<Record<SizeClass, PaperSize>>> = {
  a5: [419.528, 595.276],
  letter: [612, 792],
  a4: [595.276, 841.89],
  legal: [612, 1008],
  ledger: [792, 1224],
  a3: [841.89, 1190.55],
  a2: [1190.55, 1683.78],
  a1: [1683.78, 2383.94],
  a0: [2383.94, 3370.39],
};

/** Paper larger than Legal that has no price of its own: B4 to B0, SRA3 and A3+, ANSI C to E, Arch B to E. */
const largeSheets: readonly PaperSize[] = [
  [709, 1001],
  [729, 1032],
  [1001, 1417],
  [1417, 2004],
  [2004, 2835],
  [2835, 4008],

  [907, 1276],
  [932, 1369],
  [1224, 1584],
  [1584, 2448],
  [2448, 3168],

  [864, 1296],
  [1296, 1728],
  [1728, 2592],
  [2592, 3456],
];

/** Relative tolerance for rounding and trimming. No two commercial sizes are closer than this. */
const tolerance = 0.03;

/** Says whether two sizes are the same paper within the tolerance, in either orientation. */
export function isSameSize([a, b]: PaperSize, [c, d]: PaperSize): boolean {
  const near = (length: number, reference: number): boolean =>
    Math.abs(length - reference) <= reference * tolerance;
  return near(Math.min(a, b), Math.min(c, d)) && near(Math.max(a, b), Math.max(c, d));
}

/** The size class of a page of `width` × `height` points, either way round. */
export function sizeClass(width: number, height: number): SizeClass {
  const size = [width, height] as const;
  const [named] = Object.entries(paperSizes).find(([, sheet]) => isSameSize(size, sheet)) ?? [];
  if (named !== undefined) return named as SizeClass;
  return largeSheets.some((sheet) => isSameSize(size, sheet)) ? "large" : "other";
}

/** The unprintable margin at each edge, in points. */
const unprintableMargin = 18;

/**
 * Whether a page fits on `sheet` without scaling. A4 and Letter count as interchangeable. `odd` gives the
 * dimensions of size `other` or `large`.
 */
export function fitsOn(size: SizeClass, odd: PaperSize | undefined, sheet: PaperSize): boolean {
  const page = paperSizes[size] ?? odd;
  if (page === undefined) return !isLarge(size);
  const on = sizeClass(...sheet);
  const isNear = (size === "a4" && on === "letter") || (size === "letter" && on === "a4");
  return isNear || page.every((side, i) => side <= (sheet[i] ?? 0) + 2 * unprintableMargin);
}

/** Classifies page sizes, and tracks whether all pages of no named size have the same dimensions. */
export class OddSizes {
  #odd: PaperSize | undefined;
  #differ = false;

  classOf(width: number, height: number): SizeClass {
    const size = sizeClass(width, height);
    if (paperSizes[size] === undefined) {
      this.#odd ??= [width, height];
      this.#differ ||= !isSameSize(this.#odd, [width, height]);
    }
    return size;
  }

  get facts(): { readonly odd?: PaperSize } {
    const [width = 0, height = 0] = (this.#differ ? undefined : this.#odd) ?? [];
    return width > 0 && height > 0 ? { odd: [Math.min(width, height), Math.max(width, height)] } : {};
  }
}

/** The papers that users can choose, with their PWG media names. */
export const selectablePapers = {
  a5: "iso_a5_148x210mm",
  a4: "iso_a4_210x297mm",
  a3: "iso_a3_297x420mm",
  letter: "na_letter_8.5x11in",
  legal: "na_legal_8.5x14in",
  ledger: "na_ledger_11x17in",
} as const satisfies Partial<Record<SizeClass, string>>;
export type ChosenPaper = keyof typeof selectablePapers;

const pointsPer: Readonly<Record<string, number>> = { mm: 72 / 25.4, in: 72 };

/** Size in a self-describing name such as iso_a4_210x297mm (PWG 5101.1 §5). */
export function sizeOfMedia(name: string): PaperSize | undefined {
  const [, width, height, unit = ""] =
    /_(\d{1,4}(?:\.\d{1,4})?)x(\d{1,4}(?:\.\d{1,4})?)(mm|in)$/.exec(name) ?? [];
  const points = pointsPer[unit];
  return points === undefined ? undefined : [Number(width) * points, Number(height) * points];
}

/** The size class of a PWG self-describing media name. */
export function mediaSize(media: string): SizeClass;
export function mediaSize(media: string | undefined): SizeClass | undefined;
export function mediaSize(media: string | undefined): SizeClass | undefined {
  if (media === undefined) return undefined;
  const size = sizeOfMedia(media);
  return size ? sizeClass(...size) : "other";
}

/** The papers that a printer reports; `media` is empty if it reports none. */
export interface PrinterPaper {
  readonly media: readonly string[];
  readonly mediaDefault?: string;
}

/** Pages of one size, and how many. */
interface PagesOfSize {
  readonly size: SizeClass;
  readonly count: number;
}

/** Standard papers in order of preference. Every printer has one of them. */
export const usualPapers: readonly string[] = ["iso_a4_210x297mm", "na_letter_8.5x11in"];
const largePapers: readonly string[] = [
  "na_ledger_11x17in",
  "iso_a3_297x420mm",
  "iso_a2_420x594mm",
  "iso_a1_594x841mm",
  "iso_a0_841x1189mm",
];

/**
 * Picks substitute paper if the printer lacks one of the document's page sizes. The first choice is the
 * document's most common page size. For posters, the next is the next larger paper, or the printer's largest.
 * The last resort is the printer's default. Returns undefined if no substitute is needed or the printer's
 * papers are unknown.
 */
export function chooseSubstitutePaper(
  pages: readonly PagesOfSize[],
  odd: PaperSize | undefined,
  printer: PrinterPaper,
): string | undefined {
  if (printer.media.length === 0) return undefined;
  const findPaper = (size: SizeClass): string | undefined =>
    printer.media.find((each) => isPaperFor(each, size, odd));
  if (pages.every(({ size }) => findPaper(size) !== undefined)) return undefined;
  const commonestSize = pages.toSorted((a, b) => b.count - a.count)[0]?.size ?? "other";
  return (
    findPaper(commonestSize) ??
    (isLarge(commonestSize) ? chooseLargePaper(commonestSize, printer) : undefined) ??
    chooseStandardPaper(printer)
  );
}

function isPaperFor(media: string, size: SizeClass, odd: PaperSize | undefined): boolean {
  if (size !== "other" && size !== "large") return mediaSize(media) === size;
  const sheet = sizeOfMedia(media);
  return odd !== undefined && sheet !== undefined && isSameSize(sheet, odd);
}

function chooseLargePaper(size: SizeClass, { media }: PrinterPaper): string | undefined {
  const all = largePapers.filter((each) => media.includes(each));
  return all.find((each) => rankOfLarge(mediaSize(each)) >= rankOfLarge(size)) ?? all.at(-1);
}

function chooseStandardPaper({ media, mediaDefault = "" }: PrinterPaper): string | undefined {
  const defaultSize = mediaSize(mediaDefault);
  if (media.includes(mediaDefault) && (defaultSize === "a4" || defaultSize === "letter")) return mediaDefault;
  return usualPapers.find((each) => media.includes(each));
}
