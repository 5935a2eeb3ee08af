// Strictly validates the result from an inspector process, because the untrusted document may have
// compromised that process.
import { defined } from "#domain/defined.ts";
import {
  type DocumentFacts,
  maxTicketCopies,
  type Page,
  type RasterFacts,
  type Reflow,
  type Sides,
  type SizeClass,
} from "#domain/jobs/document.ts";
import { type DriverSettings, driverOptions, removedCommands } from "#domain/jobs/driver-file.ts";
import { allFinishes } from "#domain/jobs/options/finishings.ts";
import { isOptionName } from "#domain/jobs/options/print-options.ts";
import { maxOddSizes, maxPagesWithPlaces, type OddSizeFacts } from "#domain/jobs/paper/odd-sizes.ts";
import { type PaperSize, paperSizes } from "#domain/jobs/paper/paper-size.ts";
import { type DocumentCode, type Refusal, refuse } from "#domain/refusal.ts";
import { toPjlPaper } from "#printing/printers/drivers/pjl/pjl-paper.ts";

export interface InspectorResult {
  readonly found: DocumentFacts | Refusal;
  /**
   * True if the process that inspected the document must not be reused, for example because a rendering
   * engine in it crashed.
   */
  readonly spent: boolean;
  /** The inspector's current memory use, in bytes. */
  readonly resident: number;
}

const sizes: ReadonlySet<unknown> = new Set<SizeClass>([
  ...(Object.keys(paperSizes) as SizeClass[]),
  "large",
  "other",
]);
const sides: ReadonlySet<unknown> = new Set<Sides>([
  "one-sided",
  "two-sided-long-edge",
  "two-sided-short-edge",
]);
const refusals: ReadonlySet<unknown> = new Set<DocumentCode>([
  "document-damaged",
  "document-dynamic-form",
  "document-empty",
  "document-font-missing",
  "document-format-not-supported",
  "document-locked",
  "document-password-error",
  "document-portfolio",
  "document-protected",
  "document-out-of-memory",
  "document-too-large",
  "document-unreadable",
]);

const maxEngineNameLength = 32;

/** Parses an inspector's result; undefined if it is malformed. */
export function parseInspectorResult(payload: Uint8Array, maxPages: number): InspectorResult | undefined {
  try {
    const value: unknown = JSON.parse(new TextDecoder().decode(payload));
    if (!isObject(value) || typeof value.resident !== "number" || typeof value.spent !== "boolean")
      return undefined;
    const found = parseFactsOrRefusal(value.found, maxPages);
    return found && { found, spent: value.spent, resident: value.resident };
  } catch {
    return undefined;
  }
}

function parseFactsOrRefusal(value: unknown, maxPages: number): DocumentFacts | Refusal | undefined {
  if (!isObject(value)) return undefined;
  if ("refused" in value)
    return refusals.has(value.refused)
      ? refuse(value.refused as DocumentCode, parseNumbers(value.with))
      : undefined;
  const {
    pages,
    copiesInside,
    sidesInside,
    mediaInside,
    across,
    odd,
    estimated,
    driver,
    needsCorrection,
    engine,
  } = value;
  if (!Array.isArray(pages) || pages.length < 1 || pages.length > maxPages || !pages.every(isPage))
    return undefined;
  if (!Number.isInteger(copiesInside) || Number(copiesInside) < 1 || Number(copiesInside) > maxTicketCopies)
    return undefined;
  if (typeof engine !== "string" || engine.length > maxEngineNameLength) return undefined;
  if (sidesInside !== undefined && !sides.has(sidesInside)) return undefined;
  if (mediaInside !== undefined && (typeof mediaInside !== "string" || toPjlPaper(mediaInside) === undefined))
    return undefined;
  const raster = parseRaster(value.raster);
  if (value.raster !== undefined && raster === undefined) return undefined;
  return {
    pages: pages.map(({ color, size, tinted }) => ({ color, size, ...(tinted === true ? { tinted } : {}) })),
    copiesInside: Number(copiesInside),
    ...(sidesInside === undefined ? {} : { sidesInside: sidesInside as Sides }),
    ...defined({ mediaInside, raster }),
    ...(across === true ? { across } : {}),
    ...(isSize(odd) ? { odd } : {}),
    ...parseMixedSizes(value["mixedSizes"]),
    ...(estimated === true ? { estimated } : {}),
    ...(isObject(value["reflow"]) ? { reflow: parseReflow(value["reflow"], pages.length) } : {}),
    ...(isObject(driver) ? { driver: parseDriver(driver, pages.length) } : {}),
    ...(needsCorrection === true ? { needsCorrection } : {}),
    engine,
  };
}

