// Rolls and custom sizes. A printer states them among its papers as pairs of names, such as
// `roll_min_210x279mm` and `roll_max_914x18000mm` (PWG 5101.1).
import { areaOf, isSizeLimit, type Millimetres, millimetresInName } from "./paper-size.ts";

/** Sizes that a printer takes. The width runs across the paper's path. */
export interface SizeRange {
  readonly kind: "custom" | "roll";
  readonly min: Millimetres;
  readonly max: Millimetres;
}

/** Clients and printers round inches and points differently. */
const toleranceMm = 0.6;
/** Some office printers state their limits ten times too large, so that their shortest paper exceeds a metre. */
const maxShortestLengthMm = 1000;
/** The length assumed of a roll that states none, which is that of a roll of 300 feet. */
const rollLengthMm = 91_440;
/** A printer that takes the width of A2 is a plotter, even if it does not speak of rolls. */
const minPlotterWidthMm = 420;
/** CUPS states a width of 35 metres for an office printer whose driver sets no limit. */
const maxCustomWidthMm = 2000;

/** Reads the ranges among a printer's paper names. */
export function listSizeRanges(media: readonly string[]): readonly SizeRange[] {
  const limits = media.filter(isSizeLimit).map((name) => name.toLowerCase());
  return limits.flatMap((name): SizeRange[] => {
    const [, prefix, label] = /^(custom|roll)_max([^_]*)_/.exec(name) ?? [];
    const [width, length] = millimetresInName(name) ?? [];
    if (prefix === undefined || !width || (prefix === "custom" && width > maxCustomWidthMm)) return [];
    const min = millimetresInName(limits.find((each) => each.startsWith(`${prefix}_min${label}_`)) ?? "") ?? [
      1, 1,
    ];
    const max = [width, length || rollLengthMm] as const;
    const isPlausible = min[0] <= max[0] && min[1] <= Math.min(max[1], maxShortestLengthMm);
    return isPlausible ? [{ kind: prefix === "roll" ? "roll" : "custom", min, max }] : [];
  });
}

const formatSize = (size: Millimetres): string =>
  `${size.map((side) => Number(side.toFixed(2))).join("x")}mm`;

/** Returns the two names that state a range. `label` tells several ranges of one kind apart. */
export const nameSizeRange = ({ kind, min, max }: SizeRange, label = ""): readonly string[] => [
  `${kind}_min${label}_${formatSize(min)}`,
  `${kind}_max${label}_${formatSize(max)}`,
];

/** Names a custom size. */
export const nameCustomSize = (size: Millimetres): string => `custom_${formatSize(size)}_${formatSize(size)}`;

/** Whether the printer makes these sizes by itself. An office printer waits until somebody feeds it such a sheet. */
export const isCutToSize = (range: SizeRange): boolean => range.kind === "roll" || isPlotterRange(range);

/** Whether these are the sizes of a plotter, as opposed to an office printer or one for labels. */
export const isPlotterRange = ({ max }: SizeRange): boolean => max[0] >= minPlotterWidthMm;

/** Returns the width of the widest roll among the loaded papers, whose names are like `roll_current_610x0mm`. */
export function findLoadedWidth(mediaReady: readonly string[]): number | undefined {
  const rolls = mediaReady.filter((name) => name.startsWith("roll_"));
  return Math.max(0, ...rolls.map((name) => millimetresInName(name)?.[0] ?? 0)) || undefined;
}

/** Limits ranges to the sizes that can be cut from a roll of this width. */
export const narrowSizeRanges = (ranges: readonly SizeRange[], width: number): readonly SizeRange[] =>
  ranges
    .filter(({ min }) => min[0] <= Math.ceil(width + toleranceMm))
    .map(({ kind, min, max }) => ({ kind, min, max: [Math.max(min[0], Math.min(max[0], width)), max[1]] }));

/** Whether two sizes differ only by rounding, in either orientation. */
export const isExactSize = (a: Millimetres, b: Millimetres): boolean =>
  Math.abs(Math.min(...a) - Math.min(...b)) <= toleranceMm &&
  Math.abs(Math.max(...a) - Math.max(...b)) <= toleranceMm;

/** Finds the smallest paper within the ranges that holds a page, turned if need be. */
export function findSmallestCut(ranges: readonly SizeRange[], [a, b]: Millimetres): Millimetres | undefined {
  const cut = ({ min, max }: SizeRange, width: number, length: number): Millimetres[] =>
    width > max[0] + toleranceMm || length > max[1] + toleranceMm
      ? []
      : [[Math.min(max[0], Math.max(min[0], width)), Math.min(max[1], Math.max(min[1], length))]];
  return ranges
    .flatMap((range) => [...cut(range, a, b), ...cut(range, b, a)])
    .toSorted((one, other) => areaOf(one) - areaOf(other))[0];
}

/** Names the paper of exactly this size, if the ranges include it. */
export function findCustomSize(ranges: readonly SizeRange[], size: Millimetres): string | undefined {
  const cut = findSmallestCut(ranges, size);
  return cut && isExactSize(cut, size) ? nameCustomSize(cut) : undefined;
}

/** Returns, for each kind, the one range that includes all of these. */
export const mergeSizeRanges = (ranges: readonly SizeRange[]): readonly SizeRange[] =>
  [...Map.groupBy(ranges, ({ kind }) => kind)].map(([kind, all]) => ({
    kind,
    min: [Math.min(...all.map(({ min }) => min[0])), Math.min(...all.map(({ min }) => min[1]))],
    max: [Math.max(...all.map(({ max }) => max[0])), Math.max(...all.map(({ max }) => max[1]))],
  }));
