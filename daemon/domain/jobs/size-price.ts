// The price of one printed side by its size: a factor on the price of A4, or its area or length.
import type { Money } from "../money/money.ts";
import {
  areaOf,
  dimensionsOf,
  isLarge,
  isSameSize,
  largeSheets,
  type PageSize,
  type PaperSize,
  paperSizes,
  type SizeClass,
  sizeTolerance,
  toMillimetres,
} from "./paper-size.ts";

/** Commercial paper that can have a price, although it has no class of its own. */
const furtherSheets = {
  a6: [298, 420],
  b5: [499, 709],
  "jis-b5": [516, 729],
  executive: [522, 756],
  folio: [612, 936],
  ...largeSheets,
} as const satisfies Record<string, PaperSize>;

/** `large` stands for the sizes above Legal that have no class, and `other` for the smaller ones. */
export type PricedSize = SizeClass | keyof typeof furtherSheets;

const sheets = Object.entries({ ...paperSizes, ...furtherSheets }) as [PricedSize, PaperSize][];

export const pricedSizes: readonly PricedSize[] = [...sheets.map(([name]) => name), "large", "other"];

export type SizeFactors = Readonly<Partial<Record<PricedSize, number>>>;

/** The highest factor, in permille. A higher one is more likely a mistake than a price. */
export const maxSizeFactor = 100_000;

export const largeFormatMeasures = ["area", "length"] as const;

/** Prices of a square metre of a page, or of a metre of its longer side. */
export interface LargeFormatPrices {
  readonly by: (typeof largeFormatMeasures)[number];
  readonly mono: Money;
  readonly color: Money;
}

export interface SizePrices {
  /** Price of one black A4 impression; `color` is that of a colour one. */
  readonly mono: Money;
  readonly color: Money;
  /** Factors of sizes other than A4, in permille: `{ a3: 2000 }`. */
  readonly sizes: SizeFactors;
  /** Prices of the printed sides that are larger than A3 and have no factor. */
  readonly largeFormat?: LargeFormatPrices;
}

/** A side costs `unitPrice` × `permille` / 1000. */
export interface SidePrice extends PageSize {
  /** Price of an A4 impression or, with `by`, of a square metre or a metre. */
  readonly unitPrice: Money;
  /** The size's factor or, with `by`, the side's area or length in thousandths of that unit. */
  readonly permille: number;
  readonly by?: LargeFormatPrices["by"];
}

const areaOfClass = (size: SizeClass): number => areaOf(paperSizes[size] ?? [0, 0]);
const exceeds = (area: number, size: SizeClass): boolean => area > areaOfClass(size) * (1 + sizeTolerance);

/** Whether a side is larger than A3. */
export const isPoster = (side: PageSize): boolean => exceeds(areaOf(dimensionsOf(side) ?? [0, 0]), "a3");

/** A document can state any size. No roll holds this many permille, and the limit keeps them a safe integer. */
const maxPermille = 1e9;
const toPermille = (exact: number): number => Math.min(maxPermille, Math.round(exact));

/** Prices one side. Every size above Legal that has no class is billed and reported as `large`. */
export function priceSide(side: PageSize & { readonly color: boolean }, prices: SizePrices): SidePrice {
  const { sizes, largeFormat } = prices;
  const ink = side.color ? "color" : "mono";
  const dimensions = dimensionsOf(side) ?? [0, 0];
  const area = areaOf(dimensions);
  const size = side.size === "other" && exceeds(area, "legal") ? "large" : side.size;
  const billed = side.millimetres ? { size, millimetres: side.millimetres } : { size };
  const own = (side.millimetres && findSheetFactor(dimensions, sizes)) ?? sizes[size];
  if (own !== undefined || !largeFormat || !isPoster(side))
    return { ...billed, unitPrice: prices[ink], permille: own ?? borrowFactor(size, area, sizes) };
  const { by } = largeFormat;
  const [width, length] = toMillimetres(dimensions);
  return {
    ...billed,
    by,
    unitPrice: largeFormat[ink],
    permille: toPermille(by === "area" ? (width * length) / 1000 : length),
  };
}

/** Finds the factor of the commercial paper that a page has. ISO and JIS sizes are so close that both may match. */
function findSheetFactor(page: PaperSize, sizes: SizeFactors): number | undefined {
  const distance = (sheet: PaperSize): number => Math.abs(areaOf(sheet) - areaOf(page));
  const [nearest] = sheets
    .filter(([name, sheet]) => sizes[name] !== undefined && isSameSize(page, sheet))
    .toSorted(([, a], [, b]) => distance(a) - distance(b));
  return nearest && sizes[nearest[0]];
}

/**
 * Returns the factor of a size that has none: the highest among A4 and the sizes that are no larger. A large
 * page counts as the first of A3 to A0 that covers its area, and beyond A0 it costs in proportion.
 */
function borrowFactor(size: SizeClass, area: number, sizes: SizeFactors): number {
  const highestUpTo = (limit: number): number =>
    Math.max(1000, ...sheets.map(([name, sheet]) => (areaOf(sheet) <= limit ? (sizes[name] ?? 0) : 0)));
  if (size === "a4") return 1000;
  if (!isLarge(size)) return highestUpTo(area);
  const covering = (["a3", "a2", "a1", "a0"] as const).find((each) => !exceeds(area, each));
  const factorOf = (sheet: SizeClass): number =>
    Math.max(highestUpTo(areaOfClass(sheet)), sizes.other ?? 0, sheet === "a3" ? 0 : (sizes.large ?? 0));
  const factor = covering ? factorOf(covering) : toPermille((factorOf("a0") * area) / areaOfClass("a0"));
  return Math.max(factor, highestUpTo(area));
}

/** Carries a change from `previous` to `current` over to the scheduled prices that were not to change. */
export function rebaseLargeFormat(
  previous: LargeFormatPrices | undefined,
  current: LargeFormatPrices | undefined,
  scheduled: LargeFormatPrices | undefined,
): LargeFormatPrices | undefined {
  const stays = (part: keyof LargeFormatPrices): boolean => scheduled?.[part] === previous?.[part];
  if (!stays("by")) return scheduled;
  if (stays("mono") && stays("color")) return current;
  if (!current || current.by !== scheduled?.by) return scheduled;
  return {
    by: current.by,
    mono: (stays("mono") ? current : scheduled).mono,
    color: (stays("color") ? current : scheduled).color,
  };
}
