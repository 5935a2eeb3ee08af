// Paper sizes, and the names that printers and clients give them.

/** The classes into which pages are sorted. `large` is one of `largeSheets`, and `other` is any other size. */
export type SizeClass =
  "a5" | "letter" | "a4" | "legal" | "ledger" | "a3" | "a2" | "a1" | "a0" | "large" | "other";

/** Paper for plans and posters. */
export const largeSizes = ["ledger", "a3", "large", "a2", "a1", "a0"] as const satisfies readonly SizeClass[];

/** Says whether a size class is Ledger, A3 or larger. */
export const isLarge = (size: SizeClass): boolean => (largeSizes as readonly SizeClass[]).includes(size);

/** Portrait width and height in points (1/72 inch). */
export type PaperSize = readonly [width: number, height: number];

/** Width and height in millimetres. */
export type Millimetres = readonly [width: number, height: number];

const pointsPerMillimetre = 72 / 25.4;

export const toPoints = ([width, height]: Millimetres): PaperSize => [
  width * pointsPerMillimetre,
  height * pointsPerMillimetre,
];

/** Converts a size to whole millimetres, the shorter side first. */
export const toMillimetres = (size: PaperSize): Millimetres => [
  Math.max(1, Math.round(Math.min(...size) / pointsPerMillimetre)),
  Math.max(1, Math.round(Math.max(...size) / pointsPerMillimetre)),
];

export const areaOf = ([width, height]: PaperSize): number => width * height;

/** The size of a page or of a printed side. */
export interface PageSize {
  readonly size: SizeClass;
  /** The dimensions of a page of size `other` or `large`, if they are known. The shorter side comes first. */
  readonly millimetres?: Millimetres;
}

/** Returns a page's width and height in points, if they are known. */
export const dimensionsOf = ({ size, millimetres }: PageSize): PaperSize | undefined =>
  paperSizes[size] ?? (millimetres && toPoints(millimetres));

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

/** Commercial paper larger than Legal that has no class of its own. */
export const largeSheets = {
  b4: [709, 1001],
  "jis-b4": [729, 1032],
  b3: [1001, 1417],
  b2: [1417, 2004],
  b1: [2004, 2835],
  b0: [2835, 4008],
  sra3: [907, 1276],
  "a3-plus": [932, 1369],
  "ansi-c": [1224, 1584],
  "ansi-d": [1584, 2448],
  "ansi-e": [2448, 3168],
  "arch-b": [864, 1296],
  "arch-c": [1296, 1728],
  "arch-d": [1728, 2592],
  "arch-e": [2592, 3456],
} as const satisfies Record<string, PaperSize>;

/** Relative tolerance for rounding and trimming. */
export const sizeTolerance = 0.03;
/** On paper longer than A3+, that share would be centimetres, so the tolerance is 3 mm. Both are in points. */
const poster = { minLength: 1400, tolerance: 9 };

/** Says whether two sizes are the same paper within the tolerance, in either orientation. */
export function isSameSize([a, b]: PaperSize, [c, d]: PaperSize): boolean {
  const isPoster = Math.max(c, d) > poster.minLength;
  const near = (length: number, reference: number): boolean =>
    Math.abs(length - reference) <= (isPoster ? poster.tolerance : reference * sizeTolerance);
  return near(Math.min(a, b), Math.min(c, d)) && near(Math.max(a, b), Math.max(c, d));
}

/** The size class of a page of `width` × `height` points, either way round. */
export function sizeClass(width: number, height: number): SizeClass {
  const size = [width, height] as const;
  const [named] = Object.entries(paperSizes).find(([, sheet]) => isSameSize(size, sheet)) ?? [];
  if (named !== undefined) return named as SizeClass;
  return Object.values(largeSheets).some((sheet) => isSameSize(size, sheet)) ? "large" : "other";
}

/** The unprintable margin at each edge, in points. */
const unprintableMargin = 18;

/** Whether a page fits on `sheet` without scaling. A4 and Letter count as interchangeable. */
export function fitsOn(pageSize: PageSize, sheet: PaperSize): boolean {
  const { size } = pageSize;
  const page = dimensionsOf(pageSize);
  if (page === undefined) return !isLarge(size);
  const on = sizeClass(...sheet);
  const isNear = (size === "a4" && on === "letter") || (size === "letter" && on === "a4");
  return isNear || page.every((side, i) => side <= (sheet[i] ?? 0) + 2 * unprintableMargin);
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

/** A self-describing name (PWG 5101.1 §5). Printers may add any suffix, such as `-auto` or `_borderless`. */
const mediaNamePattern = /^.*_(\d{1,6}(?:\.\d{1,6})?)x(\d{1,6}(?:\.\d{1,6})?)(mm|in)/i;

/** Returns a paper's name without its suffix. */
export const bareMediaName = (name: string): string => mediaNamePattern.exec(name)?.[0].toLowerCase() ?? name;

/** Returns the dimensions that a name states, whether it names a paper or a limit of custom sizes. */
export function millimetresInName(name: string): Millimetres | undefined {
  const [, width, height, unit] = mediaNamePattern.exec(name) ?? [];
  if (unit === undefined) return undefined;
  const scale = unit.toLowerCase() === "in" ? 25.4 : 1;
  return [Number(width) * scale, Number(height) * scale];
}

/** Whether a name states the smallest or largest size that a printer takes, and so is no paper. */
export const isSizeLimit = (name: string): boolean => /^(?:custom|roll)_(?:min|max)[_.-]/i.test(name);

/** Size of the paper with a name such as iso_a4_210x297mm. A roll of no stated length has none. */
export function sizeOfMedia(name: string): PaperSize | undefined {
  const [, width, height, unit = ""] = mediaNamePattern.exec(name) ?? [];
  const points = unit.toLowerCase() === "in" ? 72 : pointsPerMillimetre;
  const size = [Number(width) * points, Number(height) * points] as const;
  return areaOf(size) > 0 && !isSizeLimit(name) ? size : undefined;
}

/** The size of a side that is printed on the paper of this name. */
export function pageSizeOfMedia(media: string): PageSize {
  const size = mediaSize(media);
  const sheet = paperSizes[size] ? undefined : sizeOfMedia(media);
  return sheet ? { size, millimetres: toMillimetres(sheet) } : { size };
}

/** The size class of a PWG self-describing media name. */
export function mediaSize(media: string): SizeClass;
export function mediaSize(media: string | undefined): SizeClass | undefined;
export function mediaSize(media: string | undefined): SizeClass | undefined {
  if (media === undefined) return undefined;
  const size = sizeOfMedia(media);
  return size ? sizeClass(...size) : "other";
}

/** Standard papers in order of preference. Every printer has one of them. */
export const usualPapers: readonly string[] = ["iso_a4_210x297mm", "na_letter_8.5x11in"];
