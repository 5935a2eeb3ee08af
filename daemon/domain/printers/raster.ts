// Describes the raster image formats that a printer accepts, and checks whether a raster document from a
// client matches one of them. Covers PWG raster (PWG 5102.4), Apple raster and PCLm.
import type { RasterFacts, Sides } from "../jobs/document.ts";
import type { Capabilities, SheetBack } from "./printer-capabilities.ts";

/** The two raster formats that the box reads and writes itself: PWG raster and Apple raster. */
export type RasterFormat = "image/pwg-raster" | "image/urf";

export const isRaster = (format: string): format is RasterFormat =>
  format === "image/pwg-raster" || format === "image/urf";

/** Pixel types that the box writes, by IPP's keywords. */
export type RasterType = "sgray_8" | "black_8" | "black_1" | "srgb_8" | "rgb_8" | "adobe-rgb_8";

/**
 * Pixel types to use for colour jobs and, in the next list, for grey jobs. Both lists have the best type
 * first.
 */
const colorTypes: readonly RasterType[] = ["srgb_8", "rgb_8", "adobe-rgb_8"];
const grayTypes: readonly RasterType[] = ["sgray_8", "black_8", ...colorTypes, "black_1"];

/** Says whether pixels of this type can have colour. */
export const isColorType = (type: string): boolean => !/^(s?gray|black)_/.test(type);

/**
 * The raster variants that a printer announces for one file format. An empty `types` or `dpi`, or an absent
 * `back`, means that the printer did not announce that detail.
 */
interface RasterSupport {
  readonly types: readonly string[];
  readonly dpi: readonly number[];
  readonly back: SheetBack | undefined;
}

function supportFor(format: string, printer: Capabilities): RasterSupport {
  const back = printer.backs?.[format as RasterFormat];
  if (format === "image/urf") return { types: printer.urfTypes ?? [], dpi: printer.urfDpi ?? [], back };
  if (format === "application/PCLm") return { types: [], dpi: printer.pclm?.dpi ?? [], back };
  // Older records keep the printer's own capitalisation of the types.
  const types = printer.raster?.types.map((type) => type.toLowerCase()) ?? [];
  return { types, dpi: printer.raster?.dpi ?? printer.urfDpi ?? [], back };
}

/** Chooses the pixel type for a printer; undefined where it takes none that the box can write. */
export function chooseType(
  format: RasterFormat,
  printer: Capabilities,
  isGray: boolean,
): RasterType | undefined {
  const { types } = supportFor(format, printer);
  return (isGray ? grayTypes : colorTypes).find((type) => types.length === 0 || types.includes(type));
}

/** Text needs this resolution; twice as much takes four times the time and space. */
const textDpi = 300;

/**
 * Chooses the resolution for a printer. If the document is already a raster at `sourceDpi`, that resolution
 * is kept if the printer supports it. Otherwise a whole multiple of it is preferred, which loses no detail.
 */
export function chooseDpi(format: string, printer: Capabilities, sourceDpi?: number): number {
  const ascending = supportFor(format, printer).dpi.toSorted((a, b) => a - b);
  if (ascending.length === 0) return sourceDpi ?? textDpi;
  const multiple = sourceDpi === undefined ? undefined : ascending.find((dpi) => dpi % sourceDpi === 0);
  return multiple ?? ascending.find((dpi) => dpi >= textDpi) ?? (ascending.at(-1) as number);
}

/**
 * Returns how a printer expects the back side of a duplex sheet to be oriented in a raster format. If the
 * printer reports this only for Apple raster, that value is used for the other raster formats too.
 */
export const sheetBackFor = (format: string, printer: Capabilities): SheetBack =>
  supportFor(format, printer).back ?? printer.backs?.["image/urf"] ?? "normal";

/**
 * Whether to send Apple raster instead of PWG raster. True if the printer fully describes its Apple raster
 * support, but omits details of its PWG raster support that this job needs.
 */
export function prefersUrf(printer: Capabilities, sides: Sides): boolean {
  if (!printer.formats.includes("image/urf")) return false;
  const hasOnlyUrfBack =
    printer.backs?.["image/pwg-raster"] === undefined && printer.backs?.["image/urf"] !== undefined;
  return (
    (printer.raster === undefined && printer.urfDpi !== undefined) ||
    (sides !== "one-sided" && hasOnlyUrfBack)
  );
}

/**
 * The direction of a raster page's pixels within a line, and of its lines down the page. 1 is the same
 * direction as on the front of a sheet, and -1 is reversed. PWG calls these CrossFeedTransform and
 * FeedTransform.
 */
export type Transform = readonly [across: 1 | -1, down: 1 | -1];

export const uprightTransform: Transform = [1, 1];

const backTransforms: Readonly<Record<SheetBack, Readonly<Partial<Record<Sides, Transform>>>>> = {
  normal: {},
  flipped: { "two-sided-long-edge": [1, -1], "two-sided-short-edge": [-1, 1] },
  rotated: { "two-sided-long-edge": [-1, -1] },
  "manual-tumble": { "two-sided-short-edge": [-1, -1] },
};

/** Returns the transform to apply to a job's back sides. */
export const backTransform = (back: SheetBack, sides: Sides): Transform =>
  backTransforms[back][sides] ?? uprightTransform;

interface RasterJob {
  readonly sides: Sides;
  readonly isGray: boolean;
}

/** Whether a printer can print this raster unchanged and as the job is priced. */
export function fitsPrinter(
  raster: RasterFacts,
  format: RasterFormat,
  printer: Capabilities,
  { sides, isGray }: RasterJob,
): boolean {
  const { types, dpi } = supportFor(format, printer);
  const hasUprightBacks =
    !raster.irregular && backTransform(sheetBackFor(format, printer), sides) === uprightTransform;
  return (
    (dpi.length === 0 || (raster.dpi !== undefined && dpi.includes(raster.dpi))) &&
    raster.types.every(
      (type) => (types.length === 0 || types.includes(type)) && !(isGray && isColorType(type)),
    ) &&
    raster.sides === sides &&
    raster.copies === 1 &&
    hasUprightBacks
  );
}
