// Reads an IPP printer's per-format capabilities: its rasters (PWG 5102.4, Apple's `urf-supported`, PCLm),
// and the attributes that depend on `document-format` (RFC 8011 §4.2.5.1). Pure.
import { defined } from "#domain/defined.ts";
import { type FormatSupport, isStreamed } from "#domain/printers/format-support.ts";
import type { Capabilities, SheetBack } from "#domain/printers/printer-capabilities.ts";
import { booleanOf, findAttribute, numbersOf, rangesOf, textOf, textsOf } from "#ipp-protocol/build.ts";
import { type Group, type Resolution, tags } from "#ipp-protocol/message.ts";

/** The printer attributes that {@link readRasters} needs. */
export const rasterAttributes: readonly string[] = [
  "pwg-raster-document-type-supported",
  "pwg-raster-document-resolution-supported",
  "pwg-raster-document-sheet-back",
  "urf-supported",
  "pclm-source-resolution-supported",
  "pclm-strip-height-preferred",
  "pclm-strip-height-supported",
  "pclm-raster-back-side",
];

/** The printer attributes that {@link readFormatSupport} needs. */
export const formatAttributes = [
  "copies-supported",
  "sides-supported",
  "number-up-supported",
  "page-ranges-supported",
] as const;

const minDpi = 72;
const maxDpi = 4_800;
const maxValues = 32;
const maxStripHeight = 1_024;

/** The back-side transforms, in the order of Apple's DM1 to DM4. */
const sheetBacks: readonly SheetBack[] = ["normal", "flipped", "rotated", "manual-tumble"];

/** Apple's colour spaces with their PWG names. Apple counts bits per pixel, PWG bits per sample. */
const urfSpaces = new Map([
  ["W", { name: "sgray", samples: 1 }],
  ["DEVW", { name: "gray", samples: 1 }],
  ["SRGB", { name: "srgb", samples: 3 }],
  ["ADOBERGB", { name: "adobe-rgb", samples: 3 }],
  ["DEVRGB", { name: "rgb", samples: 3 }],
  ["DEVCMYK", { name: "cmyk", samples: 4 }],
]);

/** Splits the values of `urf-supported`, such as `RS300-600`, into their key and their numbers. */
function readUrf(printer: Group | undefined): ReadonlyMap<string, readonly number[]> {
  const matches = textsOf(printer, "urf-supported")
    .flatMap((value) => value.split(",", maxValues))
    .map((word) => /^([A-Z]+)(\d{1,5}(?:-\d{1,5}){0,7})$/.exec(word.trim().toUpperCase()));
  const urf = new Map<string, readonly number[]>();
  for (const [, key = "", numbers = ""] of matches.filter((match) => match !== null))
    urf.set(key, [...(urf.get(key) ?? []), ...numbers.split("-").map(Number)].slice(0, maxValues));
  return urf;
}

const isUsableDpi = (dpi: number): boolean => dpi >= minDpi && dpi <= maxDpi;

/** Reads the resolutions that are equal in both directions, in dots per inch. */
const readDpi = (printer: Group | undefined, name: string): readonly number[] =>
  (findAttribute(printer, name)?.values ?? [])
    .filter(({ tag }) => tag === tags.resolution)
    .map(({ value }) => value as Resolution)
    .filter(({ x, y, units }) => x === y && units === 3 && isUsableDpi(x))
    .map(({ x }) => x)
    .slice(0, maxValues);

const readBack = (printer: Group | undefined, name: string): SheetBack | undefined =>
  sheetBacks.find((back) => back === textOf(printer, name)?.toLowerCase());

/**
 * Reads the pixel types, resolutions and back-side transforms that a printer accepts. Keywords are
 * lower-cased, because Epson capitalises them.
 */