const parseReflow = (
  { pages, replacedFont, linkedPicture }: Record<string, unknown>,
  counted: number,
): Reflow =>
  defined({
    pages: isObject(pages) && isCount(pages["stated"]) ? { stated: pages["stated"], counted } : undefined,
    replacedFont: replacedFont === true || undefined,
    linkedPicture: linkedPicture === true || undefined,
  });

function parseMixedSizes(value: unknown): OddSizeFacts {
  if (!isObject(value)) return {};
  const { sizes, places } = value;
  if (!Array.isArray(sizes) || sizes.length > maxOddSizes || !sizes.every(isSize)) return {};
  if (typeof places !== "string" || places.length > maxPagesWithPlaces || /[^0-9a-z]/.test(places)) return {};
  return { mixedSizes: { sizes, places } };
}

function parseDriver(value: Record<string, unknown>, pages: number): DriverSettings {
  const filterKnown = <T>(known: readonly T[], list: unknown): readonly T[] | undefined =>
    Array.isArray(list) ? known.filter((each) => list.includes(each)) : undefined;
  const flag = (name: keyof DriverSettings): true | undefined => value[name] === true || undefined;
  const { paperType, tray, blankBackEvery: length } = value;
  return defined({
    options: filterKnown(driverOptions, value["options"]),
    removed: filterKnown(removedCommands, value["removed"]),
    finishes: filterKnown(allFinishes, value["finishes"]),
    paperType: typeof paperType === "string" && isOptionName(paperType) ? paperType : undefined,
    tray: typeof tray === "string" && isOptionName(tray) ? tray : undefined,
    gray: flag("gray"),
    hasGrayCommand: flag("hasGrayCommand"),
    hasColorCommand: flag("hasColorCommand"),
    hasHeader: flag("hasHeader"),
    needsServer: flag("needsServer"),
    copiesInDocument: flag("copiesInDocument"),
    copiesIncluded: flag("copiesIncluded"),
    blankBackEvery:
      typeof length === "number" && length > 0 && length % 2 === 0 && pages % length === 0
        ? length
        : undefined,
  });
}

const maxRasterTypes = 32;
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 1;
const isRasterType = (value: unknown): value is string =>
  typeof value === "string" && /^[a-z-]{1,16}_\d{1,2}$/.test(value);

function parseRaster(value: unknown): RasterFacts | undefined {
  if (!isObject(value)) return undefined;
  const { dpi, types, copies, irregular, repeats, landscapeWidth } = value;
  if (!Array.isArray(types) || types.length > maxRasterTypes || !types.every(isRasterType)) return undefined;
  if (!isCount(copies) || !sides.has(value.sides)) return undefined;
  return {
    ...(isCount(dpi) ? { dpi } : {}),
    types,
    sides: value.sides as Sides,
    copies,
    ...(irregular === true ? { irregular } : {}),
    ...(isCount(repeats) ? { repeats } : {}),
    ...(isCount(landscapeWidth) ? { landscapeWidth } : {}),
  };
}

/** Parses a refusal's details. Only numbers are accepted, such as the number of a page that is too large. */
function parseNumbers(value: unknown): Record<string, number> | undefined {
  if (!isObject(value)) return undefined;
  return Object.fromEntries(
    Object.entries(value)
      .filter((entry): entry is [string, number] => typeof entry[1] === "number")
      .slice(0, 4),
  );
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const isSize = (value: unknown): value is PaperSize =>
  Array.isArray(value) &&
  value.length === 2 &&
  value.every((each) => Number.isFinite(each) && Number(each) > 0);

const isPage = (value: unknown): value is Page =>
  isObject(value) && typeof value.color === "boolean" && sizes.has(value.size);
