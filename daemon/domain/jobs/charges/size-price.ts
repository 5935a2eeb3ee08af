// The price of one printed side: its own in the tariff, a factor on the price of A4, or its area or length.
import type { Money } from "#domain/money/money.ts";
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
} from "../paper/paper-size.ts";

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

export const inks = ["mono", "color"] as const;
export type Ink = (typeof inks)[number];

/** Names a kind of side: `a3.color`, or `a3.color.duplex` in a two-sided print. */
export type TariffKey = `${PricedSize}.${Ink}${"" | ".duplex"}`;

/** Prices of one side, for the kinds of side that factors do not describe. */
export type Tariff<Price = Money> = Readonly<Partial<Record<TariffKey, Price>>>;

export const toTariffKey = (size: PricedSize, ink: Ink, isDuplex: boolean): TariffKey =>
  `${size}.${ink}${isDuplex ? ".duplex" : ""}`;

/** One-sided A4 has no key, since its prices are `mono` and `color`. */
export const listTariffKeys = (size: PricedSize): TariffKey[] =>
  inks.flatMap((ink) => (size === "a4" ? [true] : [false, true]).map((each) => toTariffKey(size, ink, each)));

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
  /** Price factor for duplex impressions, in permille. Defaults to 1000. */
  readonly duplex?: number;
  /** These prices come before the factors. */
  readonly tariff?: Tariff;
  /** Prices of the printed sides that are larger than A3 and have neither a price nor a factor. */
  readonly largeFormat?: LargeFormatPrices;
}

/** A side costs `unitPrice` × `permille` / 1000 × `duplex` / 1000. */
export interface SideRate {
  /** Price of an A4 impression, of this kind of side in the tariff or, with `by`, of a square metre or a metre. */
  readonly unitPrice: Money;
  /** The size's factor or, with `by`, the side's area or length in thousandths of that unit. */
  readonly permille: number;
  /** The duplex factor in permille, if one applies. */
  readonly duplex?: number;
}

export interface SidePrice extends SideRate, PageSize {
  readonly by?: LargeFormatPrices["by"];
}

/** The unrounded cost of a side in millionths of Money, for comparisons. */
export const costOfRate = ({ unitPrice, permille, duplex = 1000 }: SideRate): number =>
  unitPrice * permille * duplex;

const areaOfClass = (size: SizeClass): number => areaOf(paperSizes[size] ?? [0, 0]);
const exceeds = (area: number, size: SizeClass): boolean => area > areaOfClass(size) * (1 + sizeTolerance);

/** Whether a side is larger than A3. */
export const isPoster = (side: PageSize): boolean => exceeds(areaOf(dimensionsOf(side) ?? [0, 0]), "a3");

/** A document can state any size. No roll holds this many permille, and the limit keeps them a safe integer. */
const maxPermille = 1e9;
const toPermille = (exact: number): number => Math.min(maxPermille, Math.round(exact));

/** What sides of one ink cost in a one-sided or a two-sided print. */
interface Rates {
  readonly a4: SideRate;
  /** Returns undefined for a size that has neither a price nor a factor. */
  readonly of: (size: PricedSize) => SideRate | undefined;
  /** The rate for a one-sided price. */
  readonly at: (unitPrice: Money) => SideRate;
}

export function ratesOf(prices: SizePrices, ink: Ink, isDuplex: boolean): Rates {
  const { sizes, tariff, duplex = 1000 } = prices;
  const at = (unitPrice: Money): SideRate =>
    isDuplex && duplex !== 1000 ? { unitPrice, permille: 1000, duplex } : { unitPrice, permille: 1000 };
  const findInTariff = (size: PricedSize): SideRate | undefined => {
    const twoSided = isDuplex ? tariff?.[toTariffKey(size, ink, true)] : undefined;
    if (twoSided !== undefined) return { unitPrice: twoSided, permille: 1000 };
    const oneSided = tariff?.[toTariffKey(size, ink, false)];
    return oneSided === undefined ? undefined : at(oneSided);
  };
  const a4 = findInTariff("a4") ?? at(prices[ink]);
  const of = (size: PricedSize): SideRate | undefined => {
    const permille = sizes[size];
    return findInTariff(size) ?? (permille === undefined ? undefined : { ...a4, permille });
  };
  return { a4, of, at };
}

/** Prices one side. Every size above Legal that has no class is billed and reported as `large`. */
export function priceSide(
  side: PageSize & { readonly color: boolean },
  prices: SizePrices,
  isDuplex: boolean,
): SidePrice {
  const { largeFormat } = prices;
  const ink = side.color ? "color" : "mono";
  const rates = ratesOf(prices, ink, isDuplex);
  const dimensions = dimensionsOf(side) ?? [0, 0];
  const area = areaOf(dimensions);
  const size = side.size === "other" && exceeds(area, "legal") ? "large" : side.size;
  const billed = side.millimetres ? { size, millimetres: side.millimetres } : { size };
  // A tariff's base prices are those of either office paper, however dear a smaller size is.
  const isBase = size === "a4" || (size === "letter" && Object.keys(prices.tariff ?? {}).length > 0);
  const own =
    (side.millimetres && findSheetRate(dimensions, rates)) ??
    rates.of(size) ??
    (isBase ? rates.a4 : undefined);
  if (own || !largeFormat || !isPoster(side)) return { ...billed, ...(own ?? borrowRate(size, area, rates)) };
  const { by } = largeFormat;
  const [width, length] = toMillimetres(dimensions);
  return {
    ...billed,
    by,
    ...rates.at(largeFormat[ink]),
    permille: toPermille(by === "area" ? (width * length) / 1000 : length),
  };
}

/** Finds the rate of the commercial paper that a page has. ISO and JIS sizes are so close that both may match. */
function findSheetRate(page: PaperSize, rates: Rates): SideRate | undefined {
  const distance = (sheet: PaperSize): number => Math.abs(areaOf(sheet) - areaOf(page));
  const [nearest] = sheets
    .filter(([name, sheet]) => isSameSize(page, sheet) && rates.of(name))
    .toSorted(([, a], [, b]) => distance(a) - distance(b));
  return nearest && rates.of(nearest[0]);
}

/** Where pages are free, the higher factor counts as dearer. */
const dearer = (a: SideRate, b: SideRate | undefined): SideRate =>
  b && (costOfRate(b) - costOfRate(a) || b.permille - a.permille) > 0 ? b : a;

/**
 * Returns the rate of a size that has none: the dearest among A4 and the sizes that are no larger. A large
 * page counts as the first of A3 to A0 that covers its area, and beyond A0 it costs in proportion.
 */
function borrowRate(size: SizeClass, area: number, rates: Rates): SideRate {
  const dearestUpTo = (limit: number): SideRate =>
    sheets
      .map(([name, sheet]) => (areaOf(sheet) <= limit ? rates.of(name) : undefined))
      .reduce(dearer, rates.a4);
  if (!isLarge(size)) return dearestUpTo(area);
  const covering = (["a3", "a2", "a1", "a0"] as const).find((each) => !exceeds(area, each));
  const odd = [rates.of("other"), covering === "a3" ? undefined : rates.of("large")];
  const rate = odd.reduce(dearer, dearestUpTo(areaOfClass(covering ?? "a0")));
  const permille = covering ? rate.permille : toPermille((rate.permille * area) / areaOfClass("a0"));
  return dearer({ ...rate, permille }, dearestUpTo(area));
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
