// Reads the trays, paper types, bins, finishes and other options that an IPP printer announces (PWG 5100.1,
// 5100.2, 5100.7, 5100.13). Pure.
import { defined } from "#domain/defined.ts";
import {
  type Finisher,
  finishByNumber,
  finishNumbers,
  resolveFinish,
} from "#domain/jobs/options/finishings.ts";
import {
  isOptionName,
  type LoadedTray,
  type OptionCapabilities,
  orientations,
  scalings,
} from "#domain/jobs/options/print-options.ts";
import type { SizeRange } from "#domain/jobs/paper/custom-sizes.ts";
import { bareMediaName } from "#domain/jobs/paper/paper-size.ts";
import { collectionsOf, numberOf, numbersOf, rangesOf, textOf, textsOf } from "#ipp-protocol/build.ts";
import { collationKeywords, noFinishing, orientationNumber } from "#ipp-protocol/finishings.ts";
import { mediaBySize, parseMedia } from "#ipp-protocol/media.ts";
import type { Attribute, Group } from "#ipp-protocol/message.ts";

/** The printer attributes that {@link readOptions} needs. */
export const optionAttributes: readonly string[] = [
  "media-source-supported",
  "media-type-supported",
  "media-col-ready",
  "output-bin-supported",
  "finishings-supported",
  "orientation-requested-supported",
  "print-scaling-supported",
  "overrides-supported",
  "multiple-document-handling-supported",
];

/** Limits that keep a printer's record small. Office printers list up to 35 paper types. */
const maxNames = 64;
const maxLoadedTrays = 24;

/** Reads a printer's options. Empty lists are left out. */
export function readOptions(printer: Group | undefined): OptionCapabilities {
  const handlings = textsOf(printer, "multiple-document-handling-supported");
  const lists: OptionCapabilities = {
    trays: readNames(printer, "media-source-supported"),
    paperTypes: readNames(printer, "media-type-supported"),
    outputBins: readNames(printer, "output-bin-supported"),
    orientations: orientations.filter((each) =>
      numbersOf(printer, "orientation-requested-supported").includes(orientationNumber(each)),
    ),
    scalings: scalings.filter((each) => textsOf(printer, "print-scaling-supported").includes(each)),
    collations: (["collated", "uncollated"] as const).filter((each) =>
      handlings.includes(collationKeywords[each]),
    ),
    loaded: readLoadedTrays(printer),
  };
  const nonEmpty = Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0));
  return {
    ...nonEmpty,
    ...readFinishes(numbersOf(printer, "finishings-supported")),
    ...(textsOf(printer, "overrides-supported").includes("media-col") ? { takesPagePapers: true } : {}),
  };
}

/**
 * Reads an option's values, which printers send as IPP keywords or as IPP names. The value `auto` is dropped,
 * because it means the same as not setting the option on a job.
 */
const readNames = (printer: Group | undefined, attribute: string): readonly string[] =>
  [...new Set(textsOf(printer, attribute))]
    .filter((name) => name !== "auto" && isOptionName(name))
    .slice(0, maxNames);

/** Reads the supported finishes. A printer that does not list `none` is never asked for any finish. */
function readFinishes(numbers: readonly number[]): Pick<OptionCapabilities, "finishes" | "finishings"> {
  const finishes = [...new Set(numbers)].flatMap((number) => finishByNumber(number) ?? []);
  if (!numbers.includes(noFinishing) || finishes.length === 0) return {};
  const numberFor = (finisher: Finisher): number | undefined => {
    const finish = resolveFinish(finisher, finishes);
    return finish && finishNumbers[finish];
  };
  const finishings = defined({ staple: numberFor("staple"), punch: numberFor("punch") });
  return { finishes, ...(Object.keys(finishings).length === 0 ? {} : { finishings }) };
}

/** A plotter lists one range for each width of roll. */
const maxSizeRanges = 16;
/** The longest side that a paper's name can state. An endless roll may be given as the largest integer. */
const maxSideMm = 999_999;

/** Reads the ranges in `media-size-supported`. One with a fixed width is a roll. */
export function readSizeRanges(printer: Group | undefined): readonly SizeRange[] {
  const readSide = (size: readonly Attribute[], name: string): readonly [min: number, max: number] => {
    const fixed = numberOf(size, name) ?? 0;
    const { from, to } = rangesOf(size, name)[0] ?? { from: fixed, to: fixed };
    return [Math.max(0, from / 100), Math.min(maxSideMm, to / 100)];
  };
  const ranges = collectionsOf(printer, "media-size-supported").flatMap((size): SizeRange[] => {
    const [minWidth, maxWidth] = readSide(size, "x-dimension");
    const [minLength, maxLength] = readSide(size, "y-dimension");
    if (maxWidth <= 0 || maxLength <= minLength) return [];
    return [
      {
        kind: minWidth === maxWidth ? "roll" : "custom",
        min: [minWidth, minLength],
        max: [maxWidth, maxLength],
      },
    ];
  });
  return ranges.slice(0, maxSizeRanges);
}

/** Reads `media-col-ready`. Printers list one tray several times, once for each set of margins. */
export function readLoadedTrays(printer: Group | undefined): readonly LoadedTray[] {
  const sizes = textsOf(printer, "media-ready").flatMap((name) => parseMedia(name) ?? []);
  const nameIn = (entry: readonly Attribute[], member: string): string | undefined =>
    textsOf(entry, member).find((name) => name !== "auto" && isOptionName(name));
  const trays = new Map<string, LoadedTray>();
  for (const entry of collectionsOf(printer, "media-col-ready").slice(0, 4 * maxLoadedTrays)) {
    const tray = nameIn(entry, "media-source");
    if (tray === undefined) continue;
    const [size] = collectionsOf(entry, "media-size");
    const media =
      sizes.find(({ name }) => name === bareMediaName(textOf(entry, "media-size-name") ?? "")) ??
      mediaBySize(sizes, numberOf(size, "x-dimension") ?? 0, numberOf(size, "y-dimension") ?? 0);
    const loaded = { tray, ...defined({ media: media?.name, paperType: nameIn(entry, "media-type") }) };
    trays.set(JSON.stringify(loaded), loaded);
  }
  return [...trays.values()].slice(0, maxLoadedTrays);
}