export function readRasters(
  printer: Group | undefined,
): Pick<Capabilities, "raster" | "urfDpi" | "urfTypes" | "pclm" | "backs"> {
  const types = textsOf(printer, "pwg-raster-document-type-supported")
    .map((type) => type.toLowerCase())
    .filter((type) => /^[a-z0-9-]{1,16}_\d{1,2}$/.test(type))
    .slice(0, maxValues);
  const dpi = readDpi(printer, "pwg-raster-document-resolution-supported");
  const urf = readUrf(printer);
  const urfDpi = urf.get("RS")?.filter(isUsableDpi) ?? [];
  const urfTypes = [...urfSpaces].flatMap(
    ([key, { name, samples }]) => urf.get(key)?.map((bits) => `${name}_${bits / samples}`) ?? [],
  );
  const backs = defined({
    "image/pwg-raster": readBack(printer, "pwg-raster-document-sheet-back"),
    "image/urf": sheetBacks[(urf.get("DM")?.[0] ?? 0) - 1],
    "application/PCLm": readBack(printer, "pclm-raster-back-side"),
  });
  return defined({
    raster: types.length > 0 && dpi.length > 0 ? { types, dpi } : undefined,
    urfDpi: urfDpi.length > 0 ? urfDpi : undefined,
    urfTypes: urfTypes.length > 0 ? urfTypes : undefined,
    pclm: readPclm(printer),
    backs: Object.keys(backs).length > 0 ? backs : undefined,
  });
}

function readPclm(printer: Group | undefined): Capabilities["pclm"] {
  const dpi = readDpi(printer, "pclm-source-resolution-supported");
  const heights = [
    ...numbersOf(printer, "pclm-strip-height-preferred"),
    ...numbersOf(printer, "pclm-strip-height-supported"),
  ];
  const stripHeight = heights.find((height) => height > 0 && height <= maxStripHeight);
  return dpi.length > 0 || stripHeight !== undefined ? { dpi, ...defined({ stripHeight }) } : undefined;
}

/**
 * Reads how many copies a printer can make of an Apple raster document (`CP` in `urf-supported`). The value
 * is ignored for print servers, which announce support for copies but print only one (OpenPrinting/cups
 * 1143).
 */
export function readUrfCopies(
  printer: Group | undefined,
  general: Pick<Capabilities, "copies" | "passesOn">,
): Pick<Capabilities, "byFormat"> {
  const copies = Math.min(readUrf(printer).get("CP")?.[0] ?? 1, general.copies);
  return copies > 1 && !general.passesOn ? { byFormat: { "image/urf": { copies } } } : {};
}

/**
 * Reads the attributes that may depend on the format. Any that the response omits are absent from the result.
 */
export function readFormatSupport(printer: Group | undefined): FormatSupport {
  const copies = [
    ...rangesOf(printer, "copies-supported").map(({ to }) => to),
    ...numbersOf(printer, "copies-supported"),
  ];
  const sides = textsOf(printer, "sides-supported");
  const numberUp = [
    ...numbersOf(printer, "number-up-supported"),
    ...rangesOf(printer, "number-up-supported").flatMap(({ from, to }) => layoutsBetween(from, to)),
  ];
  return defined({
    copies: copies.length > 0 ? copies.reduce((a, b) => Math.max(a, b), 1) : undefined,
    duplex: sides.length > 0 ? sides.includes("two-sided-long-edge") : undefined,
    numberUp: numberUp.length > 0 ? numberUp.filter((pages) => pages >= 1).slice(0, maxValues) : undefined,
    pageRanges: booleanOf(printer, "page-ranges-supported"),
  });
}

/** Expands a `number-up` range (PWG 5100.3 §3.2), up to 16 pages per side. */
const layoutsBetween = (from: number, to: number): number[] =>
  Array.from({ length: 16 }, (_, i) => i + 1).filter((pages) => pages >= from && pages <= to);

/**
 * Narrows a printer's capabilities using its response to a query about one document format. Capabilities are
 * never widened, because some printers ignore the format in the query and repeat their general response. That
 * response can claim support for copies although the printer cannot make copies of a raster document.
 */
export function withFormatSupport<T extends Capabilities>(
  printer: T,
  format: string,
  support: FormatSupport,
): T {
  const key = format.toLowerCase();
  const before = printer.byFormat?.[key];
  const copies = before?.copies ?? (isStreamed(format) ? 1 : printer.copies);
  const numberUp = printer.numberUp?.filter((pages) => support.numberUp?.includes(pages) ?? true);
  const limits = defined({
    copies: (support.copies ?? copies) < copies ? support.copies : undefined,
    duplex: printer.duplex && support.duplex === false ? false : undefined,
    numberUp: numberUp?.length === printer.numberUp?.length ? undefined : numberUp,
    pageRanges: printer.pageRanges && support.pageRanges === false ? false : undefined,
  });
  if (Object.keys(limits).length === 0) return printer;
  return { ...printer, byFormat: { ...printer.byFormat, [key]: { ...before, ...limits } } };
}
